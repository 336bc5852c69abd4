/**
 * Runs a reader process for one trace. The process can be killed at any time, because an external trace is
 * untrusted input.
 */
import { statSync } from 'node:fs';
import { requestCatchUp } from '../trace/catch-up.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import type { QueryResult, QueryName, QueryParams } from '../trace/model/queries/queries.ts';
import type { MessageFromReader, MessageToReader } from '../trace/trace-messages.ts';
import { fileNeedsMigration } from '../trace/reader/check-trace-file.ts';
import { SupervisedChildProcess, CHILD_STARTUP_TIMEOUT_MS } from '../processes/child.ts';
import { getMigrationLimits, type MigrationLimits } from './migration.ts';
import { ProcessWatchdog, type ProcessLimits } from '../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

export interface TraceReaderOptions {
  /** For a trace that this lab is still writing: the process starts at once, but opens the file when this resolves. */
  after?: Promise<unknown> | undefined;
  /**
   * True if the trace is external. It is then not trusted, and its reader has strict memory and time limits.
   */
  foreign?: boolean;
  /** The name of the file in error messages. Defaults to its path. */
  name?: string;
  /** True if all queries come at once, so that the reader's total time matters more than the latency of each. */
  isBatch?: boolean;
}

const QUERY_MS_MAX = 15_000;
const MIB = 2 ** 20;
/**
 * The V8 heap limit for an external trace. SQLite's page cache, the code and the current result use
 * additional memory.
 */
export const FOREIGN_HEAP_MIB_MAX = 96;
const RSS_BYTES_MAX = 200 * MIB;
/** By default, V8 lets short-lived garbage grow to over 100 MiB, which would count against the limit. */
const FOREIGN_FLAGS = ['--max-semi-space-size=4'];
/**
 * V8 flags for low latency. A reader works in bursts of a few milliseconds, so it uses the baseline compiler
 * immediately. The optimizing compiler would finish too late and occupy a CPU. The young generation is large
 * enough for one burst, and is collected between bursts.
 */
const LOW_LATENCY_FLAGS = [
  '--no-opt',
  '--always-sparkplug',
  '--expose-gc',
  '--min-semi-space-size=16',
  '--max-semi-space-size=16',
];
const OPENING_MS_MAX = 1_000;
const OPENING_MS_PER_MIB_MAX = 15;
/**
 * The maximum number of MiB that are inspected when a trace is opened. Larger traces are only partly
 * inspected (see `check-external-trace.ts`).
 */
const INSPECTED_MIB_MAX = 32;
export const QUERY_LIMITS: ProcessLimits = {
  rssBytesMax: RSS_BYTES_MAX,
  cpuMsMax: 3_000,
  wallMsMax: QUERY_MS_MAX,
};

/**
 * Returns the total resource limits for opening a trace and answering the first
 * `info` query. The limits are at least three times what a valid trace of this size needs, but still reject a
 * malicious file within two seconds of CPU time. The wall-clock limit is higher, to allow for a busy machine.
 */
export function getTraceOpenLimits(bytes: number): ProcessLimits {
  const mib = Math.min(Math.floor(bytes / MIB), INSPECTED_MIB_MAX);
  return {
    rssBytesMax: RSS_BYTES_MAX,
    cpuMsMax: OPENING_MS_MAX + mib * OPENING_MS_PER_MIB_MAX,
    wallMsMax: 30_000,
  };
}

/** Returns the size of a file, or 0 if it is inaccessible. The reader reports that error. */
export function readFileBytes(file: string): number {
  try {
    return statSync(file).size;
  } catch {
    return 0;
  }
}

interface Waiting {
  query: QueryName;
  resolve(json: string): void;
  reject(error: Error): void;
}

export class TraceReaderProcess {
  readonly #child: SupervisedChildProcess<MessageFromReader, MessageToReader>;
  /** The pending queries, in the order in which they are answered. */
  readonly #waiting = new Map<number, Waiting>();
  readonly #file: string;
  readonly #name: string;
  /** Enforces the resource limits. Set only for an external trace. */
  readonly #watch: ProcessWatchdog | undefined;
  readonly #opening: ProcessLimits;
  /** The timeout of the current query. */
  #deadline: AwakeTimer | undefined;
  #count = 0;

