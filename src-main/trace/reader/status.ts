/** Determines whether a trace is complete, still being recorded, or truncated. */
import type { MissingEventsFlag } from '../model/missing-events.ts';
import type { TraceStatus } from '../model/queries/queries.ts';
import type { QueryableTrace } from './queryable-trace.ts';

export const RECORDER_EXITED_REASON = 'the recorder exited without closing the trace';

/**
 * Returns a trace's status. If the file says `recording` but its recorder has exited, the trace is truncated
 * and lacks the events that were still in the spools.
 */
export function readTraceStatus(
  connection: QueryableTrace,
): { status: TraceStatus; reason: string | null } & MissingEventsFlag {
  const row = connection
    .statement('SELECT status, status_reason, recorder_pid, recorder_token FROM run')
    .get() as {
    status: TraceStatus;
    status_reason: string | null;
    recorder_pid: number | null;
    recorder_token: string | null;
  };
  if (row.status !== 'recording')
    return { status: row.status, reason: row.status === 'complete' ? null : row.status_reason };
  if (connection.isRecorderAlive(row.recorder_pid, row.recorder_token))
    return { status: 'recording', reason: null };
  return { status: 'truncated', reason: RECORDER_EXITED_REASON, isMissingEvents: true };
}
