/** A small pool of reader processes, with one per open run. */
import type { RunId } from '../../api/contract.ts';
import type { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';

const READER_IDLE_MS = 60_000;
const READERS_MAX = 4;

/**
 * How to open a trace. With `fold`, a trace whose recording was interrupted is first recovered from its raw
 * event files (spools).
 */
export type TraceOpenMode = 'fold' | 'as it is';

interface OpenReader {
  readonly runId: RunId;
  reader: Promise<TraceReaderProcess>;
  /** True once the reader has opened the trace. */
  ready: boolean;
  /** Resolved when the process has exited, or could not be started. */
  readonly exit: PromiseWithResolvers<undefined>;
  idle: NodeJS.Timeout | undefined;
  /** The number of queries in flight. */
  asked: number;
  /** True if the reader accepts no new queries and will exit after the pending ones. */
  forgotten: boolean;
  /**
   * True if the reader was killed for exceeding its time or memory limit. The flag ensures that the kill is
   * counted once, even if several queries fail because of it.
   */
  exceeded: boolean;
}

export class TraceReaderPool {
  readonly #open: (runId: RunId, file: string, how: TraceOpenMode) => Promise<TraceReaderProcess>;
  /** The open readers, least recently used first. */
  readonly #readers = new Map<RunId, OpenReader>();
  /** All readers whose process has not exited yet, including those that no longer accept queries. */
  readonly #alive = new Set<OpenReader>();
  /** Runs whose file is being moved or replaced. New queries wait for the promise, which never rejects. */
  readonly #locks = new Map<RunId, Promise<unknown>>();
  /** How many times each run's reader was killed for exceeding its time or memory limit. */
  readonly #excesses = new Map<RunId, number>();

  /** @param open Starts a reader for a file, or rejects with a user-facing message. */
  constructor(open: (runId: RunId, file: string, how: TraceOpenMode) => Promise<TraceReaderProcess>) {
    this.#open = open;
  }

  /** Runs a query on the run's reader, starting one if necessary. */
  async ask<T>(
    runId: RunId,
    file: string,
    how: TraceOpenMode,
    question: (reader: TraceReaderProcess) => Promise<T>,
  ): Promise<T> {
    while (this.#locks.has(runId)) await this.#locks.get(runId);
    const open = this.#openFor(runId, file, how);
    open.asked++;
    try {
      const reader = await open.reader;
      if (reader.running) {
        return await question(reader).catch((error: unknown) => {
          if (reader.exceededLimits && !open.exceeded) {
            open.exceeded = true;
            this.#excesses.set(runId, this.limitViolations(runId) + 1);
          }
          throw error;
        });
      }
    } finally {
      open.asked--;
      if (open.forgotten && open.asked === 0) end(open);
    }
    // The reader has exited, after a timeout or an external kill, so retry with a new one.
    if (this.#readers.get(runId) === open) this.forget(runId);
    return this.ask(runId, file, how, question);
  }

  /** Returns how many times the run's readers were killed for using too much time or memory. */
  limitViolations(runId: RunId): number {
    return this.#excesses.get(runId) ?? 0;
  }

  /** Resets the count of resource limit violations for a run. Called when the user opens the run again. */
  resetLimitViolations(runId: RunId): void {
    this.#excesses.delete(runId);
  }

  /**
   * Closes the run's reader process once its pending queries finish. Call this when the trace file has
   * changed or is no longer needed.
   */
  forget(runId: RunId): void {
    const open = this.#readers.get(runId);
    if (!open) return;
    this.#readers.delete(runId);
    clearTimeout(open.idle);
    open.forgotten = true;
    if (open.asked === 0) end(open);
  }

  /** Calls `work` while no reader has the run's file open. Queries in flight are answered first, and new ones wait until `work` is done. */
  async whileClosed<T>(runId: RunId, work: () => Promise<T>): Promise<T> {
    while (this.#locks.has(runId)) await this.#locks.get(runId);
    const lock = Promise.withResolvers<undefined>();
    this.#locks.set(runId, lock.promise);
    try {
      this.forget(runId);
      await exitOf([...this.#alive].filter((open) => open.runId === runId));
      return await work();
    } finally {
      this.#locks.delete(runId);
      lock.resolve(undefined);
    }
  }

  /**
   * Stops every reader process and waits for them to exit. It does not wait for readers that are still
   * opening a trace, because opening can take minutes.
   */
  async close(): Promise<void> {
    for (const runId of Array.from(this.#readers.keys())) this.forget(runId);
    for (const open of this.#alive) end(open);
    await exitOf([...this.#alive].filter(({ ready }) => ready));
  }

  #openFor(runId: RunId, file: string, how: TraceOpenMode): OpenReader {
    let open = this.#readers.get(runId);
    if (open) this.#readers.delete(runId);
    else {
      this.#makeRoom();
      open = {
        runId,
        reader: this.#open(runId, file, how),
        ready: false,
        exit: Promise.withResolvers(),
        idle: undefined,
        asked: 0,
        forgotten: false,
        exceeded: false,
      };
      const opened = open;
      this.#alive.add(opened);
      void opened.exit.promise.then(() => this.#alive.delete(opened));
      opened.reader.then(
        () => (opened.ready = true),
        () => {
          if (this.#readers.get(runId) === opened) this.forget(runId);
        },
      );
    }
    this.#readers.set(runId, open);
    clearTimeout(open.idle);
    open.idle = setTimeout(() => this.forget(runId), READER_IDLE_MS);
    open.idle.unref();
    return open;
  }

  #makeRoom(): void {
    const oldest = this.#readers.keys().next();
    if (this.#readers.size >= READERS_MAX && !oldest.done) this.forget(oldest.value);
  }
}

function end({ reader, exit }: OpenReader): void {
  void reader
    .then(
      (opened) => opened.close(),
      () => undefined,
    )
    .then(() => exit.resolve(undefined));
}

async function exitOf(readers: readonly OpenReader[]): Promise<void> {
  await Promise.all(readers.map(({ exit }) => exit.promise));
}
