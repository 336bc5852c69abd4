/** Finds the contents of entries that were recorded after their `append` event, which the `entry` table lacks. */
import type { LogIndex, OperationId, Term } from '../../../../consensus/replica.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow, type EventRow } from '../../rows.ts';

const EVENTS_MAX = 4_000;

interface RevealedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly id?: OperationId;
  readonly data: string;
}

/** Returns the revealed entries from `first` to `last`. */
export function findRevealedEntries(trace: QueryableTrace, first: LogIndex, last: LogIndex): RevealedEntry[] {
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE kind = 'revealed' AND body ->> '$.last' >= ? AND body ->> '$.first' <= ? LIMIT ${EVENTS_MAX}`,
    )
    .all(first, last) as EventRow[];
  return rows
    .map(parseEventRow)
    .flatMap((event) =>
      event.kind === 'revealed'
        ? event.entries.map((entry, at) => ({ ...entry, index: event.first + at, term: event.term }))
        : [],
    )
    .filter(({ index }) => index >= first && index <= last);
}
