/** Describes what the statistics of an experiment do not show. The terminal, the window and figures share these texts. */
import { formatPercent } from '../../text/amounts.ts';
import { formatList, pluralizePlain } from '../../text/words.ts';
import type { ChangedFile, GridPointResults, ResultChanges, TrialChecks } from './results.ts';
import { describeGridPoint } from './grid-point-names.ts';

type CountedTrials = TrialChecks & Pick<GridPointResults, 'trials' | 'failed'>;

/** Says how many trials were checked for safety violations, and how many had one. */
export function describeSafety(points: readonly CountedTrials[]): string {
  const sum = (field: Exclude<keyof CountedTrials, 'unmet'>): number =>
    points.reduce((total, point) => total + point[field], 0);
  const [checked, violated] = [sum('checked'), sum('violated')];
  if (checked === 0) return 'The trials were not checked for safety.';
  const trials = pluralizePlain(checked, 'checked trial');
  const verdict =
    violated > 0 ? `Safety was violated in ${violated} of ${trials}.` : `No safety violation in ${trials}.`;
  const others = sum('trials') + sum('failed') - checked;
  return others === 0 ? verdict : `${verdict} Not checked: ${pluralizePlain(others, 'trial')}.`;
}

/** Says how often a run was repeated because the machine slept. Undefined if none was. */
export function describeRepeatsAfterSleep(repeats = 0): string | undefined {
  if (repeats === 0) return undefined;
  return `The machine slept during ${pluralizePlain(repeats, 'attempt')}, which the lab discarded and repeated.`;
}

/** Returns one line for each expectation that trials of a grid point did not meet. */
export function describeUnmetExpectations({ unmet, trials, failed }: CountedTrials): string[] {
  const all = pluralizePlain(trials + failed, 'trial');
  return unmet.map(
    (one) => `${one.trials} of ${all} did not meet "${one.text}" (trial ${one.firstTrial}: ${one.measured})`,
  );
}

/** Formats a share of unanswered writes, and never rounds it to zero. */
export function formatUnansweredShare(share: number | null | undefined): string {
  if (share === null || share === undefined) return 'unknown';
  return share > 0 && share < 0.001 ? '<0.1%' : formatPercent(share);
}

/** Says how many writes a latency leaves out. Undefined for other measures, and if every write was answered. */
export function describeUnansweredWrites<Point extends Pick<GridPointResults, 'figures'>>(
  points: readonly Point[],
  measure: string,
  formatName: (point: Point) => string,
): string | undefined {
  const shareOf = ({ figures }: Point) => figures[measure]?.unansweredShare;
  const [worst, ...others] = points
    .filter((point) => shareOf(point) !== undefined && shareOf(point) !== 0)
    .sort((one, other) => (shareOf(other) ?? 0) - (shareOf(one) ?? 0));
  if (worst === undefined) return undefined;
  if (shareOf(worst) === null) return 'The latency leaves out an unknown share of unanswered writes.';
  const share = `${others.length > 0 ? 'up to ' : ''}${formatUnansweredShare(shareOf(worst))}`;
  const where = points.length > 1 ? ` (at ${formatName(worst)})` : '';
  return `The latency leaves out ${share} of the writes${where}, which got no answer.`;
}

/** Says that these files have changed, as a clause. */
export function formatChangedFiles(files: readonly ChangedFile[]): string {
  const parts = [...new Set(files.map(({ kind }) => kind))].map((kind) => {
    const names = files.filter((file) => file.kind === kind).map(({ name }) => name);
    return `the ${kind}${names.length > 1 ? 's' : ''} ${formatList(names)}`;
  });
  return `${formatList(parts)} ${files.length > 1 ? 'have' : 'has'} changed`;
}

/** Returns the note for results whose built-in files have changed. Undefined if none has. */
export function describeChangedFiles({ changed }: ResultChanges): string | undefined {
  return (
    changed && `These results show earlier settings: ${formatChangedFiles(changed)} since the trials ran.`
  );
}

/**
 * Returns the warning for results that a correction affects. Undefined if none does.
 *
 * @param shown The only measure to warn about. By default, all are named.
 */
export function describeCorrections({ corrections }: ResultChanges, shown?: string): string | undefined {
  const measures = corrections?.measures.filter((id) => id === (shown ?? id)) ?? [];
  const sentences = [
    measures.length > 0 &&
      `The definition of ${formatList(measures)} has been corrected since the trials ran: the stored values can leave out an outage.`,
    corrections?.ranWithoutBug && 'An earlier version ran these trials without their planted bug.',
  ].filter(Boolean);
  return sentences.length === 0 ? undefined : `${sentences.join(' ')} Start a new run for correct values.`;
}

const NOTABLE_SPLIT_RATE_GAP = 0.2;

/** States the `splitVoteRate` of a pair of configurations if it differs much, because it can explain their times. */
export function describeSplitRates(
  points: readonly Pick<GridPointResults, 'labels' | 'rates'>[],
): string | undefined {
  const shares = points.map(({ rates }) => rates['splitVoteRate'] ?? Number.NaN);
  const isNotable = points.length === 2 && Math.max(...shares) - Math.min(...shares) > NOTABLE_SPLIT_RATE_GAP;
  const parts = points.map(
    (point, at) =>
      `${formatPercent(shares[at] ?? 0)}${at === 0 ? ' of the trials' : ''} with ${describeGridPoint(point)}`,
  );
  return isNotable
    ? `A term had two or more candidates and no winner in ${parts.join(' and in ')}.`
    : undefined;
}
