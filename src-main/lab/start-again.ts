/** Starts reruns, either as a live run on real processes or simulated to the end. */
import type { AgainAnswer, AgainAsked, RunId } from '../api/contract.ts';
import type { Reaper } from '../cluster/reaper.ts';
import { simulateApart } from '../scenarios/fork.ts';
import type { ScenarioResult } from '../scenarios/judge.ts';
import { prepareAgain, type PreparedAgain } from './run-again.ts';
import { inRunFolder } from './run-folder.ts';
import { limitsOf } from './run-plans.ts';
import type { Runs } from './runs.ts';
import { keepVerdict } from './scenario-verdict.ts';

export class Reruns {
  readonly #runs: Runs;
  readonly #reaper: Reaper;
  /** The abort controller of each rerun in progress, with the id of its original run. */
  readonly #underWay = new Map<AbortController, RunId>();

  constructor(runs: Runs, reaper: Reaper) {
    this.#runs = runs;
    this.#reaper = reaper;
  }

  /**
   * Starts a rerun. If it is not possible, rejects with a user-facing message before anything is started or
   * stopped.
   */
  async start(asked: AgainAsked): Promise<AgainAnswer> {
    const controller = new AbortController();
    this.#underWay.set(controller, asked.runId);
    try {
      return await this.#start(asked, controller.signal);
    } finally {
      this.#underWay.delete(controller);
    }
  }

  /** Cancels the simulated reruns of a run. A cluster that has already started keeps running. */
  cancel(runId: RunId): void {
    for (const [controller, first] of this.#underWay) if (first === runId) controller.abort();
  }

  async #start(asked: AgainAsked, signal: AbortSignal): Promise<AgainAnswer> {
    const { runId: first } = asked;
    const runs = this.#runs;
    const { run, notes } = await prepareAgain(runs.askerOf(first), asked, runs.title(first));
    if (signal.aborted) throw new Error('The rerun was cancelled before it started.');
    // A simulation would affect a live cluster's timing just as a second cluster would.
    if (runs.live.has(first)) await runs.live.stop(first, 'it was run again');
    if (run.kind === 'simulation') return { runId: await this.#simulate(run, signal), live: false, notes };
    const { runId } = await runs.start({ ...run.plan, ...limitsOf(asked) }, 0);
    return { runId, live: true, notes };
  }

  async #simulate(
    { kind: _, header, ...how }: Extract<PreparedAgain['run'], { kind: 'simulation' }>,
    signal: AbortSignal,
  ): Promise<RunId> {
    const runs = this.#runs;
    runs.live.demandNoOther();
    const { runId } = header;
    const result = await inRunFolder<ScenarioResult | null>(
      (id) => runs.saved.folderOf(id),
      (place) => simulateApart({ ...how, header, file: place(header) }, this.#reaper, signal),
    );
    if (result !== null) keepVerdict(runs.saved.folderOf(runId), result);
    runs.changed();
    return runId;
  }
}
