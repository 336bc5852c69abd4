/** Provides access to all runs, so that callers do not need to know whether a run is live or saved. */
import type { RunId, RunSummary, StreamSnapshot } from '../../api/contract.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import type { QueryResult, QueryName, QueryParams, TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { RunNotes } from '../content/catalogue.ts';
import type { DataRoot } from '../files/data-root.ts';
import { LiveRuns, type LiveRunsEvents } from './live-runs.ts';
import type { RunPlan } from './run-plans.ts';
import { SavedRuns } from './saved-runs.ts';
import type { CheckableTrace } from '../traces/trace-checks.ts';

type RunList = StreamSnapshot<'runs'>;

interface RunManagerHooks extends Omit<LiveRunsEvents, 'changed'> {
  /** Returns true if the student solved an exercise in the run. */
  isSolved?(runId: RunId): boolean;
}

export class RunManager {
  readonly live: LiveRuns;
  readonly saved: SavedRuns;
  readonly #events: RunManagerHooks;
  readonly #watchers = new Set<(list: RunList) => void>();
  #listing: Promise<void> | undefined;
  #listAgain = false;

  constructor(root: DataRoot, reaper: ChildProcessReaper, events: RunManagerHooks) {
    this.#events = events;
    this.saved = new SavedRuns(
      root,
      reaper,
      () => this.changed(),
      (runId, change) => this.live.get(runId)?.bookmark(change),
    );
    this.live = new LiveRuns(this.saved, { ...events, changed: () => this.changed() });
  }

  async list(): Promise<RunList> {
    const saved = (await this.saved.list(this.live.ids)).map((run): RunSummary =>
      this.#events.isSolved?.(run.runId) ? { ...run, isSolved: true } : run,
    );
    return {
      runs: [...this.live.summaries, ...saved.filter(({ runId }) => !this.live.has(runId))].map((run) => {
        const merge = this.saved.lastMerge(run.runId);
        return merge === undefined ? run : { ...run, merge };
      }),
      ...(this.saved.incoming.length === 0 ? {} : { incoming: this.saved.incoming }),
    };
  }

  /**
   * Calls `watcher` asynchronously with the current list of runs, and again after every change. Returns a
   * function that unsubscribes.
   */
  watch(watcher: (list: RunList) => void): () => void {
    this.#watchers.add(watcher);
    this.changed();
    return () => this.#watchers.delete(watcher);
  }

  /**
   * Sends the current list to every watcher. Listings are serialized, so that an older one is never sent
   * last.
   */
  changed(): void {
    if (this.#watchers.size === 0) return;
    if (this.#listing) {
      this.#listAgain = true;
      return;
    }
    this.#listing = this.list()
      .then(
        (list) => {
          for (const watcher of this.#watchers) watcher(list);
        },
        (error: Error) => this.#events.failed(error.message),
      )
      .finally(() => {
        this.#listing = undefined;
        if (!this.#listAgain) return;
        this.#listAgain = false;
        this.changed();
      });
  }

  /** Starts a run. Rejects if another run is live. */
  start(plan: RunPlan, clients: number): Promise<{ runId: RunId }> {
    return this.live.start({ ...plan, folder: this.saved.folderOf(plan.header.runId) }, { clients });
  }

  /** Returns a function that queries the run's trace. */
  queryFunctionFor(runId: RunId): TraceQueryFunction {
    const live = this.live.get(runId);
    return (query, params) =>
      live
        ? this.saved.queryFile(runId, live.traceFile, query, params)
        : this.saved.query(runId, query, params);
  }

  /** Runs a query on the run's trace and returns the result as unparsed JSON text. */
  async queryText<Q extends QueryName>(runId: RunId, query: Q, params: QueryParams<Q>): Promise<string> {
    if (query === 'info') return JSON.stringify(await this.query(runId, query, params));
    return this.saved.queryText(runId, this.live.get(runId)?.traceFile, query, params);
  }

  /**
   * Runs a query on the run's trace. For the `info` query, the result has the title that the user gave the
   * run.
   */
  async query<Q extends QueryName>(runId: RunId, query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> {
    // A window starts with this query when it opens a run.
    if (query === 'info') this.saved.retryRecovery(runId);
    const answer = await this.queryFunctionFor(runId)(query, params);
    return query === 'info' ? (this.#titled(answer as TraceInfo) as QueryResult<Q>) : answer;
  }

  /** Returns a run's current title, or undefined for a saved run that was never renamed. */
  title(runId: RunId): string | undefined {
    return this.live.get(runId)?.title ?? this.saved.title(runId);
  }

  rename(runId: RunId, title: string): RunSummary | Promise<RunSummary> {
    const live = this.live.get(runId);
    if (!live) this.saved.fileOf(runId);
    this.saved.rename(runId, title);
    if (live) live.title = title;
    this.changed();
    return live ? this.live.summary(live) : this.saved.summary(runId);
  }

  /** Stores notes about a run for the list of runs. A run that no longer exists is ignored. */
  note(runId: RunId, notes: RunNotes): void {
    if (!this.saved.has(runId)) return;
    this.saved.note(runId, notes);
    this.changed();
  }

  /** Returns the run's trace file, so that it can be checked for rule violations. */
  checkable(runId: RunId): Promise<CheckableTrace> {
    const live = this.live.get(runId);
    if (live === undefined) return this.saved.checkable(runId);
    return Promise.resolve({ file: live.traceFile, name: `the trace of "${live.title}"`, foreign: false });
  }

  #titled(info: TraceInfo): TraceInfo {
    const title = this.saved.title(info.runId);
    return title === undefined ? info : { ...info, title };
  }
}
