/** Runs a separate process that compares a closed trace with the nodes' disks. */
import type { AuditRequest, CompleteAuditResult, AuditResponse } from '../node/audit/audit-messages.ts';
import { SupervisedChildProcess } from '../processes/child.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

export type { CompleteAuditResult } from '../node/audit/audit-messages.ts';

export interface AuditOptions {
  /** Whether to report the acknowledgement time of each write. Defaults to true. */
  readonly times?: boolean;
  /** Called with the pid of the audit process. */
  readonly spawned?: (pid: number) => void;
}

/**
 * Audits the nodes' folders in `disks`. No node may be running. Rejects if a disk or the trace cannot be
 * read.
 */
export async function auditDisks(
  traceFile: string,
  disks: readonly string[],
  reaper: ChildProcessReaper,
  { times = true, spawned }: AuditOptions = {},
): Promise<CompleteAuditResult> {
  let result: CompleteAuditResult | undefined;
  let failure: string | undefined;
  const child = new SupervisedChildProcess<AuditResponse, AuditRequest>('audit', reaper, (message) => {
    if (message.kind === 'audited') result = message.result;
    else failure = message.error;
  });
  spawned?.(child.pid);
  child.send({ kind: 'audit', traceFile, disks: [...disks], times });
  const exit = await child.exited;
  if (result) return result;
  throw new Error(failure ?? exit.lastWords ?? 'The disk audit ended without a result.');
}
