/** Manages live runs from their start until their traces are closed. At most one can be live at a time. */
import type { RunId, RunSummary } from '../../api/contract.ts';
import { getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import type { WorkloadRequest } from '../../trace/model/commands/workload.ts';
import { LiveRun, type LiveRunPlan } from './live-run.ts';
import { getTraceFilePath } from './run-folder.ts';
import { saveScenarioVerdict } from './scenario-verdict.ts';
import type { SavedRuns } from './saved-runs.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { FullDiskError } from '../../runtime/full-disk.ts';
import { findRunRules } from '../../trace/model/run-rules.ts';

export interface LiveRunsEvents {
  /** Called when a run has started, ended or changed. */
  changed(): void;
  /** Reports an error from a background task, which has no caller to throw to. */
  failed(error: string): void;
  /** Asks the user to stop the experiment or the stages that use real processes, if any do. It has no full stop. */
  obstacle(): string | undefined;
}

/** Work that loads the machine. `authoring` is the simulation that drafts or checks an exercise. */
type HeavyWork = 'cluster' | 'simulation' | 'authoring';

export class LiveRuns {
  readonly #saved: SavedRuns;
  readonly #events: LiveRunsEvents;
  readonly #runs = new Map<RunId, LiveRun>();
  readonly #stopping = new Map<RunId, Promise<RunSummary>>();
  readonly #ends = new Map<RunId, Set<(reason: string) => void>>();
  /** The runs that are starting. Their folders exist, but they are neither live nor saved. */
  readonly #starting = new Map<RunId, Promise<unknown>>();
  /**
   * For each run, a function that removes its marker file. The marker file indicates that the run is being
   * recorded.
   */
  readonly #recorded = new Map<RunId, () => void>();
  #closed = false;

  constructor(saved: SavedRuns, events: LiveRunsEvents) {
    this.#saved = saved;
    this.#events = events;
  }

  get(runId: RunId): LiveRun | undefined {
    return this.#runs.get(runId);
  }

  has(runId: RunId): boolean {
    return this.#runs.has(runId);
  }

  /** Resolves once the run's trace is closed and evaluated, if the run is being stopped. */
  async waitForStop(runId: RunId): Promise<void> {
    await this.#stopping.get(runId)?.catch(() => undefined);
  }

  /** The ids of the runs that are live or starting. */
  get ids(): ReadonlySet<RunId> {
    return new Set([...this.#runs.keys(), ...this.#starting.keys()]);
  }

  /** The summaries of the live runs, newest first. */
  get summaries(): RunSummary[] {
    return [...this.#runs.values()].reverse().map((run) => this.summary(run));
  }

  /** Starts a run. Rejects if another run is live. */
  async start(plan: LiveRunPlan, workload: WorkloadRequest): Promise<{ runId: RunId }> {
    this.assertMayStart('cluster');
    const { runId } = plan.header;
    const starting = this.#launch(plan, workload).finally(() => this.#starting.delete(runId));
    this.#starting.set(runId, starting);
    return starting;
  }

  /**
   * Returns why the work would disturb real processes now, or undefined if it may start. Only authoring may run
   * beside a live run, because an exercise is drafted from one.
   */
  findObstacle(work: HeavyWork): string | undefined {
    if (this.#closed) return 'Quorum Lab is closing.';
    const [running] = this.#runs.values();
    let obstacle = this.#events.obstacle();
    if (work !== 'authoring' && this.ids.size > 0)
      obstacle ??= `${running ? `"${running.title}" is running` : 'Another run is starting'}. Stop it first`;
    const harm =
      work === 'cluster'
        ? "two clusters on one machine affect each other's timing"
        : 'a simulation would affect the timing of a real cluster';
    return obstacle && `${obstacle}, because ${harm}.`;
  }

  /** Throws the result of {@link findObstacle} as a user-facing error. */
  assertMayStart(work: HeavyWork): void {
    const obstacle = this.findObstacle(work);
    if (obstacle !== undefined) throw new Error(obstacle);
  }

  /**
   * Stops a run and resolves with its summary once the trace is complete. If the run is not live, returns its
   * saved summary.
   */
  stop(runId: RunId, reason: string): Promise<RunSummary> {
    const known = this.#stopping.get(runId);
    if (known) return known;
    const live = this.#runs.get(runId);
    if (!live) return this.#saved.summary(runId);
    const stopping = this.#stopLive(live, reason).finally(() => this.#stopping.delete(runId));
    this.#stopping.set(runId, stopping);
    return stopping;
  }

  /** Stops a run that the user did not ask to stop, and notes the reason for the list of runs. Never rejects. */
  async interrupt(runId: RunId, reason: string, pastReason?: string): Promise<void> {
    if (!this.#runs.has(runId) || this.#stopping.has(runId)) return;
    this.#noteStopReason(runId, reason, pastReason);
    await this.stop(runId, reason).catch((failure: Error) => this.#events.failed(failure.message));
  }

  #noteStopReason(runId: RunId, stopReason: string, pastReason: string | undefined): void {
    try {
      this.#saved.note(runId, { stopReason, pastReason });
    } catch (error) {
      this.#events.failed(getErrorMessage(error));
    }
  }

  /** Calls `end` when the run ends. Returns a function that removes the callback. */
  whenEnded(runId: RunId, end: (reason: string) => void): () => void {
    const ends = this.#ends.get(runId) ?? new Set();
    this.#ends.set(runId, ends);
    ends.add(end);
    return () => ends.delete(end);
  }

  /** Stops all runs, including those that are starting. */
  async close(): Promise<void> {
    this.#closed = true;
    // Wait for the runs that are still starting. Each one stops itself once it is up.
    await Promise.allSettled(this.#starting.values());
    await Promise.allSettled(
      [...this.#runs.keys()].map((runId) => this.stop(runId, 'Quorum Lab was closed')),
    );
  }

  summary(run: LiveRun): RunSummary {
    const { header, latest } = run;
    const system = getNamedSystem(header);
    return {
      runId: header.runId,
      title: run.title,
      status: 'live',
      startedAt: header.startedAt,
      durationNs: latest?.atNs ?? 0,
      nodes: run.nodes,
      protocol: header.protocol,
      ...(system && { system }),
      ...findRunRules(header.options),
      profile: header.profile,
      events: latest?.events ?? 0,
      messages: latest?.messages ?? 0,
      elections: latest?.elections.length ?? 0,
      fileBytes: latest?.fileBytes ?? 0,
      error: null,
      ...(run.forkedFrom === undefined ? {} : { forkedFrom: run.forkedFrom }),
    };
  }

  async #launch(plan: LiveRunPlan, workload: WorkloadRequest): Promise<{ runId: RunId }> {
    const { runId } = plan.header;
    const recorded = this.#saved.recordings.begin({
      runId,
      traceFile: getTraceFilePath(plan.folder),
      folder: plan.folder,
      temporary: false,
    });
    const run = await LiveRun.start(plan, {
      changed: () => this.#events.changed(),
      scenarioEnded: (error) => {
        if (error) this.#events.failed(error);
        void this.stop(runId, error ?? 'the scenario finished').catch((failure: Error) =>
          this.#events.failed(failure.message),
        );
      },
      recordingFailed: (error, pastReason) => {
        this.#events.failed(error);
        void this.interrupt(runId, error, pastReason);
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
    this.#events.changed();
    return { runId };
  }

  #removeMarker(runId: RunId): void {
    this.#recorded.get(runId)?.();
    this.#recorded.delete(runId);
  }

  async #stopLive(live: LiveRun, reason: string): Promise<RunSummary> {
    const { runId } = live.header;
    let judge: Awaited<ReturnType<LiveRun['stop']>>;
    try {
      judge = await live.stop(reason);
    } catch (error) {
      if (error instanceof FullDiskError) this.#noteStopReason(runId, error.message, error.pastReason);
      throw error;
    } finally {
      this.#runs.delete(runId);
      // The evaluation reads the nodes' disks, which the marker protects from being deleted.
      if (judge === undefined || this.#closed) this.#removeMarker(runId);
      this.#saved.forget(runId);
      for (const end of this.#ends.get(runId) ?? []) end(reason);
      this.#ends.delete(runId);
      this.#events.changed();
    }
    // Skip evaluating the scenario's expectations if the app is shutting down.
    if (judge !== undefined && !this.#closed) {
      await judge()
        .finally(() => this.#removeMarker(runId))
        .then(
          (result) => saveScenarioVerdict(live.folder, result, live.visibleBug),
          (error: Error) => this.#events.failed(error.message),
        );
      this.#events.changed();
    }
    return this.#saved.summary(runId);
  }
}
