import type {
  AckTimesAndElectionTerms,
  AuditOptions,
  AuditRequest,
  AuditResponse,
} from '../checks/disks/audit-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

/** Runs the part of the audit that needs only the trace, for a system whose disks the lab cannot read. */
export async function readRunActivity(
  traceFile: string,
  reaper: ChildProcessReaper,
  { times = true, spawned, after }: AuditOptions,
): Promise<AckTimesAndElectionTerms> {
  const { replies, lastWords } = await runChildTask<AuditResponse, AuditRequest>(
    'audit',
    { kind: 'audit', traceFile, times },
    reaper,
    { onSpawn: spawned, after },
  );
  if (replies.read) return replies.read.result;
  throw new Error(replies.failed?.error ?? lastWords ?? 'The audit ended without a result.');
}
