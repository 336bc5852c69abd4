/** Reads write acknowledgements and elections from a run's trace. */
import type { Term } from '../../consensus/replica.ts';
import { readCoverageTable } from '../../trace/coverage-rows.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { getResultsStartNs } from '../../trace/model/given-logs-start.ts';
import { readRunBounds } from '../../trace/reader/queries/run-bounds.ts';
import { getDiscardedRangeEndNs } from '../../trace/reader/discarded-range.ts';
import { openDatabase, type SqliteDatabase } from '../../trace/sqlite.ts';
import type { AckTimesAndElectionTerms } from './audit-messages.ts';

/**
 * Reads a run's activity from its trace. If `times` is true, it includes the times of each write and
 * installed snapshot. Throws if the file cannot be read.
 */
export function readAckTimesAndElectionTerms(traceFile: string, times = true): AckTimesAndElectionTerms {
  const trace = openDatabase(traceFile, { readonly: true });
  try {
    return {
      acknowledgedNs: times ? acknowledgedNs(trace) : [],
      ...(times &&
        getDiscardedRangeEndNs(trace) === 0 && {
          snapshotsInstalledNs: readSnapshotInstalls(trace),
        }),
      contestedTerms: contestedTerms(trace),
      ...(readCoverageTable(trace).subject === 'program' && { areWritesReadBack: areWritesReadBack(trace) }),
    };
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

function readSnapshotInstalls(trace: SqliteDatabase): Nanoseconds[] {
  const installs = trace.prepare(
    `SELECT at_ns FROM event WHERE kind = 'snapshot' AND body ->> '$.stage' = 'installed'`,
  );
  return installs.pluck().all() as Nanoseconds[];
}

function areWritesReadBack(trace: SqliteDatabase): boolean {
  const unread = trace.prepare(
    `SELECT 1 FROM operation WHERE outcome = 'ok' GROUP BY op_key
     HAVING max(CASE WHEN call <> 'get' THEN completed_ns END)
       > coalesce(max(CASE WHEN call = 'get' AND stale IS NOT 1 THEN invoked_ns END), -1)`,
  );
  return getDiscardedRangeEndNs(trace) === 0 && unread.get() === undefined;
}

function contestedTerms(trace: SqliteDatabase): Term[] {
  const terms = trace.prepare(
    `SELECT DISTINCT CAST(body ->> '$.term' AS INTEGER) AS term FROM event
     WHERE kind = 'role' AND body ->> '$.to' IN ('candidate', 'leader') AND at_ns >= ? ORDER BY term`,
  );
  return terms.pluck().all(getResultsStartNs(readRunBounds(trace).givenLogs)) as Term[];
}
