/** Converts the events read from spools (per-process event files) to rows of the `event` table. */
import type { EventHeader, EventId, EventPayload, TraceEvent } from '../model/events.ts';
import type { SpooledEvent } from '../spool/reader.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import type { PayloadColumns } from './payload-facts.ts';

/**
 * Parses an event from a spool file. It needs no validation, because spools are written by the lab's own
 * processes and are checksummed.
 */
export function toTraceEvent(spooled: SpooledEvent): TraceEvent {
  const event = JSON.parse(spooled.json) as EventPayload & {
    -readonly [F in keyof SpooledEvent]?: SpooledEvent[F];
  };
  event.source = spooled.source;
  event.incarnation = spooled.incarnation;
  event.seq = spooled.seq;
  event.atNs = spooled.atNs;
  event.step = spooled.step;
  if (spooled.cause !== null) event.cause = spooled.cause;
  return event as TraceEvent;
}

/** The batch size for inserts. */
const ROWS_AT_ONCE = 200;

const COLUMNS = 'source, incarnation, seq, at_ns, step, cause, kind, term, body';
const ROW = `(${COLUMNS.replaceAll(/\w+/g, '?')})`;
const VALUES_PER_ROW = COLUMNS.split(', ').length;

export class EventTableWriter {
  readonly #insert: SqliteStatement;
  readonly #insertMany: SqliteStatement;
  /** The values of rows that are waiting for a full batch or for `flush`. */
  #waiting: unknown[] = [];

  constructor(database: SqliteDatabase) {
    this.#insert = database.prepare(`INSERT INTO event (${COLUMNS}) VALUES ${ROW}`);
    const rows = Array.from({ length: ROWS_AT_ONCE }, () => ROW).join(', ');
    this.#insertMany = database.prepare(`INSERT INTO event (${COLUMNS}) VALUES ${rows}`);
  }

  /**
   * Queues an event for insertion into the `event` table.
   *
   * @param recordedCause The id of the causing event, if the process recorded one. It takes precedence over
   *   the cause derived from the payload.
   */
  insert(
    { source, incarnation, seq, atNs, step }: Omit<EventHeader, 'cause'>,
    recordedCause: EventId | null,
    { kind, term, cause }: PayloadColumns,
    json: string,
  ): void {
    this.#waiting.push(source, incarnation, seq, atNs, step, recordedCause ?? cause, kind, term, json);
    if (this.#waiting.length < ROWS_AT_ONCE * VALUES_PER_ROW) return;
    this.#insertMany.run(this.#waiting);
    this.#waiting = [];
  }

  flush(): void {
    for (let at = 0; at < this.#waiting.length; at += VALUES_PER_ROW)
      this.#insert.run(this.#waiting.slice(at, at + VALUES_PER_ROW));
    this.#waiting = [];
  }
}
