/** Describes the progress and result of the integrity check of an imported trace file. */
import type { TraceVerificationStatus } from '../../src-main/api/index.ts';
import { formatWholePercent } from '../../src-main/api/index.ts';
import { bytes } from '../../src-main/explain/wording/format.ts';

interface VerificationNotice {
  text: string;
  title: string;
  tone: string;
  /** True if the status should appear in the run bar. A valid trace needs no notice. */
  showInRunBar: boolean;
}

export function describeTraceVerification(verification: TraceVerificationStatus): VerificationNotice {
  switch (verification.state) {
    case 'waiting':
      return {
        text: 'not verified yet',
        title: 'This is an external trace and will be verified shortly. You can use it in the meantime.',
        tone: 'text-t2',
        showInRunBar: true,
      };
    case 'verifying':
      return {
        text: `verifying ${formatWholePercent(verification.share)}`,
        title: `Verified ${bytes(verification.bytes)} of ${bytes(verification.ofBytes)}. You can use the run in the meantime.`,
        tone: 'text-t2',
        showInRunBar: true,
      };
    case 'damaged':
      return { text: 'damaged', title: verification.text, tone: 'text-fault', showInRunBar: true };
    case 'sound':
      return {
        text: 'verified',
        title: 'This external trace has been verified and is intact.',
        tone: 'text-t2',
        showInRunBar: false,
      };
  }
}
