/** Selects the data and the default labels of an experiment's figure. */
import { describeMeasuredTimes, describeSafety, describeUnanswered } from '../model/caveats.ts';
import { describeExperimentRules, formatPointRules } from '../model/changed-rules.ts';
import { describeChangedFiles, describeCorrections } from '../model/result-changes.ts';
import type { ExperimentFigureKind } from '../model/figure-choice.ts';
import { labelLowerBounds } from '../model/lower-bounds.ts';
import type { GridPointResults } from '../model/results.ts';
import { computeConfidenceBandEdge, downsampleCurve } from '../statistics/cdf.ts';
import type { CdfCurve } from '../statistics/cdf.ts';
import {
  countObservedTo,
  countValues,
  estimateQuantile,
  findObservedLimit,
  type Sample,
} from '../statistics/sample.ts';
import { chooseValueScale } from './axis.ts';
import { withUnit } from './figure.ts';
import type { Figure, FigurePoint, FigureSeries } from './figure.ts';
import { addCaveats, type FigurePlot, type FigureSource, type PointSample } from './figure-source.ts';
import { chooseXParameter } from './grid-parameters.ts';
import { plotStatistic } from './plot-statistic.ts';
import { formatPointValues, labelParameters } from './point-titles.ts';
import { estimateObservedCdf, readTrialSample } from './trial-sample.ts';
import { describeCondition, formatGridPointTitle, renameLabels } from '../model/grid-point-names.ts';
import { capitalize, pluralize } from '../../text/words.ts';

/** With more curves than this, the confidence bands would overlap too much. */
export const CONFIDENCE_BANDS_MAX = 3;

type Labelled = Pick<GridPointResults, 'labels'>;

const BOX_SHARES = [0, 0.25, 0.5, 0.75, 1];

export function buildFigure(kind: ExperimentFigureKind, source: FigureSource): Figure {
  const { results, points, trials, measure, choice, isOnScreen } = source;
  const summary = results.measures.find(({ id }) => id === measure);
  const samples = points.map((point): PointSample => {
    const own = trials.find((one) => one.point === point.point);
    const sample = readTrialSample(own, summary);
    const loaded = own?.trials.length ?? 0;
    return { point, sample, missing: loaded - countValues(sample) };
  });
  const { title = measure, unit = '' } = summary ?? {};
  const quantity = withUnit(title, unit);
  const limits = (results.limits[measure] ?? []).map(({ text }) => text);
  const caveats = isOnScreen
    ? []
    : [...describeExperimentRules(points, results.names), ...(results.clientNotes[measure] ?? []), ...limits];
  const facts = [
    describeSamples(samples, results, capitalize(labelLowerBounds(measure))),
    describeUnanswered(points, summary, formatPointValues),
    describeMeasuredTimes(points),
    points.some(({ violated }) => violated > 0) && describeSafety(points),
    describeChangedFiles(results),
    describeCorrections(results, measure),
  ];
  const parameter = kind === 'parameter' ? chooseXParameter(points, choice) : undefined;
  const others = Object.keys(points[0]?.labels ?? {}).filter((name) => name !== parameter?.name);
  const legendTitle = labelParameters(others, results.names);
  const { marks, ...plot } = parameter
    ? plotStatistic(samples, parameter, quantity, source)
    : plotDistributions(samples, kind === 'boxes' ? kind : 'cdf', quantity, source);
  return {
    ...plot,
    ...(plot.kind === 'boxes' ? { yLabel: legendTitle } : { legendTitle }),
    title: results.title,
    isUndivided: others.length === 0,
    csvNames: listCsvNames(points, parameter?.name),
    note: [...caveats, ...marks, ...facts].filter(Boolean).join(' '),
  };
}

/** Other tools parse the CSV, so it names the series and categories with the values as the file writes them. */
function listCsvNames(points: readonly Labelled[], x: string | undefined): Map<string, string> {
  return new Map(
    points.flatMap(({ labels: { [x ?? '']: value, ...labels } }): [string, string][] => {
      const series: [string, string] = [formatPointValues({ labels }), formatGridPointTitle({ labels })];
      if (x === undefined || value === undefined) return [series];
      return [series, [formatPointValues({ labels: { [x]: value } }), String(value)]];
    }),
  );
}

