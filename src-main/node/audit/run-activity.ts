/** Reads write acknowledgements and elections from a run's trace. */
import type { Term } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { openDatabase, type SqliteDatabase } from '../../trace/sqlite.ts';
import type { AckTimesAndElectionTerms } from './audit-messages.ts';

/**
 * Reads a run's activity from its trace. If `times` is true, it includes the acknowledgement time of each
 * write. Throws if the file cannot be read.
 */
export function readAckTimesAndElectionTerms(traceFile: string, times = true): AckTimesAndElectionTerms {
  const trace = openDatabase(traceFile, { readonly: true });
  try {
    return { acknowledgedNs: times ? acknowledgedNs(trace) : [], contestedTerms: contestedTerms(trace) };
  } finally {
    trace.close();
  }
}

function acknowledgedNs(trace: SqliteDatabase): Nanoseconds[] {
  const writes = trace.prepare(
    `SELECT completed_ns FROM operation WHERE outcome = 'ok' AND call IN ('put', 'delete', 'cas')
     ORDER BY completed_ns`,
  );
  return writes.pluck().all() as Nanoseconds[];
}

function contestedTerms(trace: SqliteDatabase): Term[] {
  const terms = trace.prepare(
    `SELECT DISTINCT CAST(body ->> '$.term' AS INTEGER) AS term FROM event
     WHERE kind = 'role' AND body ->> '$.to' IN ('candidate', 'leader') ORDER BY term`,
  );
  return terms.pluck().all() as Term[];
}
