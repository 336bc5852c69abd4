/** Computes the result of `quorum-lab what-if` for the window, in a child process, and opens its typical runs. */
import type { MethodParams, MethodResult, RunId, StreamParams, StreamSnapshot } from '../../api/contract.ts';
import { OWN_SYSTEM_ID } from '../../api/contract.ts';
import type {
  MessageFromExperimentProcess,
  MessageToExperimentProcess,
} from '../../experiments/results/result-messages.ts';
import type { WhatIfRequest } from '../../experiments/what-if/plan-experiment.ts';
import { readWhatIfs, saveWhatIf, type SavedWhatIf } from '../../experiments/what-if/saved-what-ifs.ts';
import { runChildTask } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { attachDisplayNames } from '../../trace/model/display-names.ts';
import type { RerunManager } from '../reruns/reruns.ts';
import { planUserScenario } from '../runs/run-plans.ts';
import type { RunManager } from '../runs/runs.ts';
import { modelRun } from './model-run.ts';

type Emit = (snapshot: StreamSnapshot<'whatIf'>) => void;

export class WhatIfService {
  readonly #runs: RunManager;
  readonly #reruns: RerunManager;
  readonly #reaper: ChildProcessReaper;
  readonly #assertAllowed: (runId: RunId) => Promise<void>;
  /** The typical runs that were simulated, so that watching one again does not add another run. */
  readonly #typical = new Map<string, RunId>();

  /** @param assertAllowed Rejects if the run must not be repeated now. */
  constructor(
    runs: RunManager,
    reruns: RerunManager,
    reaper: ChildProcessReaper,
    assertAllowed: (runId: RunId) => Promise<void>,
  ) {
    this.#runs = runs;
    this.#reruns = reruns;
    this.#reaper = reaper;
    this.#assertAllowed = assertAllowed;
  }

  list(runId: RunId): SavedWhatIf[] {
    return this.#runs.live.has(runId) ? [] : readWhatIfs(this.#runs.saved.fileOf(runId), runId);
  }

  async openTypicalRuns({
    runId,
    incident,
    change,
  }: MethodParams<'openTypicalRuns'>): Promise<MethodResult<'openTypicalRuns'>> {
    const saved = this.list(runId).find(
      ({ result }) => result.incident === incident && result.changes.some(({ name }) => name === change),
    );
    if (saved === undefined) throw new Error('This result is no longer saved. Open What if again.');
    const [baseline, changed] = await Promise.all([
      this.#simulate(saved, 'baseline'),
      this.#simulate(saved, change),
    ]);
    return { baseline, changed };
  }

  /** Emits the progress and then the result. Rejects with the reason if there is none. */
  async compute(
    { runId, incident, change, timers }: StreamParams<'whatIf'>,
    emit: Emit,
    signal: AbortSignal,
  ): Promise<void> {
    await this.#assertAllowed(runId);
    this.#runs.live.assertMayStart('simulation');
    const model = await modelRun(this.#runs.queryFunctionFor(runId), {
      incident,
      change,
      timers,
    });
    signal.throwIfAborted();
    const triesFix = model.famous !== null && incident === undefined;
    const saved = await this.#runInChild(
      { model, change: change ?? (triesFix ? 'fix' : undefined) },
      emit,
      signal,
    );
    saveWhatIf(this.#runs.saved.fileOf(runId), runId, saved);
    emit({ result: saved.result });
  }

  async #runInChild(request: WhatIfRequest, emit: Emit, signal: AbortSignal): Promise<SavedWhatIf> {
    const { replies, lastWords } = await runChildTask<
      MessageFromExperimentProcess,
      MessageToExperimentProcess
    >('experimenter', { kind: 'what-if', request }, this.#reaper, {
      signal,
      stopMessage: { kind: 'stop' },
      onMessage: (message) => {
        if (message.kind === 'progress') emit({ progress: { done: message.done, wanted: message.wanted } });
      },
    });
    if (replies.compared) return replies.compared.saved;
    throw new Error(replies.failed?.error ?? lastWords ?? 'The runs ended without a result. Try again.');
  }

  async #simulate({ result, scenarios }: SavedWhatIf, name: string): Promise<RunId> {
    const row = [result.baseline, ...result.changes].find((one) => one.name === name);
    const scenario = scenarios.find((one) => one.name === name);
    if (row === undefined || scenario === undefined)
      throw new Error(`The saved result has no runs of ${name}.`);
    const key = JSON.stringify([scenario, row.typicalSeed]);
    const known = this.#typical.get(key);
    if (known !== undefined && this.#runs.saved.has(known)) return known;
    const plan = await planUserScenario(row.title, scenario.text, { system: OWN_SYSTEM_ID });
    const header = {
      ...plan.header,
      title: `${row.title}, in a model of “${plan.header.title}”`.slice(0, 120),
      seed: row.typicalSeed,
      options: attachDisplayNames(plan.header.options, plan.header.nodes, scenario.names),
    };
    const runId = await this.#reruns.simulate({ ...plan, header });
    this.#typical.set(key, runId);
    return runId;
  }
}
