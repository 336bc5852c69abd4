/** Sums up the results of an experiment in a few sentences. */
import { describeUnansweredWrites, formatPValue } from '../../../src-main/api/index.ts';
import type { GridPointResults } from '../../../src-main/api/index.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { describeGridPoint, formatMeasureAmount, formatMedianDifference } from './grid-points.ts';

const SIGNIFICANCE_LEVEL = 0.05;

/**
 * Returns the summary text. Two configurations are compared as soon as all of their trials have finished.
 * Otherwise the text gives the lowest and the highest median.
 */
export function describeExperimentConclusion(
  points: readonly GridPointResults[],
  measure: string,
  unit: string,
): string {
  const medians = describeComparison(points, measure, unit) ?? describeMedians(points, measure, unit);
  return [medians, describeUnansweredWrites(points, measure, describeGridPoint)].filter(Boolean).join(' ');
}

function describeMedians(points: readonly GridPointResults[], measure: string, unit: string): string {
  // An experiment file can leave the median out of its quantiles.
  const statistic = points.some(({ figures }) => figures[measure]?.quantiles['p50'] !== undefined)
    ? 'median'
    : 'mean';
  const known = points
    .flatMap((point) => {
      const found = point.figures[measure];
      const value = (statistic === 'median' ? found?.quantiles['p50'] : found?.mean) ?? null;
      return value === null ? [] : [{ point, value }];
    })
    .sort((one, other) => one.value - other.value);
  const [lowest, highest] = [known[0], known.at(-1)];
  if (lowest === undefined || highest === undefined)
    return `The ${statistic} is unknown: too few trials gave a value.`;
  const describe = ({ point, value }: typeof lowest): string =>
    `${formatMeasureAmount(value, unit)}${points.length > 1 ? ` with ${describeGridPoint(point)}` : ''}`;
  const unknown = points.length - known.length;
  const medians =
    lowest === highest
      ? `The ${statistic} is ${describe(lowest)}.`
      : `The ${statistic} ranges from ${describe(lowest)} to ${describe(highest)}.`;
  return unknown === 0
    ? medians
    : `${medians} It is unknown for ${pluralize(unknown, 'other configuration')}.`;
}

function describeComparison(
  points: readonly GridPointResults[],
  measure: string,
  unit: string,
): string | null {
  const [one, other, ...more] = points;
  if (one === undefined || other === undefined || more.length > 0) return null;
  const [reference, compared] = other.figures[measure]?.comparison ? [one, other] : [other, one];
  const comparison = compared.figures[measure]?.comparison ?? null;
  if (comparison === null) return null;
  const { median, referenceMedian, larger, largerP } = comparison;
  const amount = (value: number): string => formatMeasureAmount(value, unit);
  const size =
    median === null || referenceMedian === null
      ? 'Too many trials timed out to compare the medians.'
      : `The median is ${amount(referenceMedian)} with ${describeGridPoint(reference)} and ${amount(median)} with ${describeGridPoint(compared)}, a difference of ${formatMedianDifference(comparison, unit)}.`;
  const trials =
    reference.trials === compared.trials
      ? `${pluralize(compared.trials, 'trial')} each`
      : `${formatCount(reference.trials)} and ${pluralize(compared.trials, 'trial')}`;
  const chance = formatPValue(largerP);
  const p = chance.startsWith('<') ? `p ${chance}` : `p = ${chance}`;
  const [high, low] = larger >= 0.5 ? [compared, reference] : [reference, compared];
  const significance =
    largerP < SIGNIFICANCE_LEVEL
      ? `In ${trials}, ${unit === 'ms' ? 'times tend to be longer' : 'values tend to be higher'} with ${describeGridPoint(high)} (${p}).`
      : `In ${trials}, the difference is not statistically significant (${p}).`;
  return [size, significance, describeSplitRates([high, low])].filter(Boolean).join(' ');
}

/** The summary mentions `splitVoteRate` if it differs by more than this between two configurations. */
const SPLITS_MORE = 0.05;

/** Describes each configuration's `splitVoteRate`, if that may explain why the first one is slower. */
function describeSplitRates(points: readonly GridPointResults[]): string {
  const shares = points.map(({ rates }) => rates['splitVoteRate']);
  const [slow, quick] = shares;
  if (slow === undefined || quick === undefined || slow <= quick + SPLITS_MORE) return '';
  const parts = points.map(
    (point, at) =>
      `${Number(((shares[at] ?? 0) * 100).toFixed(1))}%${at === 0 ? ' of the trials' : ''} with ${describeGridPoint(point)}`,
  );
  return `A term had two or more candidates and no winner in ${parts.join(' and in ')}.`;
}
