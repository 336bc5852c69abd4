/** Finds the disk write that made a node's log entry durable. */
import type { LogIndex } from '../../../../consensus/replica.ts';
import type { EventHeader, TraceEvent } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow } from '../../rows.ts';
import type { EventRow } from '../../rows.ts';

/**
 * Finds the completion of the first disk write that started after the given event and made the log durable up
 * to `index`. Returns undefined if the process exited first.
 *
 * The write's start time matters because Paxos also writes in the middle of the log, so an earlier write can
 * cover the same index. External traces do not record when writes start, so for them only the index is
 * checked.
 */
export function findDiskWriteAfterEvent(
  trace: QueryableTrace,
  { source, incarnation, seq }: Pick<EventHeader, 'source' | 'incarnation' | 'seq'>,
  index: LogIndex,
): TraceEvent | undefined {
  const row = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_id
      WHERE source = ? AND incarnation = ? AND seq > ? AND kind = 'persist-completed' AND body ->> '$.lastIndex' >= ?
        AND (cause IS NULL OR CAST(substr(cause, length(source || '/' || incarnation || '/') + 1) AS INTEGER) > ?)
      ORDER BY seq LIMIT 1`,
    )
    .get(source, incarnation, seq, index, seq) as EventRow | undefined;
  return row && parseEventRow(row);
}
