/** A reader process for one trace: it can be killed at any moment, because a trace from somebody else is hostile input. */
import { statSync } from 'node:fs';
import { TraceRefused } from '../trace/reader/trace-refused.ts';
import type { QueryAnswer, QueryName, QueryParams } from '../trace/model/queries.ts';
import type { FromReader, ToReader } from '../trace/trace-messages.ts';
import { isOfEarlierVersion } from '../trace/reader/refusal.ts';
import { Child, READY_MS_MAX } from './child.ts';
import { migrationLimits, type MigrationLimits } from './migration.ts';
import { ProcessWatch, type ProcessLimits } from './process-watch.ts';
import type { Reaper } from './reaper.ts';

export interface ReadingOptions {
  /** It was recorded elsewhere: nothing in it is believed, and its reader gets little memory and little time. */
  foreign?: boolean;
  /** What its messages call the file; its path unless said otherwise. */
  name?: string;
}

const QUERY_MS_MAX = 15_000;
const MIB = 2 ** 20;
/** What V8 keeps of a foreign trace. Beyond it there is SQLite's page cache, the code and the answer under way. */
const FOREIGN_HEAP_MIB_MAX = 96;
const RSS_BYTES_MAX = 200 * MIB;
/**
 * A reader works in bursts of some milliseconds, so its code has to be good enough at once: V8's best would come late and take a processor while it
 * is made. Its young heap has room for a burst from the start, and is tidied up between two.
 */
const ANSWERS_SOON = [
  '--no-opt',
  '--always-sparkplug',
  '--expose-gc',
  '--min-semi-space-size=16',
  '--max-semi-space-size=16',
];
const OPENING_MS_MAX = 1_000;
const OPENING_MS_PER_MIB_MAX = 15;
/** In larger traces less is looked at (`foreign.ts`). */
const LOOKED_THROUGH_MIB_MAX = 32;
const ANSWERING: ProcessLimits = { rssBytesMax: RSS_BYTES_MAX, cpuMsMax: 3_000, wallMsMax: QUERY_MS_MAX };

/**
 * For the start of its reader, the opening and `info`, where that is asked first, together: three times what a sound trace of this size takes, or more,
 * and whether it can be shown is known within two seconds of a processor that is free. A busy machine may take its time for that.
 */
export function openingLimits(bytes: number): ProcessLimits {
  const mib = Math.min(Math.floor(bytes / MIB), LOOKED_THROUGH_MIB_MAX);
  return {
    rssBytesMax: RSS_BYTES_MAX,
    cpuMsMax: OPENING_MS_MAX + mib * OPENING_MS_PER_MIB_MAX,
    wallMsMax: 30_000,
  };
}