  private constructor(
    file: string,
    reaper: ChildProcessReaper,
    options: TraceReaderOptions,
    migrating: MigrationLimits | undefined,
  ) {
    const foreign = options.foreign ?? false;
    this.#opening = migrating ?? getTraceOpenLimits(readFileBytes(file));
    this.#file = file;
    this.#name = options.name ?? file;
    this.#child = new SupervisedChildProcess<MessageFromReader, MessageToReader>(
      'reader',
      reaper,
      (message) => {
        if (message.kind === 'loaded') {
          this.#watch?.begin(this.#opening);
          // `open` reports a rejection.
          void Promise.resolve(options.after).then(
            () => this.#child.send({ kind: 'start', traceFile: file, foreign }),
            () => undefined,
          );
        } else if (message.kind === 'ready') this.#child.ready();
        else if (message.kind === 'refused')
          this.#child.refuse(new TraceOpenError(this.#named(message.error)));
        else if (message.kind === 'answer') this.#take(message.id)?.resolve(message.json);
        else if (message.kind === 'error')
          this.#take(message.id)?.reject(new Error(this.#named(message.error)));
      },
      foreign
        ? { heapMibMax: migrating?.heapMibMax ?? FOREIGN_HEAP_MIB_MAX, flags: FOREIGN_FLAGS }
        : { flags: options.isBatch === true ? [] : LOW_LATENCY_FLAGS },
    );
    this.#watch = foreign ? new ProcessWatchdog(this.#child) : undefined;
    void this.#child.exited.then((exit) => {
      this.#watch?.end();
      const how = this.#watch?.exceeded;
      const ended = `exited (${exit.signal ?? `code ${exit.code}`})`;
      const why = how === undefined ? (exit.lastWords ?? ended) : `${how} and was stopped`;
      if (foreign) {
        this.#child.refuse(
          new TraceOpenError(
            `${this.#name} cannot be opened: its reader ${how === undefined ? ended : why}. The file may be damaged or malicious, so get a fresh copy from its source.`,
          ),
        );
      }
      for (const [id, { query }] of Array.from(this.#waiting)) {
        const reason = foreign && how === undefined ? ended : why;
        this.#take(id)?.reject(
          new Error(`The "${query}" query on ${this.#name} failed: its reader ${reason}.`),
        );
      }
    });
  }

  /** Opens a trace. Rejects with {@link TraceOpenError} if it cannot be opened. */
  static async open(
    file: string,
    reaper: ChildProcessReaper,
    options: TraceReaderOptions = {},
  ): Promise<TraceReaderProcess> {
    // A trace in an older format must be migrated first, which needs higher resource limits if the file is
    // large. For an external trace, a private copy is migrated.
    const migrating = fileNeedsMigration(file) ? getMigrationLimits(file) : undefined;
    const reader = new TraceReaderProcess(file, reaper, options, migrating);
    try {
      await options.after;
      await reader.#child.started(migrating?.wallMsMax ?? CHILD_STARTUP_TIMEOUT_MS);
      reader.#watch?.end();
      return reader;
    } catch (error) {
      await reader.close();
      throw error;
    }
  }

  get running(): boolean {
    return this.#child.running;
  }

  /** True if the reader was killed for exceeding its limits. */
  get exceededLimits(): boolean {
    return this.#watch?.exceeded !== undefined;
  }

  /**
   * Runs a query. Rejects if the reader fails, exceeds its limits or times out, and kills it in the last two
   * cases. Time spent on earlier queries does not count.
   */
  async query<Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> {
    return JSON.parse(await this.queryText(query, params)) as QueryResult<Q>;
  }

  /** Like {@link query}, but returns the result as JSON text, for callers that only forward it. */
  queryText<Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<string> {
    if (!this.running) return Promise.reject(new Error(`The reader of ${this.#name} has exited.`));
    requestCatchUp(this.#file);
    const id = ++this.#count;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { query, resolve, reject });
      if (this.#waiting.size === 1) this.#timeFirst();
      this.#child.send({ kind: 'query', id, query, params } as MessageToReader);
    });
  }

  /** Kills the process and resolves when it has exited. Until then, Windows refuses to move or delete the trace. */
  async close(): Promise<void> {
    this.#watch?.end();
    this.#child.signal('SIGKILL');
    await this.#child.exited;
  }

  #take(id: number): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    this.#timeFirst();
    if (waiting === undefined) return undefined;
    const taken = { ...waiting };
    // Clear the callbacks so that the query's result can be freed. V8 keeps a Map's deleted entries in its
    // old hash tables until a major garbage collection, which would retain megabytes of results.
    waiting.resolve = waiting.reject = () => undefined;
    return taken;
  }

  /**
   * Starts the timeout and resource limits for the oldest pending query. Queries run one at a time, so all of
   * the process's resource use is attributed to that query.
   */
  #timeFirst(): void {
    this.#deadline?.cancel();
    const [first] = this.#waiting;
    if (first === undefined) {
      this.#watch?.end();
      return;
    }
    const [id, { query }] = first;
    this.#deadline = new AwakeTimer(() => {
      this.#take(id)?.reject(
        new Error(
          `The "${query}" query on ${this.#name} timed out after ${QUERY_MS_MAX / 1000} s, so its reader was stopped.`,
        ),
      );
      this.#child.signal('SIGKILL');
    }, QUERY_MS_MAX);
    if (id === 1 && query === 'info') this.#watch?.begin(this.#opening, true);
    else this.#watch?.begin({ ...QUERY_LIMITS, rssBytesMax: this.#opening.rssBytesMax });
  }

  #named(text: string): string {
    return text.replaceAll(this.#file, this.#name);
  }
}
