/** Summarizes an experiment's results, with one row of statistics per grid point (parameter combination). */
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { PREDICTED_SPLIT_VOTE_RATE_INFO, TRIALS_MAX } from '../model/results.ts';
import type {
  ConfidenceInterval,
  MeasureStatistics,
  TrialChecks,
  GridPointResults,
} from '../model/results.ts';
import { TRIAL_EVENTS } from '../model/trial-events.ts';
import { mean } from '../statistics/quantiles.ts';
import {
  countAbove,
  countValues,
  estimateQuantile,
  listHighestValues,
  listLowestValues,
  type Sample,
} from '../statistics/sample.ts';
import { computeDistanceToQuantiles } from '../statistics/sample-tests.ts';
import { BaselineGridPointTrials } from './comparison.ts';
import { predictSplitVoteRate } from './expected-splits.ts';
import type { Experiment, ExperimentOutline } from './experiment.ts';
import type { GridPointOutline } from './grid-points.ts';
import {
  summarizeLatencyParts,
  summarizeMeasuredTime,
  summarizeOverload,
} from '../measures/summarize-load.ts';
import { summarizeNoise, type NoiseSummary } from './noise.ts';
import type { ResultsFile } from './results-file.ts';
import { describeUnmet } from './rule-checks.ts';
import { readScenarioRules } from './scenario-texts.ts';
import { isMedianConfidenceIntervalNarrow } from './stop-rule.ts';
import type { TrialResult } from './trial.ts';
import { readSample, summarizeUnanswered } from './values.ts';

export interface GridPointSummary extends Omit<GridPointResults, 'point' | 'system' | 'published'> {
  /** How busy the machine was. */
  readonly noise: NoiseSummary | null;
  /** The paths of the traces that were kept. */
  readonly traces: readonly string[];
}

type SummarisedExperiment = Pick<Experiment, 'measures' | 'quantiles' | 'trials' | 'closedForm'>;

/** Returns a function that reads the trials of a grid point up to its number in `counted`, or all if that is null. */
export function createTrialReader(
  results: Pick<ResultsFile, 'read'>,
  counted: readonly (number | null)[],
): (point: number) => TrialResult[] {
  return (point) => results.read(point, counted[point] ?? TRIALS_MAX);
}

/**
 * Summarizes the completed trials of each grid point (parameter combination). If the results file stores a
 * trial count for a grid point, trials beyond that count are ignored.
 *
 * @param reference The index of the grid point that the others are compared with.
 */
export function summarizeExperiment(
  experiment: ExperimentOutline,
  results: Pick<ResultsFile, 'counted' | 'read'>,
  reference = experiment.chosen[0] ?? 0,
): GridPointSummary[] {
  const read = createTrialReader(results, results.counted);
  const against = new BaselineGridPointTrials(read(reference), experiment.measures);
  return experiment.points.flatMap((point, at) =>
    experiment.chosen.includes(at)
      ? [summarizeGridPoint(experiment, point, read(at), at === reference ? null : against)]
      : [],
  );
}

/**
 * Summarizes the trials of one grid point.
 *
 * @param against The reference to compare with, or null for no comparison.
 */
