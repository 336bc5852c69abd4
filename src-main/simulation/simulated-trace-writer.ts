/**
 * Writes the trace of a simulation while it runs. The events are already in trace order, and no process can lose
 * them, so they need no spools.
 */
import type { EventPayload, TraceEvent } from '../trace/model/events.ts';
import { TraceBuilder } from '../trace/recorder/trace-builder.ts';
import { addFileNameToError } from '../trace/recorder/trace-file.ts';
import { TraceTables } from '../trace/recorder/trace-tables.ts';
import { dropDeferredIndexes } from '../trace/schema.ts';
import type { SqliteDatabase } from '../trace/sqlite.ts';
import type { RunHeader } from '../trace/trace-messages.ts';

/** Alternating between the simulation and SQLite for each event would evict the code of both from the CPU's caches. */
const EVENTS_PER_BATCH = 1_024;
/** A flush rewrites the rows of open time buckets and of messages in flight, so it should be rare. */
const EVENTS_PER_FLUSH = 16 * EVENTS_PER_BATCH;
const NO_GAPS = { count: 0, seq: 0 } as const;

export class SimulatedTraceWriter implements AsyncDisposable {
  /** Receives the events in order, after they were added to the tables. */
  onWritten: (events: readonly TraceEvent[]) => void = () => undefined;
  readonly #file: string;
  readonly #builder: TraceBuilder;
  readonly #tables: TraceTables;
  #events: TraceEvent[] = [];
  #payloads: EventPayload[] = [];
  #failure: { readonly error: unknown } | undefined;
  #isFinished = false;

  /**
   * The file appears when the trace is complete, and replaces any existing one.
   *
   * @throws With a user-facing message if the file cannot be created.
   */
  constructor(file: string, header: RunHeader) {
    this.#file = file;
    this.#builder = new TraceBuilder(file, header);
    const { database, run } = this.#builder;
    this.#tables = new TraceTables(database, run, NO_GAPS, this.#builder);
    dropDeferredIndexes(database);
    database.exec('BEGIN');
  }

  /** The unfinished trace, which has its header but may lack any event. */
  get database(): SqliteDatabase {
    return this.#builder.database;
  }

  /**
   * The event must not change afterwards. Never throws, because the simulation would blame the error on the node that
   * recorded the event.
   */
  add(event: TraceEvent, payload: EventPayload): void {
    if (this.#failure !== undefined) return;
    this.#payloads.push(payload);
    if (this.#events.push(event) < EVENTS_PER_BATCH) return;
    try {
      this.#writeBatch();
    } catch (error) {
      this.#failure = { error };
    }
  }

  /** @throws With a user-facing message if an event could not be written. */
  throwIfFailed(): void {
    if (this.#failure !== undefined) throw addFileNameToError(this.#failure.error, this.#file);
  }

  /** Rejects with a user-facing message if the trace cannot be written. */
  async finish(reason: string): Promise<void> {
    this.throwIfFailed();
    try {
      this.#writeBatch();
      this.#tables.flush();
      await this.#builder.eventsWritten();
      this.#tables.finish('complete', reason);
      this.database.exec('COMMIT');
      this.#builder.finish();
      this.#isFinished = true;
    } catch (error) {
      throw addFileNameToError(error, this.#file);
    }
  }

  /** Removes an unfinished trace. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#isFinished) await this.#builder.abandon();
  }

  #writeBatch(): void {
    const events = this.#events;
    const bodies = this.#payloads.map((payload) => JSON.stringify(payload));
    this.#events = [];
    this.#payloads = [];
    events.forEach((event, at) => this.#tables.add(event, event.cause ?? null, bodies[at] ?? ''));
    if (this.#tables.eventCount % EVENTS_PER_FLUSH === 0) this.#tables.flush();
    this.onWritten(events);
  }
}