/** Where a file cannot be looked at, its reader says why. */
function bytesOf(file: string): number {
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

export class ReaderProcess {
  readonly #child: Child<FromReader, ToReader>;
  /** In the order in which they are answered. */
  readonly #waiting = new Map<number, Waiting>();
  readonly #file: string;
  readonly #name: string;
  /** Only of a foreign trace. */
  readonly #watch: ProcessWatch | undefined;
  readonly #opening: ProcessLimits;
  /** The deadline of the question that is being answered. */
  #deadline: NodeJS.Timeout | undefined;
  #count = 0;

  private constructor(
    file: string,
    reaper: Reaper,
    options: ReadingOptions,
    migrating: MigrationLimits | undefined,
  ) {
    const foreign = options.foreign ?? false;
    this.#opening = migrating ?? openingLimits(bytesOf(file));
    this.#file = file;
    this.#name = options.name ?? file;
    this.#child = new Child<FromReader, ToReader>(
      'reader',
      reaper,
      (message) => {
        if (message.kind === 'ready') this.#child.ready();
        else if (message.kind === 'refused') this.#child.refuse(new TraceRefused(this.#named(message.error)));
        else if (message.kind === 'answer') this.#take(message.id)?.resolve(message.json);
        else if (message.kind === 'error')
          this.#take(message.id)?.reject(new Error(this.#named(message.error)));
      },
      foreign ? { heapMibMax: migrating?.heapMibMax ?? FOREIGN_HEAP_MIB_MAX } : { flags: ANSWERS_SOON },
    );
    this.#watch = foreign ? new ProcessWatch(this.#child) : undefined;
    this.#watch?.begin(this.#opening, true);
    void this.#child.exited.then((exit) => {
      this.#watch?.end();
      const how = this.#watch?.exceeded;
      const ended = `ended (${exit.signal ?? `code ${exit.code}`})`;
      const why = how === undefined ? (exit.lastWords ?? ended) : `${how} and was ended`;
      if (foreign) {
        this.#child.refuse(
          new TraceRefused(
            `${this.#name} cannot be opened: its reader ${how === undefined ? ended : why}. It is damaged, or made to do harm; copy it again from where it came.`,
          ),
        );
      }
      for (const [id, { query }] of [...this.#waiting]) {
        const reason = foreign && how === undefined ? ended : why;
        this.#take(id)?.reject(new Error(`${this.#name} cannot answer "${query}": its reader ${reason}.`));
      }
    });
    this.#child.send({ kind: 'start', traceFile: file, foreign });
  }

  /** Opens a trace. Rejects with {@link TraceRefused} when it cannot be shown. */
  static async open(file: string, reaper: Reaper, options: ReadingOptions = {}): Promise<ReaderProcess> {
    // It is brought to this version first, one from elsewhere in a copy that only the reader knows of. Large ones take their time.
    const migrating = isOfEarlierVersion(file) ? migrationLimits(file) : undefined;
    const reader = new ReaderProcess(file, reaper, options, migrating);
    try {
      await reader.#child.started(migrating?.wallMsMax ?? READY_MS_MAX);
      reader.#watch?.end();
      return reader;
    } catch (error) {
      await reader.close();
      throw error;
    }
  }

  get pid(): number {
    return this.#child.pid;
  }

  get running(): boolean {
    return this.#child.running;
  }

  /** It was ended because it took more than it may. */
  get tookTooMuch(): boolean {
    return this.#watch?.exceeded !== undefined;
  }

  /**
   * Rejects when the reader fails, takes too much or does not answer in time; in the last two cases it is killed. The time while others are
   * answered does not count.
   */
  async query<Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryAnswer<Q>> {
    return JSON.parse(await this.queryText(query, params)) as QueryAnswer<Q>;
  }

  /** The same, with the answer as JSON text, for whoever hands it on. */
  queryText<Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<string> {
    if (!this.running) return Promise.reject(new Error(`The reader of ${this.#name} has ended.`));
    const id = ++this.#count;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { query, resolve, reject });
      if (this.#waiting.size === 1) this.#timeFirst();
      this.#child.send({ kind: 'query', id, query, params } as ToReader);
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
    // A map's outgrown tables keep what stood in them until V8 clears its old heap: megabytes of answers, which it would copy meanwhile.
    waiting.resolve = waiting.reject = () => undefined;
    return taken;
  }

  /** One question is answered after the other, so what is spent, time included, is spent on the first of those that wait. */
  #timeFirst(): void {
    clearTimeout(this.#deadline);
    const [first] = this.#waiting;
    if (first === undefined) {
      this.#watch?.end();
      return;
    }
    const [id, { query }] = first;
    this.#deadline = setTimeout(() => {
      this.#take(id)?.reject(
        new Error(
          `The trace ${this.#name} did not answer "${query}" within ${QUERY_MS_MAX / 1000} s; its reader was ended.`,
        ),
      );
      this.#child.signal('SIGKILL');
    }, QUERY_MS_MAX);
    if (id === 1 && query === 'info') this.#watch?.begin(this.#opening, true);
    else this.#watch?.begin({ ...ANSWERING, rssBytesMax: this.#opening.rssBytesMax });
  }

  #named(text: string): string {
    return text.replaceAll(this.#file, this.#name);
  }
}
