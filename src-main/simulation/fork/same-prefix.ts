/** Compares the events of two traces up to a given time. */
import { formatEventId, type EventId, type Nanoseconds } from '../../trace/model/events.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';

/** The version of the simulation is only a label, so it is not compared. */
const BODY = "iif(kind = 'run-started', json_remove(body, '$.simulated.version'), body)";
const COLUMNS = `source, incarnation, seq, at_ns, step, cause, kind, ${BODY}`;

/**
 * Thrown if this version of the app cannot reproduce the recorded run. The message says where the replay
 * differs.
 */
export class ReplayMismatchError extends Error {}

/**
 * Checks that two traces have the same events up to `atNs`, and returns the number of those events.
 *
 * @throws ReplayMismatchError if an event differs.
 */
export function assertSamePrefix(recorded: string, replayed: string, atNs: Nanoseconds): number {
  const same = samePrefix(recorded, replayed, atNs);
  if (typeof same === 'number') return same;
  throw new ReplayMismatchError(
    `The replay differs from the trace at event ${same}: the trace was recorded by another version of Quorum Lab, or was modified.`,
  );
}

/**
 * Returns the number of events up to `atNs` if they are all the same, and otherwise the id of the first one
 * that differs.
 */
function samePrefix(recorded: string, replayed: string, atNs: Nanoseconds): number | EventId {
  // Open the recorded trace through `TraceConnection` rather than directly, because it can also read a trace
  // whose last write was interrupted (it uses a temporary copy).
  const trace = new TraceConnection(recorded, { anyVersion: true });
  const { database } = trace;
  try {
    // The replayed trace is attached read-only, like the recorded trace.
    database.prepare('ATTACH ? AS replayed').run(replayed);
    const compared = "at_ns <= :atNs AND source <> 'recorder'";
    const here = `SELECT ${COLUMNS} FROM replayed.event WHERE ${compared}`;
    const there = `SELECT ${COLUMNS} FROM main.event WHERE ${compared}`;
    const row = database
      .prepare(
        `SELECT source, incarnation, seq FROM (
          SELECT source, incarnation, seq, at_ns FROM main.event
            WHERE at_ns <= :atNs AND (source, at_ns, kind) IN (SELECT source, at_ns, kind FROM (${there} EXCEPT ${here}))
          UNION ALL SELECT source, incarnation, seq, at_ns FROM replayed.event
            WHERE at_ns <= :atNs AND (source, at_ns, kind) IN (SELECT source, at_ns, kind FROM (${here} EXCEPT ${there})))
        ORDER BY at_ns, source, incarnation, seq LIMIT 1`,
      )
      .get({ atNs }) as { source: string; incarnation: number; seq: number } | undefined;
    if (row === undefined)
      return database
        .prepare('SELECT count(*) FROM replayed.event WHERE at_ns <= ?')
        .pluck()
        .get(atNs) as number;
    return formatEventId(row);
  } finally {
    trace.close();
  }
}