function plotDistributions(
  samples: readonly PointSample[],
  kind: 'cdf' | 'boxes',
  quantity: string,
  source: FigureSource,
): FigurePlot {
  const { results, measure, choice } = source;
  // Published curves exist only for the experiment's first measure.
  const withPublished = source.withPublished && measure === results.measures[0]?.id;
  const hasBands = samples.length <= CONFIDENCE_BANDS_MAX;
  const series = samples.map(({ point, sample }) => ({
    ...(kind === 'boxes' ? findBoxEnds(sample) : findCurveEnd(sample)),
    name: formatPointValues(point),
    ...(point.changedRules && { changedRules: formatPointRules(point) }),
    points: (kind === 'boxes' ? buildBox(sample) : buildCdf(sample, hasBands)).map((one) =>
      addCaveats(one, point, measure),
    ),
    published: ((withPublished && point.published?.quantiles) || [])
      .filter(({ share }) => kind !== 'boxes' || BOX_SHARES.slice(1, -1).includes(share))
      .map(({ value, share }) => ({ x: value, y: share })),
  }));
  const drawn = series.flatMap(({ points, published, cutOff = NaN, reached = cutOff }) => [
    reached,
    ...[...points, ...published].map(({ x }) => x),
  ]);
  const isLogRefused = choice.measureScale === 'log' && drawn.some((value) => value <= 0);
  return {
    kind,
    xLabel: quantity,
    yLabel: 'Cumulative fraction of trials',
    series,
    scales: { x: isLogRefused ? 'linear' : (choice.measureScale ?? chooseValueScale(drawn)) },
    marks: [
      kind === 'boxes'
        ? 'Boxes: quartiles and median. Whiskers: minimum and maximum.'
        : hasBands && 'Bands: 95% confidence.',
      kind === 'cdf' &&
        series.some(({ cutOff }) => cutOff !== undefined) &&
        'An arrow marks a lower bound of the remaining trials.',
      series.some(({ published }) => published.length > 0) &&
        `Grey lines: published ${kind === 'boxes' ? 'quartiles' : 'curves'}.`,
    ],
  };
}

function buildBox(sample: Sample): FigurePoint[] {
  if (countValues(sample) === 0) return [];
  const find = (share: number): number =>
    share === 0 ? (sample.exact[0] ?? Infinity) : estimateQuantile(sample, share).value;
  return BOX_SHARES.map((y) => {
    const x = find(y);
    return { x, y, ...(x === Infinity && { atLeast: estimateQuantile(sample, y).atLeast }) };
  });
}

function findBoxEnds(sample: Sample): Pick<FigureSeries, 'cutOff' | 'reached'> {
  if (sample.bounds.length === 0) return {};
  const reached = estimateQuantile(sample, 1).atLeast;
  return { cutOff: Math.min(findObservedLimit(sample), reached), reached };
}

function findCurveEnd(sample: Sample): Pick<FigureSeries, 'cutOff' | 'reached'> {
  const cutOff = findObservedLimit(sample);
  return cutOff === Infinity ? {} : { cutOff };
}

function buildCdf(sample: Sample, hasBand: boolean): FigurePoint[] {
  const size = hasBand ? countObservedTo(sample, findObservedLimit(sample)) : null;
  return buildCdfPoints(estimateObservedCdf(sample), size);
}

/** Converts a CDF to the points of a figure. With a sample size, the points have confidence bounds. */
export function buildCdfPoints(whole: CdfCurve, sampleSize: number | null): FigurePoint[] {
  const curve = downsampleCurve(whole);
  if (sampleSize === null) return curve.map(({ value, share }) => ({ x: value, y: share }));
  const lows = computeConfidenceBandEdge(curve, sampleSize, -1);
  const highs = computeConfidenceBandEdge(curve, sampleSize, 1);
  return curve.map(({ value, share }, at) => ({
    x: value,
    y: share,
    low: lows[at]?.share ?? 0,
    high: highs[at]?.share ?? 1,
  }));
}

function describeSamples(
  samples: readonly PointSample[],
  { engine, systems, names }: FigureSource['results'],
  openHeading: string,
): string {
  if (samples.length === 0) return 'No trials.';
  const sizes = samples.map(({ sample }) => countValues(sample));
  const count = [...new Set([Math.min(...sizes), Math.max(...sizes)])].join(' to ');
  const trials = engine === 'simulation' ? 'simulated trials' : `trials on ${systems ?? 'real processes'}`;
  const countTrials = (some: number, { labels }: Labelled): string =>
    [pluralize(some, 'trial'), describeCondition({ labels: renameLabels(labels, names) })]
      .filter(Boolean)
      .join(' ');
  const timedOut = samples.flatMap(({ point, sample: { bounds } }) =>
    bounds.length === 0 ? [] : [countTrials(bounds.length, point)],
  );
  const empty = samples.flatMap(({ point, missing }) => (missing === 0 ? [] : [countTrials(missing, point)]));
  const list = (heading: string, items: string[]): string =>
    items.length > 0 ? ` ${heading}: ${items.join('; ')}.` : '';
  return `${count} ${trials} each.${list(openHeading, timedOut)}${list('Left out for lack of a value', empty)}`;
}
