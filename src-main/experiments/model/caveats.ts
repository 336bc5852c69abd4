/** Describes what the statistics of an experiment do not show. The terminal, the window and figures share these texts. */
import { formatInteger, formatPercent } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import type { GridPointResults, MeasureTitleAndUnit, TrialChecks } from './results.ts';
import { describeCondition } from './grid-point-names.ts';
import { formatMeasuredTime } from '../../text/measured-time.ts';

type CountedTrials = TrialChecks & Pick<GridPointResults, 'trials' | 'failed'>;

/**
 * Says how many trials were checked for safety violations, and how many had one.
 *
 * @param ruleNames The violated rules, as a list.
 */
export function describeSafety(points: readonly CountedTrials[], ruleNames = ''): string {
  const sum = (field: Exclude<keyof CountedTrials, 'unmet'>): number =>
    points.reduce((total, point) => total + point[field], 0);
  const [checked, violated] = [sum('checked'), sum('violated')];
  if (checked === 0) return 'The trials were not checked for safety.';
  const trials = pluralize(checked, 'checked trial');
  const verdict =
    violated > 0
      ? `Safety was violated in ${formatInteger(violated)} of ${trials}${ruleNames && ` (${ruleNames})`}.`
      : `No safety violation in ${trials}.`;
  const others = sum('trials') + sum('failed') - checked;
  return others === 0 ? verdict : `${verdict} Not checked: ${pluralize(others, 'trial')}.`;
}

/** Says which time the trials measured. Undefined if no measure depends on it. */
export function describeMeasuredTimes(
  points: readonly Pick<GridPointResults, 'measured'>[],
): string | undefined {
  const times = points.flatMap(({ measured }) => measured ?? []);
  return times.length === 0 ? undefined : `Measured in a typical trial: ${formatMeasuredTime(...times)}.`;
}

/** Says how often a run was repeated because the machine slept. Undefined if none was. */
export function describeRepeatsAfterSleep(repeats = 0): string | undefined {
  if (repeats === 0) return undefined;
  return `The machine slept during ${pluralize(repeats, 'attempt')}, which the lab discarded and repeated.`;
}

/** The lab adds these expectations itself, and each stands for a violated rule. Stored results have all three. */
const OF_RULES: ReadonlySet<string> = new Set([
  'no unexpected rule is violated',
  'no unexpected findings',
  'no violated rule',
]);

/** Returns one line for each expectation that trials of a grid point did not meet, and one for all violated rules. */
export function describeUnmetExpectations({ unmet, trials, failed }: CountedTrials): string[] {
  const all = pluralize(trials + failed, 'trial');
  const [violation] = unmet.filter(({ text }) => OF_RULES.has(text)).sort((a, b) => b.trials - a.trials);
  return unmet
    .filter((one) => one === violation || !OF_RULES.has(one.text))
    .map((one) => {
      const miss = one === violation ? 'violated a rule' : `did not meet an expectation: ${one.text}`;
      return `${formatInteger(one.trials)} of ${all} ${miss} (trial ${one.firstTrial}: ${one.measured})`;
    });
}

/** Formats a share of unanswered writes, and never rounds it to zero. */
export function formatUnansweredShare(share: number | null | undefined): string {
  if (share === null || share === undefined) return 'unknown';
  return share > 0 && share < 0.001 ? '<0.1%' : formatPercent(share);
}

/** Says how many operations of a latency got no answer. Undefined for other measures, and if all were answered. */
export function describeUnanswered<Point extends Pick<GridPointResults, 'figures'>>(
  points: readonly Point[],
  measure: MeasureTitleAndUnit | undefined,
  formatName: (point: Point) => string,
): string | undefined {
  if (measure?.latency === undefined) return undefined;
  const { of: noun } = measure.latency;
  const shareOf = ({ figures }: Point) => figures[measure.id]?.unansweredShare;
  const [worst, ...others] = points
    .filter(
      (point) => point.figures[measure.id]?.trials && shareOf(point) !== undefined && shareOf(point) !== 0,
    )
    .sort((one, other) => (shareOf(other) ?? 0) - (shareOf(one) ?? 0));
  if (worst === undefined) return undefined;
  if (shareOf(worst) === null) return `The share of ${noun}s that got no answer is unknown.`;
  const share = `${others.length > 0 ? 'Up to ' : ''}${formatUnansweredShare(shareOf(worst))}`;
  const where = points.length > 1 ? ` (at ${formatName(worst)})` : '';
  return `${share} of the ${noun}s${where} got no answer.`;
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
      `${formatPercent(shares[at] ?? 0)}${at === 0 ? ' of the trials' : ''} ${describeCondition(point)}`,
  );
  return isNotable
    ? `A term had two or more candidates and no winner in ${parts.join(' and in ')}.`
    : undefined;
}
