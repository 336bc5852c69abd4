/**
 * Checks traces for rule violations on behalf of the UI, with one process per run. A process stops when its
 * last subscriber leaves, and results are cached.
 */
import type { TraceCheckStatus, RunId } from '../../api/contract.ts';
import { parseValue } from '../../checks/histories/values.ts';
import type { TraceCheckResult } from '../../checks/model/verdict.ts';
import { checkTraceFile, type CheckTraceOptions } from '../../trace-tasks/check-trace-file.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { readFileSizeAndMtime } from '../content/catalogue.ts';

/** A trace to check. */
export interface CheckableTrace {
  readonly file: string;
  /** The name to use in messages. */
  readonly name: string;
  /** True if the trace is external and therefore untrusted. */
  readonly foreign: boolean;
}

interface TraceCheckSubscriber {
  update(snapshot: TraceCheckStatus): void;
  /** Called with the reason if the check fails. */
  failed(reason: string): void;
}

interface Checking {
  readonly runId: RunId;
  /** The initial register value for checking an imported operation history, if the user gave one. */
  readonly initial: string | undefined;
  readonly watchers: Set<TraceCheckSubscriber>;
  readonly aborted: AbortController;
  latest: TraceCheckStatus;
}

interface Known {
  readonly print: string;
  readonly check: TraceCheckResult;
}

const KNOWN_MAX = 16;

export class TraceCheckManager {
  readonly #reaper: ChildProcessReaper;
  readonly #running = new Set<Checking>();
  /** Checker processes that have not exited yet, including aborted ones. Each promise settles when its process exits. */
  readonly #processes = new Map<Promise<TraceCheckResult>, RunId>();
  /**
   * Cached results, least recently used first. Each has the size and modification time of the file that was
   * checked.
   */
  readonly #known = new Map<RunId, Known>();

  constructor(reaper: ChildProcessReaper) {
    this.#reaper = reaper;
  }

  /**
   * Reports a check's progress and result to `watcher`. Returns a function that unsubscribes.
   *
   * @param find Returns the trace, or rejects with a user-facing message.
   * @param initial The initial register value for checking an imported operation history.
   */
  watch(
    runId: RunId,
    find: () => Promise<CheckableTrace>,
    watcher: TraceCheckSubscriber,
    initial?: string,
  ): () => void {
    const checking =
      [...this.#running].find((one) => one.runId === runId && one.initial === initial) ??
      this.#begin(runId, initial, find);
    checking.watchers.add(watcher);
    watcher.update(checking.latest);
    return () => {
      checking.watchers.delete(watcher);
      if (checking.watchers.size === 0) this.#end(checking);
    };
  }

  /**
   * Cancels the checks of a run, and resolves when no checker has its trace open. Call this before the trace
   * file is closed, moved or removed.
   */
  async drop(runId: RunId): Promise<void> {
    for (const checking of Array.from(this.#running))
      if (checking.runId === runId) this.#fail(checking, 'The run ended while it was being checked.');
    this.#known.delete(runId);
    await Promise.allSettled([...this.#processes].flatMap(([exit, of]) => (of === runId ? [exit] : [])));
  }

  async close(): Promise<void> {
    const runs = [...[...this.#running].map(({ runId }) => runId), ...this.#processes.values()];
    await Promise.all(runs.map((runId) => this.drop(runId)));
  }

  #begin(runId: RunId, initial: string | undefined, find: () => Promise<CheckableTrace>): Checking {
    const checking: Checking = {
      runId,
      initial,
      watchers: new Set(),
      aborted: new AbortController(),
      latest: { phase: 'rules', share: 0, check: null },
    };
    this.#running.add(checking);
    this.#check(find, checking).then(
      (check) => {
        // Forget the finished check, so that later subscribers start a new one if the trace has grown.
        this.#running.delete(checking);
        this.#publish(checking, { phase: 'orders', share: 1, check });
      },
      (error: Error) => this.#fail(checking, error.message),
    );
    return checking;
  }

  async #check(find: () => Promise<CheckableTrace>, checking: Checking): Promise<TraceCheckResult> {
    const { runId, initial } = checking;
    const { file, name, foreign } = await find();
    const print = `${traceFingerprint(file)} ${initial ?? ''}`;
    const known = this.#known.get(runId);
    this.#known.delete(runId);
    const check =
      known?.print === print
        ? known.check
        : await this.#checkFile(runId, file, {
            foreign,
            bounded: true,
            asked: initial === undefined ? {} : { initial: parseValue(initial) },
            signal: checking.aborted.signal,
            onProgress: ({ phase, share }) => this.#publish(checking, { phase, share, check: null }),
          }).catch((error: Error) => {
            throw new Error(error.message.replaceAll(file, name), { cause: error });
          });
    this.#remember(runId, { print, check });
    return check;
  }

  #checkFile(runId: RunId, file: string, options: CheckTraceOptions): Promise<TraceCheckResult> {
    const check = checkTraceFile(file, this.#reaper, options);
    this.#processes.set(check, runId);
    return check.finally(() => this.#processes.delete(check));
  }

  #publish(checking: Checking, snapshot: TraceCheckStatus): void {
    checking.latest = snapshot;
    for (const watcher of checking.watchers) watcher.update(snapshot);
  }

  #fail(checking: Checking, reason: string): void {
    const watchers = [...checking.watchers];
    this.#end(checking);
    for (const watcher of watchers) watcher.failed(reason);
  }

  #end(checking: Checking): void {
    checking.watchers.clear();
    checking.aborted.abort();
    this.#running.delete(checking);
  }

  #remember(runId: RunId, known: Known): void {
    this.#known.set(runId, known);
    const oldest = this.#known.keys().next();
    if (this.#known.size > KNOWN_MAX && !oldest.done) this.#known.delete(oldest.value);
  }
}

/**
 * Returns a fingerprint that changes with any write to the trace, including writes to its write-ahead log.
 */
function traceFingerprint(file: string): string {
  return JSON.stringify([readFileSizeAndMtime(file), readFileSizeAndMtime(`${file}-wal`)]);
}
