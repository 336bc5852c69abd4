/** Converts the events read from spools (per-process event files) to rows of the `event` table. */
import type { EventHeader, EventId, EventPayload, TraceEvent } from '../model/events.ts';
import type { SpooledEvent } from '../spool/reader.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { BatchedInsert } from './batched-insert.ts';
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

const COLUMNS = ['source', 'incarnation', 'seq', 'at_ns', 'step', 'cause', 'kind', 'term', 'body'];

export class EventTableWriter {
  readonly #rows: BatchedInsert;

  constructor(database: SqliteDatabase) {
    this.#rows = new BatchedInsert(database, 'event', COLUMNS);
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
    this.#rows.add(source, incarnation, seq, atNs, step, recordedCause ?? cause, kind, term, json);
  }

  flush(): void {
    this.#rows.flush();
  }
}
