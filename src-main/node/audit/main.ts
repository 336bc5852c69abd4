/** The entry point of the audit process. */
import { handleSingleRequest } from '../../runtime/forked.ts';
import { auditDiskFolders } from './audit.ts';
import type { AuditRequest, AuditResponse } from './audit-messages.ts';
import { readAckTimesAndElectionTerms } from './run-activity.ts';

handleSingleRequest<AuditRequest, AuditResponse>(
  ({ traceFile, disks, times }) => ({
    kind: 'audited',
    result: { ...auditDiskFolders(traceFile, disks), ...readAckTimesAndElectionTerms(traceFile, times) },
  }),
  (reason) => ({
    kind: 'failed',
    error: `The nodes' disks could not be compared with the trace: ${reason}`,
  }),
);
