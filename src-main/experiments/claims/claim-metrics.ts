/** Computes a claim's metrics from the trials of its experiments. */
import { appendUnit } from '../../text/amounts.ts';
import type { ClaimMetric } from '../model/claim.ts';
import { computeClopperPearsonInterval } from '../statistics/binomial.ts';
import { estimateGrowthExponent } from '../statistics/growth.ts';
import { mean } from '../statistics/quantiles.ts';
import { countValues, estimateQuantile, listHighestValues, listLowestValues } from '../statistics/sample.ts';
import type { ExperimentGridPoint } from '../trials/grid-points.ts';
import { summarizeNoise } from '../trials/noise.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readSample, summarizeUnanswered } from '../trials/values.ts';
import {
  getRequiredMetricRange,
  matchesParameterLabels,
  getMetricUnit,
  type RequiredMetricRange,
  type MetricDefinition,
} from './claim-file.ts';

/**
 * The trials of one of a claim's experiments, with one list per grid point (parameter combination), in order.
 */
export interface ExperimentTrialResults {
  readonly engine: ClaimMetric['engine'];
  readonly trials: readonly (readonly TrialResult[])[];
}

/**
 * An estimate with its 95% confidence interval. NaN means unknown. Infinity means that the statistic cannot
 * be determined because it depends on trials that timed out.
 */
interface Estimate {
  readonly value: number;
  /** A lower bound that is valid even if trials timed out. */
  readonly least: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Computes a claim's metric for each grid point (parameter combination). A metric that describes growth with
 * a parameter (`exponentOver`) has only one value, computed from all grid points.
 */
export function computeClaimMetrics(
  form: MetricDefinition,
  points: readonly ExperimentGridPoint[],
  part: ExperimentTrialResults,
): ClaimMetric[] {
  const chosen = points.flatMap((point, at) =>
    matchesParameterLabels(point.labels, form.at ?? {}) ? [{ point, trials: part.trials[at] ?? [] }] : [],
  );
  if (form.exponentOver !== undefined) {
    const { parameter, less } = form.exponentOver;
    const grown = chosen.map(({ point, trials }) => ({
      x: Number(point.labels[parameter]) - less,
      y: estimateOf(form, trials, point).value,
    }));
    const exponent = { ...UNKNOWN, value: estimateGrowthExponent(grown) };
    const all = chosen.flatMap(({ trials }) => trials);
    return [figureOf(form, part, exponent, all, { labels: {}, values: {} })];
  }
  return chosen.flatMap(({ point, trials }) => {
    const own = estimateOf(form, trials, point);
    if (form.timesThat === undefined) return [figureOf(form, part, own, trials, point)];
    const wanted = { ...point.labels, ...form.timesThat };
    const at = points.findIndex(({ labels }) => matchesParameterLabels(labels, wanted));
    const other = points[at];
    // Skip the baseline grid point, which would be compared with itself.
    if (other === undefined || other === point) return [];
    const times = ratioOf(own, estimateOf(form, part.trials[at] ?? [], other));
    return [figureOf(form, part, times, trials, point)];
  });
}

function figureOf(
  form: MetricDefinition,
  { engine }: ExperimentTrialResults,
  taken: Estimate,
  trials: readonly TrialResult[],
  { labels, values }: Pick<ExperimentGridPoint, 'labels' | 'values'>,
): ClaimMetric {
  const demand = getRequiredMetricRange(form, values);
  const demanded = typeof demand === 'object' ? demand : null;
  const noise = summarizeNoise(trials);
  return {
    text: form.text,
    at: Object.entries(labels)
      .map(([name, label]) => `${name} ${label}`)
      .join(', '),
    value: known(taken.value),
    unit: getMetricUnit(form),
    from: known(taken.low),
    to: known(taken.high),
    trials: countValues(readSample(trials, form.measure)),
    ...summarizeUnanswered(trials, form.measure),
    engine,
    wanted: demanded === null ? null : describeBounds(demanded, getMetricUnit(form)),
    met: demanded === null ? null : isMet(taken, demanded),
    noise,
    warning: noise?.warning ?? null,
  };
}

/**
 * True if the estimate is within the required bounds. Null if nothing was measured, or if trials timed out
 * too early to decide.
 */
function isMet({ value, least }: Estimate, { atLeast, atMost }: RequiredMetricRange): boolean | null {
  if (Number.isNaN(value)) return null;
  if (value !== Infinity) return value >= atLeast && value <= atMost;
  if (least > atMost) return false;
  return atMost === Infinity ? true : null;
}

const UNKNOWN: Estimate = { value: Number.NaN, least: Number.NaN, low: Number.NaN, high: Number.NaN };
const SHARES = { median: 0.5, p10: 0.1, p90: 0.9, max: 1, min: 0 } as const;

function estimateOf(
  { measure, take, shareWithin }: MetricDefinition,
  trials: readonly TrialResult[],
  point: Pick<ExperimentGridPoint, 'values'>,
): Estimate {
  const sample = readSample(trials, measure);
  const values = listHighestValues(sample);
  const bounds = getRequiredMetricRange({ is: shareWithin }, point.values);
  if (typeof bounds === 'object' && bounds !== null) {
    // A trial that timed out never counts as within the bounds.
    const isWithin = (value: number): boolean =>
      value >= bounds.atLeast && value <= bounds.atMost && value !== Infinity;
    const within = values.filter(isWithin).length;
    const share = (100 * within) / values.length;
    const { low, high } = computeClopperPearsonInterval(within, values.length);
    return { value: share, least: share, low: 100 * low, high: 100 * high };
  }
  if (take === 'mean') return { ...UNKNOWN, value: mean(values), least: mean(listLowestValues(sample)) };
  const { value, atLeast, low, high } = estimateQuantile(sample, SHARES[take]);
  return { ...UNKNOWN, value, least: atLeast, ...(take !== 'min' && take !== 'max' && { low, high }) };
}

/**
 * Divides one estimate by another. The confidence interval of the ratio is the widest that the two input
 * intervals allow. The result is unknown if the divisor is unknown or zero.
 */
function ratioOf(one: Estimate, other: Estimate): Estimate {
  if (!Number.isFinite(other.value) || other.value === 0) return UNKNOWN;
  return {
    value: one.value / other.value,
    least: one.least / other.value,
    low: one.low / other.high,
    // No measure is negative, so an open lower end of the divisor stands for 0.
    high: one.high / Math.max(0, other.low),
  };
}

function known(value: number): number | null {
  return Number.isFinite(value) ? value : null;
}

function describeBounds({ atLeast, atMost }: { atLeast: number; atMost: number }, unit: string): string {
  if (atLeast === atMost) return appendUnit(atLeast, unit);
  if (atLeast === -Infinity) return `at most ${appendUnit(atMost, unit)}`;
  if (atMost === Infinity) return `at least ${appendUnit(atLeast, unit)}`;
  return `${atLeast} to ${appendUnit(atMost, unit)}`;
}
