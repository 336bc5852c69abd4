/**
 * Finds how much of a trace has been discarded. A run with a retention policy gradually discards its older
 * events.
 */
import type { Nanoseconds } from '../model/events.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/** Returns the end of the latest discarded time range, or 0 if nothing was discarded. */
export function getDiscardedRangeEndNs(database: SqliteDatabase): Nanoseconds {
  const newest = database.prepare(
    `SELECT body ->> '$.toNs' FROM event WHERE kind = 'forgotten' ORDER BY at_ns DESC LIMIT 1`,
  );
  return (newest.pluck().get() as Nanoseconds | undefined) ?? 0;
}
