/** Runs a separate process that compares a closed trace with the nodes' disks. */
import type {
  AuditOptions,
  AuditRequest,
  CompleteAuditResult,
  AuditResponse,
} from '../../checks/disks/audit-messages.ts';
import { runChildTask } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';

/**
 * Audits the nodes' folders in `disks`. No node may be running. Rejects if a disk or the trace cannot be
 * read.
 */
export async function auditDisks(
  traceFile: string,
  disks: readonly string[],
  reaper: ChildProcessReaper,
  { times = true, spawned, after }: AuditOptions = {},
): Promise<CompleteAuditResult> {
  const { replies, lastWords } = await runChildTask<AuditResponse, AuditRequest>(
    'audit',
    { kind: 'audit', traceFile, disks: [...disks], times },
    reaper,
    { onSpawn: spawned, after },
  );
  if (replies.audited) return replies.audited.result;
  throw new Error(replies.failed?.error ?? lastWords ?? 'The disk audit ended without a result.');
}
