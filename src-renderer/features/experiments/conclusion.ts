/** Two points beside each other in a sentence: which one takes longer, and whether that is more than chance. Pure. */
import type { PointOutcome } from '../../../src-main/api/index.ts';
import { pointTitle, readAmount, readChance } from './points.ts';

/** Rarer than this, a difference is hardly chance. */
const CHANCE_MAX = 0.05;

/** Null unless there are two of which one was compared with the other. */
export function conclusionOf(points: readonly PointOutcome[], measure: string, unit: string): string | null {
  const [one, other, ...more] = points;
  if (one === undefined || other === undefined || more.length > 0) return null;
  const comparison = other.figures[measure]?.comparison ?? null;
  if (comparison === null) return null;
  const { larger, largerP } = comparison;
  // Told from the side of the point that more trials say is the slower one.
  const [slow, quick, share] = larger >= 0.5 ? [other, one, larger] : [one, other, 1 - larger];
  const chance = readChance(largerP);
  const p = chance.startsWith('<') ? `p ${chance}` : `p = ${chance}`;
  const longer = unit === '' ? 'A trial has more' : 'A trial takes longer';
  const verdict = unit === 'ms' ? `It is quicker with ${pointTitle(quick)}. ` : '';
  const said =
    largerP < CHANCE_MAX
      ? `${verdict}${longer} with ${pointTitle(slow)} than with ${pointTitle(quick)} in ${(share * 100).toFixed(0)} of 100 cases; that is hardly chance (${p}).`
      : `These trials do not show a difference between ${pointTitle(one)} and ${pointTitle(other)} (${p}).`;
  const named = [slow, quick];
  return [said, mediansOf(named, measure, unit), splitsOf(named)].filter(Boolean).join(' ');
}

function mediansOf(points: readonly PointOutcome[], measure: string, unit: string): string {
  const medians = points.map(({ figures }) => figures[measure]?.quantiles['p50'] ?? null);
  if (medians.some((median) => median === null)) return '';
  const told = points.map(
    (point, at) => `${`${readAmount(medians[at] ?? 0)} ${unit}`.trim()} with ${pointTitle(point)}`,
  );
  return `Medians: ${told.join(', ')}.`;
}

/** More of them than that are why it takes longer. */
const SPLITS_MORE = 0.05;

/** Votes that nobody won are why close timeouts take long. */
function splitsOf(points: readonly PointOutcome[]): string {
  const shares = points.map(({ rates }) => rates['splitVoteRate']);
  const [slow, quick] = shares;
  if (slow === undefined || quick === undefined) return '';
  const [first, ...others] = points.map(
    (point, at) =>
      `${Number(((shares[at] ?? 0) * 100).toFixed(1))} % of the trials with ${pointTitle(point)}`,
  );
  const why =
    slow > quick + SPLITS_MORE
      ? ' Nodes that time out together share the votes, and it takes another term.'
      : '';
  return `Votes were split in ${[first, ...others.map((one) => one.replace(' of the trials', ''))].join(', in ')}.${why}`;
}