export function summarizeGridPoint(
  { measures, quantiles, trials: rule, closedForm }: SummarisedExperiment,
  { labels, values: parameters, published, text }: GridPointOutline,
  trials: readonly TrialResult[],
  against: BaselineGridPointTrials | null,
): GridPointSummary {
  const first = measures[0] ?? '';
  const primary = readSample(trials, first);
  const without = trials.filter(({ readings }) => (readings[first] ?? null) === null);
  const [unmet] = without[0]?.unmet.filter(({ rule }) => rule === undefined).map(describeUnmet) ?? [];
  const figures = measures.map((id) => {
    const comparison = against?.compare(trials, id) ?? null;
    const sample = readSample(trials, id);
    const statistics = {
      ...computeStatistics(sample, quantiles),
      ...(TRIAL_EVENTS.has(id) && { affected: countAbove(sample, 0) }),
    };
    return [
      id,
      { ...statistics, ...summarizeUnanswered(trials, id), ...summarizeLatencyParts(trials, id), comparison },
    ] as const;
  });
  const rates = measures.flatMap((id) => {
    const name = MEASURES_BY_ID.get(id)?.rate;
    const counts = readSample(trials, id);
    return name === undefined ? [] : [[name, countAbove(counts, 0) / countValues(counts)]];
  });
  const rules = readScenarioRules(text);
  // The closed form assumes the standard rules.
  const expected = closedForm && !rules.changedRules && predictSplitVoteRate(closedForm, parameters);
  if (typeof expected === 'number') rates.push([PREDICTED_SPLIT_VOTE_RATE_INFO.rate, expected]);
  const isLoose =
    typeof rule === 'object' &&
    trials.length >= rule.atMost &&
    !isMedianConfidenceIntervalNarrow(trials, first, rule.medianWithin);
  return {
    labels,
    ...rules,
    trials: countValues(primary),
    censored: primary.bounds.length,
    censoredAt: primary.bounds[0] ?? null,
    failed: without.length,
    failure: without.find(({ failure }) => failure !== null)?.failure ?? unmet ?? null,
    ...countChecks(trials),
    ...summarizeOverload(trials),
    ...summarizeMeasuredTime(trials),
    figures: Object.fromEntries(figures),
    rates: Object.fromEntries(rates) as Record<string, number>,
    medianNotWithin: isLoose ? rule.medianWithin : null,
    ksDistance: published === undefined ? null : computeDistanceToQuantiles(primary, published.quantiles),
    noise: summarizeNoise(trials),
    traces: trials.flatMap(({ trace }) => trace ?? []),
  };
}

export function countChecks(trials: readonly TrialResult[]): TrialChecks {
  const count = (verdict: TrialResult['safety']): number =>
    trials.filter(({ safety }) => safety === verdict).length;
  const misses = new Map<string, { firstTrial: number; measured: string; numbers: Set<number> }>();
  for (const { number, unmet } of trials)
    for (const { text, measured } of unmet) {
      const miss = misses.get(text) ?? { firstTrial: number, measured, numbers: new Set() };
      miss.numbers.add(number);
      misses.set(text, miss);
    }
  return {
    checked: count('holds') + count('violated'),
    violated: count('violated'),
    unmet: [...misses].map(([text, { numbers, ...first }]) => ({ text, trials: numbers.size, ...first })),
  };
}

function computeStatistics(
  sample: Sample,
  quantiles: readonly number[],
): Omit<MeasureStatistics, 'comparison'> {
  const estimate = (percent: number): ConfidenceInterval & { value: number | null } => {
    const { value, low, high } = estimateQuantile(sample, percent / 100);
    return { value: known(value), from: known(low), to: known(high) };
  };
  const median = estimate(50);
  const estimates = quantiles.map((percent) => [`p${percent}`, estimate(percent)] as const);
  const values = listHighestValues(sample);
  return {
    trials: values.length,
    censored: sample.bounds.length,
    ...(sample.bounds.length > 0 && { atLeast: findLowerBounds(sample, quantiles) }),
    quantiles: Object.fromEntries(estimates.map(([name, { value }]) => [name, value])),
    intervals: Object.fromEntries(estimates.map(([name, { from, to }]) => [name, { from, to }])),
    max: known(values.at(-1) ?? Number.NaN),
    mean: known(mean(values)),
    median: median.value,
    medianFrom: median.from,
    medianTo: median.to,
  };
}

function findLowerBounds(sample: Sample, quantiles: readonly number[]): Record<string, number> {
  const lowest = listLowestValues(sample);
  const unknown = [50, ...quantiles].flatMap((percent) => {
    const { value, atLeast } = estimateQuantile(sample, percent / 100);
    return value === Infinity ? [[`p${percent}`, atLeast] as const] : [];
  });
  return { ...Object.fromEntries(unknown), max: lowest.at(-1) ?? 0, mean: mean(lowest) };
}

function known(value: number): number | null {
  return Number.isFinite(value) ? value : null;
}
