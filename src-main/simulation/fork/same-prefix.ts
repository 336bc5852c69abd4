/** Whether two traces hold the same events up to a moment. */
import { eventId, type EventId, type Nanoseconds } from '../../trace/model/events.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';

const COLUMNS = 'source, incarnation, seq, at_ns, step, cause, kind, body';

/** This version cannot reproduce the recorded run. The message is a sentence that says where the replay differs. */
export class ReplayMismatch extends Error {}

/**
 * @returns how many events they share, all of them up to the moment
 * @throws ReplayMismatch if an event differs
 */
export function demandSamePrefix(recorded: string, replayed: string, atNs: Nanoseconds): number {
  const same = samePrefix(recorded, replayed, atNs);
  if (typeof same === 'number') return same;
  throw new ReplayMismatch(
    `The replay differs from the trace at event ${same}: the trace was made by another version of Quorum Lab, or was changed.`,
  );
}

/** @returns how many events they share, all of them up to the moment; or the first one in which they differ */
function samePrefix(recorded: string, replayed: string, atNs: Nanoseconds): number | EventId {
  // It may be a copy that has no name: of a trace whose last write was interrupted.
  const trace = new TraceConnection(recorded, { anyVersion: true });
  const { database } = trace;
  try {
    // Like the first one, it is only read.
    database.prepare('ATTACH ? AS replayed').run(replayed);
    const here = `SELECT ${COLUMNS} FROM replayed.event WHERE at_ns <= :atNs`;
    const there = `SELECT ${COLUMNS} FROM main.event WHERE at_ns <= :atNs AND source <> 'recorder'`;
    const row = database
      .prepare(
        `SELECT source, incarnation, seq FROM (
          SELECT * FROM (${there} EXCEPT ${here})
          UNION ALL SELECT * FROM (${here} EXCEPT ${there}))
        ORDER BY at_ns, source, incarnation, seq LIMIT 1`,
      )
      .get({ atNs }) as { source: string; incarnation: number; seq: number } | undefined;
    if (row === undefined)
      return database
        .prepare('SELECT count(*) FROM replayed.event WHERE at_ns <= ?')
        .pluck()
        .get(atNs) as number;
    return eventId(row);
  } finally {
    trace.close();
  }
}
