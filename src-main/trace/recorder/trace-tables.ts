/** Writes events to all tables of a trace. The caller opens the transactions. */
import type { EventId, Nanoseconds, TraceEvent } from '../model/events.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { DerivedTables } from './derived-tables.ts';
import { ElectionTableWriter } from './election-rows.ts';
import { EventTableWriter } from './event-rows.ts';
import type { RecordingGapTracker } from './gaps.ts';
import { KeyframeWriter } from './keyframes.ts';
import { TimelineLaneWriter } from './lanes.ts';
import { extractColumnsFromEvent } from './payload-facts.ts';
import type { TraceBuilder } from './trace-builder.ts';
import type { StoredRun } from './trace-file.ts';
import type { TrackedMessage } from './tracked-message.ts';

type GapCounts = Pick<RecordingGapTracker, 'count' | 'seq'>;

export class TraceTables {
  readonly keyframes: KeyframeWriter;
  readonly elections: ElectionTableWriter;
  readonly lanes: TimelineLaneWriter;
  readonly derived: DerivedTables;
  /** The time of the latest event. */
  newestNs: Nanoseconds;
  eventCount: number;
  readonly #database: SqliteDatabase;
  /** Undefined if a separate thread writes the events. */
  readonly #events: EventTableWriter | undefined;
  readonly #gaps: GapCounts;
  readonly #setCounts: SqliteStatement;

  /** @param builder Set if no other process reads the trace before it is complete. */
  constructor(database: SqliteDatabase, run: StoredRun, gaps: GapCounts, builder?: TraceBuilder) {
    this.#database = database;
    this.#gaps = gaps;
    this.newestNs = run.duration_ns;
    this.eventCount = run.events;
    if (builder?.eventsApart !== true) this.#events = new EventTableWriter(database);
    this.derived = new DerivedTables(database, run);
    this.lanes = new TimelineLaneWriter(database);
    this.keyframes = new KeyframeWriter(database, {
      isMade: builder !== undefined,
      beforeReading: () => this.#events?.flush(),
    });
    this.elections = new ElectionTableWriter(database);
    this.#setCounts = database.prepare(
      'UPDATE run SET duration_ns = ?, events = ?, messages = ?, operations = ?, gaps = ?, recorder_seq = ?',
    );
  }

  /**
   * Adds an event. For a `send` event, returns the message's row.
   *
   * @param cause The cause that the process recorded.
   * @param json The event's payload.
   */
  add(event: TraceEvent, cause: EventId | null, json: string): TrackedMessage | undefined {
    this.#events?.insert(event, cause, extractColumnsFromEvent(event), json);
    this.eventCount++;
    if (event.atNs > this.newestNs) this.newestNs = event.atNs;
    const message = this.derived.feed(event);
    this.keyframes.feed(event);
    this.elections.feed(event);
    this.lanes.feed(event);
    return message;
  }

  /** Writes the waiting rows, except those of `elections` and `lanes`. */
  flush(): void {
    this.#events?.flush();
    this.derived.flush(this.newestNs);
    this.writeCounts();
  }

  /** Writes all remaining rows, and marks the recording as ended. */
  finish(status: 'complete' | 'truncated', reason: string | null): void {
    this.#events?.flush();
    this.derived.finish();
    this.keyframes.finish();
    this.elections.finish();
    this.lanes.finish();
    this.writeCounts();
    this.#database
      .prepare('UPDATE run SET status = ?, status_reason = ?, recorder_pid = NULL, recorder_token = NULL')
      .run(status, reason);
  }

  writeCounts(): void {
    const { messages, operations } = this.derived;
    const { count, seq } = this.#gaps;
    this.#setCounts.run(this.newestNs, this.eventCount, messages.sent, operations.invoked, count, seq);
  }
}
