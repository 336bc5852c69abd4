/** The reader processes of traces that are looked at: one a run, and only a few at a time. */
import type { RunId } from '../api/contract.ts';
import type { ReaderProcess } from '../cluster/reader-process.ts';

const READER_IDLE_MS = 60_000;
const READERS_MAX = 4;

/** fold: what the spools of a cut-off trace still hold is taken in first. */
export type Opening = 'fold' | 'as it is';

interface OpenReader {
  readonly runId: RunId;
  reader: Promise<ReaderProcess>;
  /** The reader has opened the trace. */
  ready: boolean;
  /** Resolved when the process has exited, or could not be started. */
  readonly exit: PromiseWithResolvers<undefined>;
  idle: NodeJS.Timeout | undefined;
  /** Questions under way. */
  asked: number;
  /** No more questions go to it; it ends with the last one under way. */
  forgotten: boolean;
  /** It had to be ended, and that is counted: once, however many waited for its answers. */
  exceeded: boolean;
}

export class TraceReaders {
  readonly #open: (runId: RunId, file: string, how: Opening) => Promise<ReaderProcess>;
  /** The one asked longest ago first: it makes room for others. */
  readonly #readers = new Map<RunId, OpenReader>();
  /** Every reader whose process has not exited yet, including forgotten ones. */
  readonly #alive = new Set<OpenReader>();
  /** Runs whose file is being moved or replaced. New queries wait for the promise, which never rejects. */
  readonly #locks = new Map<RunId, Promise<unknown>>();
  /** How often a reader of the run had to be ended. */
  readonly #excesses = new Map<RunId, number>();

  /** `open` brings up a reader of the file, or rejects with a sentence. */
  constructor(open: (runId: RunId, file: string, how: Opening) => Promise<ReaderProcess>) {
    this.#open = open;
  }

  /** Puts a question to the run's reader, which is opened if there is none. */
  async ask<T>(
    runId: RunId,
    file: string,
    how: Opening,
    question: (reader: ReaderProcess) => Promise<T>,
  ): Promise<T> {
    while (this.#locks.has(runId)) await this.#locks.get(runId);
    const open = this.#openFor(runId, file, how);
    open.asked++;
    try {
      const reader = await open.reader;
      if (reader.running) {
        return await question(reader).catch((error: unknown) => {
          if (reader.tookTooMuch && !open.exceeded) {
            open.exceeded = true;
            this.#excesses.set(runId, this.excessesOf(runId) + 1);
          }
          throw error;
        });
      }
    } finally {
      open.asked--;
      if (open.forgotten && open.asked === 0) end(open);
    }
    // It ended (a query too long, a kill from outside): the next question gets a new one.
    if (this.#readers.get(runId) === open) this.forget(runId);
    return this.ask(runId, file, how, question);
  }

  /** How often readers of the run took so much time or memory that they had to be ended. */
  excessesOf(runId: RunId): number {
    return this.#excesses.get(runId) ?? 0;
  }

  /** The run is opened anew, and its readers are given another try. */
  forgive(runId: RunId): void {
    this.#excesses.delete(runId);
  }

  /** Ends the run's reader: its file has changed, or nobody looks at it any more. What it was asked is still answered. */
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

  /** Ends every reader and waits for its exit. It does not wait for a reader that is still opening its trace, which can take minutes. */
  async close(): Promise<void> {
    for (const runId of [...this.#readers.keys()]) this.forget(runId);
    for (const open of this.#alive) end(open);
    await exitOf([...this.#alive].filter(({ ready }) => ready));
  }

  #openFor(runId: RunId, file: string, how: Opening): OpenReader {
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
