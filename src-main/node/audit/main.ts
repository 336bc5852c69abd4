/** The entry point of the audit process. */
import { answerOnce } from '../../runtime/forked.ts';
import { audit } from './audit.ts';
import type { AuditRequest, FromAudit } from './audit-messages.ts';
import { readCourse } from './course.ts';

answerOnce<AuditRequest, FromAudit>(
  ({ traceFile, disks, times }) => ({
    kind: 'audited',
    result: { ...audit(traceFile, disks), ...readCourse(traceFile, times) },
  }),
  (reason) => ({
    kind: 'failed',
    error: `The nodes' disks could not be compared with the trace: ${reason}`,
  }),
);
