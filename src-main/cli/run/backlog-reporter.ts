/** Shows how far the trace of a finished run has caught up with its spools. */
import { formatWholePercent } from '../../text/amounts.ts';
import { clearStatus, showStatus } from '../output.ts';

const BAR_WIDTH = 20;

/** Returns a listener for the size of the backlog, whose last value must be 0. */
export function createBacklogReporter(): (backlogBytes: number) => void {
  let totalBytes = 0;
  return (backlogBytes) => {
    if (backlogBytes === 0) return clearStatus();
    totalBytes = Math.max(totalBytes, backlogBytes);
    const share = 1 - backlogBytes / totalBytes;
    const bar = '#'.repeat(Math.round(share * BAR_WIDTH)).padEnd(BAR_WIDTH);
    showStatus(`Writing the trace [${bar}] ${formatWholePercent(share)}`);
  };
}
