/** Describes what the statistics of an experiment do not show. The terminal, the window and figures share these texts. */
import { formatPercent } from '../../text/amounts.ts';
import type { GridPointResults } from './results.ts';

/** Formats a share of unanswered writes, and never rounds it to zero. */
export function formatUnansweredShare(share: number | null | undefined): string {
  if (share === null || share === undefined) return 'unknown';
  return share > 0 && share < 0.001 ? '<0.1%' : formatPercent(share);
}

/** Says how many writes a latency leaves out. Undefined for other measures, and if every write was answered. */
export function describeUnansweredWrites(
  points: readonly GridPointResults[],
  measure: string,
  formatName: (point: GridPointResults) => string,
): string | undefined {
  const shareOf = ({ figures }: GridPointResults) => figures[measure]?.unansweredShare;
  const [worst, ...others] = points
    .filter((point) => shareOf(point) !== undefined && shareOf(point) !== 0)
    .sort((one, other) => (shareOf(other) ?? 0) - (shareOf(one) ?? 0));
  if (worst === undefined) return undefined;
  if (shareOf(worst) === null) return 'The latency leaves out an unknown share of unanswered writes.';
  const share = `${others.length > 0 ? 'up to ' : ''}${formatUnansweredShare(shareOf(worst))}`;
  const where = points.length > 1 ? ` (at ${formatName(worst)})` : '';
  return `The latency leaves out ${share} of the writes${where}, which got no answer.`;
}
