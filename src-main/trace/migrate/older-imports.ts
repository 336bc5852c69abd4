/**
 * Corrects the rows of a run that was imported from server logs before trace version 7, whether it comes from a trace
 * or from an export. Its `run-started` event does not say what each log covers. The stored events are not modified.
 */
import type { SqliteDatabase } from '../sqlite.ts';

/** Call this for a run from server logs, after its leaderless periods and outages have been written. */
export function correctOlderImport(database: SqliteDatabase): void {
  const hasLogs = "SELECT 1 FROM event WHERE kind = 'run-started' AND body ->> '$.logs' IS NOT NULL";
  if (database.prepare(hasLogs).get() !== undefined) return;
  // The last period lasted until the logs end, although members without a log may have elected a leader.
  database.exec("UPDATE leaderless SET to_ns = from_ns, ended_by = 'unknown' WHERE to_ns IS NULL");
  database.exec('DELETE FROM outage WHERE to_ns IS NULL');
  // A crash that only the restart revealed was dated at that restart.
  database.exec(`UPDATE fault SET parameters = json_insert(parameters, '$.untold', json_array('time'))
    WHERE parameters ->> '$.inferred' AND to_ns - from_ns < 1e6`);
}
