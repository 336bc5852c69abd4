/** Repeats a recorded run, either live on real processes or as a simulation that runs to completion. */
import type { RerunResponse, RerunRequest, RunId, StreamParams, StreamSnapshot } from '../../api/contract.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { TaskGroup } from '../../processes/task-group.ts';
import { simulateInChildProcess } from '../../scenarios/forking/fork-by-replay.ts';
import type { SimulateRequest } from '../../scenarios/forking/simulate-from-start.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { canSimulate } from '../../scenarios/planning/engine-obstacle.ts';
import { openRange } from './open-range.ts';
import { prepareRerun, type PreparedRerun } from './prepare-rerun.ts';
import { withRunFolder } from '../runs/run-folder.ts';
import { toTraceLimits, type RunPlan } from '../runs/run-plans.ts';
import type { RunManager } from '../runs/runs.ts';
import { saveScenarioVerdict } from '../runs/scenario-verdict.ts';

export class RerunManager {
  readonly #runs: RunManager;
  readonly #reaper: ChildProcessReaper;
  /** The key of a rerun is the id of its original run. */
  readonly #tasks = new TaskGroup();
  /** The scenarios that users are waiting for, oldest first. Each is also the key of its task. */
  readonly #awaited = new Set<{ text: string }>();

  constructor(runs: RunManager, reaper: ChildProcessReaper) {
    this.#runs = runs;
    this.#reaper = reaper;
  }

  /**
   * Starts a rerun. If it is not possible, rejects with a user-facing message before anything is started or
   * stopped.
   *
   * @param assertAllowed Rejects if the run must not be repeated. The rerun can be cancelled while it is pending.
   */
  async start(
    asked: RerunRequest,
    program?: UserProgram,
    assertAllowed?: () => Promise<void>,
  ): Promise<RerunResponse> {
    return this.#tasks.run(async (signal) => {
      await assertAllowed?.();
      return this.#start(asked, program, signal);
    }, asked.runId);
  }

  /** Simulates a scenario to its end, and saves the run. Rejects if a run is live, or the scenario needs processes. */
  async simulate(
    { header, scenario }: RunPlan,
    signal = new AbortController().signal,
    onStatus?: (text: string) => void,
  ): Promise<RunId> {
    if (scenario === undefined || !canSimulate(scenario, header.system?.id))
      throw new Error(`“${header.title}” cannot be simulated. Run it on real processes.`);
    return this.#simulate({ kind: 'simulation', header }, signal, onStatus);
  }

  /** Simulates the schedule, or else the scenario in the header, and saves the run. */
  simulatePlanned(planned: Pick<SimulateRequest, 'header' | 'schedule'>): Promise<RunId> {
    return this.#tasks.run((signal) => this.#simulate({ kind: 'simulation', ...planned }, signal));
  }

  /** Like {@link simulate}, with {@link progress} and {@link cancelScenario}. */
  simulateWithProgress(plan: RunPlan): Promise<RunId> {
    const status = { text: 'Simulating' };
    this.#awaited.add(status);
    return this.#tasks
      .run((signal) => this.simulate(plan, signal, (text) => (status.text = text)), status)
      .finally(() => this.#awaited.delete(status));
  }

  get progress(): string | null {
    return [...this.#awaited].at(-1)?.text ?? null;
  }

  /** Cancels the simulation that {@link progress} describes. */
  cancelScenario(): void {
    this.#tasks.cancel([...this.#awaited].at(-1) ?? null);
  }

  /** Implements the `openRange` stream. Returns a function that cancels it. */
  openRange(
    asked: StreamParams<'openRange'>,
    emit: (snapshot: StreamSnapshot<'openRange'>) => void,
    failed: (reason: string) => void,
  ): () => void {
    const onProgress = (share: number): void => emit({ share });
    return this.#tasks.start(async (signal) => {
      emit({ runId: await openRange(this.#runs, this.#reaper, asked, { signal, onProgress }) });
    }, failed);
  }

  /**
   * Cancels the simulated reruns of a run. A rerun on real processes is not affected: once started, its
   * cluster keeps running.
   */
  cancel(runId: RunId): void {
    this.#tasks.cancel(runId);
  }

  async #start(
    asked: RerunRequest,
    program: UserProgram | undefined,
    signal: AbortSignal,
  ): Promise<RerunResponse> {
    const { runId: first } = asked;
    const runs = this.#runs;
    const { run, notes } = await prepareRerun(
      runs.queryFunctionFor(first),
      asked,
      runs.title(first),
      program,
    );
    if (signal.aborted) throw new Error('The rerun was cancelled before it started.');
    // Stop the original run if it is still live, even for a simulated rerun, because the extra CPU load would
    // distort its timing.
    if (runs.live.has(first)) await runs.live.stop(first, 'it was run again');
    if (run.kind === 'simulation') return { runId: await this.#simulate(run, signal), live: false, notes };
    const { runId } = await runs.start({ ...run.plan, ...toTraceLimits(asked) }, 0);
    return { runId, live: true, notes };
  }

  async #simulate(
    { kind: _, header, ...how }: Extract<PreparedRerun['run'], { kind: 'simulation' }>,
    signal: AbortSignal,
    onStatus?: (text: string) => void,
  ): Promise<RunId> {
    const runs = this.#runs;
    runs.live.assertMayStart('simulation');
    const { runId } = header;
    const result = await withRunFolder<ScenarioResult | null>(
      (id) => runs.saved.folderOf(id),
      (place) =>
        simulateInChildProcess({ ...how, header, file: place(header) }, this.#reaper, signal, onStatus),
    );
    if (result !== null) saveScenarioVerdict(runs.saved.folderOf(runId), result);
    runs.changed();
    return runId;
  }
}
