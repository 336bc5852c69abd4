/** The runs that go on: at most one at a time, from its start to the closed trace. */
import type { RunId, RunSummary } from '../api/contract.ts';
import type { WorkloadAsked } from '../trace/model/workload.ts';
import { LiveRun, type LiveRunPlan } from './live-run.ts';
import { traceFileOf } from './run-folder.ts';
import { keepVerdict } from './scenario-verdict.ts';
import type { SavedRuns } from './saved-runs.ts';

export interface LiveRunsEvents {
  /** A run began, ended or is another than before. */
  changed(): void;
  /** Nobody waits for what went wrong. */
  failed(error: string): void;
  /** Why no cluster can be started now, for a reason outside of these runs. */
  obstacle(): string | undefined;
}

export class LiveRuns {
  readonly #saved: SavedRuns;
  readonly #told: LiveRunsEvents;
  readonly #runs = new Map<RunId, LiveRun>();
  readonly #stopping = new Map<RunId, Promise<RunSummary>>();
  readonly #ends = new Map<RunId, Set<(reason: string) => void>>();
  /** Their folders exist already, but they are neither live nor saved. */
  readonly #starting = new Map<RunId, Promise<unknown>>();
  /** Ends the note that this lab records the run. */
  readonly #recorded = new Map<RunId, () => void>();
  #closed = false;

  constructor(saved: SavedRuns, told: LiveRunsEvents) {
    this.#saved = saved;
    this.#told = told;
  }

  get(runId: RunId): LiveRun | undefined {
    return this.#runs.get(runId);
  }

  has(runId: RunId): boolean {
    return this.#runs.has(runId);
  }

  /** Runs that are live or about to be. */
  get ids(): ReadonlySet<RunId> {
    return new Set([...this.#runs.keys(), ...this.#starting.keys()]);
  }

  /** The newest first. */
  get summaries(): RunSummary[] {
    return [...this.#runs.values()].reverse().map((run) => this.summary(run));
  }

  /** Rejects with a sentence while another run goes on. */
  async start(plan: LiveRunPlan, workload: WorkloadAsked): Promise<{ runId: RunId }> {
    this.demandNoOther();
    const { runId } = plan.header;
    const starting = this.#bringUp(plan, workload).finally(() => this.#starting.delete(runId));
    this.#starting.set(runId, starting);
    return starting;
  }

  /** Throws a sentence while a run goes on or starts. */
  demandNoOther(): void {
    if (this.#closed) throw new Error('Quorum Lab is closing.');
    const obstacle = this.#told.obstacle();
    if (obstacle !== undefined) throw new Error(obstacle);
    if (this.#runs.size + this.#starting.size > 0) {
      const running = [...this.#runs.values()][0];
      throw new Error(
        `${running ? `"${running.title}" is running` : 'Another run is starting'}. Stop it first: two clusters on one machine disturb each other's timers.`,
      );
    }
  }

  /** Answers when the trace is complete; of a run that is not live, how it was saved. */
  stop(runId: RunId, reason: string): Promise<RunSummary> {
    const known = this.#stopping.get(runId);
    if (known) return known;
    const live = this.#runs.get(runId);
    if (!live) return this.#saved.summary(runId);
    const stopping = this.#stopLive(live, reason).finally(() => this.#stopping.delete(runId));
    this.#stopping.set(runId, stopping);
    return stopping;
  }

  /** Calls `end` once the run is over. @returns what calls that off */
  whenEnded(runId: RunId, end: (reason: string) => void): () => void {
    const ends = this.#ends.get(runId) ?? new Set();
    this.#ends.set(runId, ends);
    ends.add(end);
    return () => ends.delete(end);
  }

  /** Stops all, those that are being started included. */
  async close(): Promise<void> {
    this.#closed = true;
    // What is being started stops itself once it is up.
    await Promise.allSettled(this.#starting.values());
    await Promise.allSettled(
      [...this.#runs.keys()].map((runId) => this.stop(runId, 'Quorum Lab was closed')),
    );
  }

  summary(run: LiveRun): RunSummary {
    const { header, latest } = run;
    return {
      runId: header.runId,
      title: run.title,
      status: 'live',
      startedAt: header.startedAt,
      durationNs: latest?.atNs ?? 0,
      nodes: run.nodes,
      protocol: header.protocol,
      profile: header.profile,
      events: latest?.events ?? 0,
      messages: latest?.messages ?? 0,
      elections: latest?.elections.length ?? 0,
      fileBytes: latest?.fileBytes ?? 0,
      error: null,
      ...(run.forkedFrom === undefined ? {} : { forkedFrom: run.forkedFrom }),
    };
  }

  async #bringUp(plan: LiveRunPlan, workload: WorkloadAsked): Promise<{ runId: RunId }> {
    const { runId } = plan.header;
    const recorded = this.#saved.recordings.begin({
      runId,
      traceFile: traceFileOf(plan.folder),
      folder: plan.folder,
      temporary: false,
    });
    const run = await LiveRun.start(plan, {
      changed: () => this.#told.changed(),
      scenarioEnded: (error) => {
        if (error) this.#told.failed(error);
        void this.stop(runId, error ?? 'the scenario was over').catch((failure: Error) =>
          this.#told.failed(failure.message),
        );
      },
      recordingFailed: (error) => {
        this.#told.failed(error);
        void this.stop(runId, error).catch((failure: Error) => this.#told.failed(failure.message));
      },
    }).catch((error: unknown) => {
      recorded();
      throw error;
    });
    this.#recorded.set(runId, recorded);
    this.#runs.set(runId, run);
    this.#starting.delete(runId);
    if (this.#closed) {
      await this.stop(runId, 'Quorum Lab was closed');
      throw new Error('Quorum Lab is closing.');
    }
    if (workload.clients > 0) await run.execute({ kind: 'workload', ...workload }, 'window');
    this.#told.changed();
    return { runId };
  }

  async #stopLive(live: LiveRun, reason: string): Promise<RunSummary> {
    const { runId } = live.header;
    let judge: Awaited<ReturnType<LiveRun['stop']>>;
    try {
      judge = await live.stop(reason);
    } finally {
      this.#runs.delete(runId);
      this.#recorded.get(runId)?.();
      this.#recorded.delete(runId);
      this.#saved.forget(runId);
      for (const end of this.#ends.get(runId) ?? []) end(reason);
      this.#ends.delete(runId);
      this.#told.changed();
    }
    // A lab that is being closed does not wait for that.
    if (judge !== undefined && !this.#closed) {
      await judge().then(
        (result) => keepVerdict(live.folder, result, live.toldBug),
        (error: Error) => this.#told.failed(error.message),
      );
      this.#told.changed();
    }
    return this.#saved.summary(runId);
  }
}
