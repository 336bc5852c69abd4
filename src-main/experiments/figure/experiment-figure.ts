/** Selects the data and the default labels of an experiment's figure. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import { describeSafety, describeUnanswered } from '../model/caveats.ts';
import { describeChangedFiles, describeCorrections } from '../model/result-changes.ts';
import type { ExperimentFigureKind } from '../model/figure-choice.ts';
import type { GridPointResults } from '../model/results.ts';
import { cdfFromValues, computeConfidenceBandEdge, downsampleCurve } from '../statistics/cdf.ts';
import type { CdfCurve } from '../statistics/cdf.ts';
import { chooseValueScale } from './axis.ts';
import { withUnit } from './figure.ts';
import type { Figure, FigurePoint } from './figure.ts';
import {
  addCaveats,
  labelParameters,
  type FigurePlot,
  type FigureSource,
  type Sample,
} from './figure-source.ts';
import { chooseXParameter } from './grid-parameters.ts';
import { plotStatistic } from './plot-statistic.ts';
import { describeGridPoint, formatGridPointTitle } from '../model/grid-point-names.ts';
import { pluralize } from '../../text/words.ts';

/** With more curves than this, the confidence bands would overlap too much. */
export const CONFIDENCE_BANDS_MAX = 3;

type Labelled = Pick<GridPointResults, 'labels'>;

const BOX_SHARES = [0, 0.25, 0.5, 0.75, 1];

export function buildFigure(kind: ExperimentFigureKind, source: FigureSource): Figure {
  const { results, points, trials, measure, choice } = source;
  const samples = points.map((point): Sample => {
    const own = trials.find((one) => one.point === point.point);
    const open = new Set(own?.open);
    const values = own?.values[measure]?.flatMap((value, at) => (open.has(at) ? Infinity : (value ?? [])));
    const [cutOff] = sortAscending([...open].flatMap((at) => own?.values[measure]?.[at] ?? []));
    const reached = sortAscending((own?.values[measure] ?? []).filter((value) => value !== null));
    const lowerBounds = own?.trials.length === own?.total ? reached : new Float64Array();
    return {
      point,
      values: sortAscending(values ?? []),
      lowerBounds,
      missing: (own?.trials.length ?? 0) - reached.length,
      cutOff,
      reached: reached.at(-1) ?? 0,
    };
  });
  const summary = results.measures.find(({ id }) => id === measure);
  const { title = measure, unit = '', latency } = summary ?? {};
  const quantity = withUnit(title, unit);
  const limits = (results.limits[measure] ?? []).map(({ text }) => text);
  const facts = [
    describeSamples(samples, results, latency ? 'Lower bounds' : 'Timed out'),
    describeUnanswered(points, summary, formatGridPointTitle),
    points.some(({ violated }) => violated > 0) && describeSafety(points),
    describeChangedFiles(results),
    describeCorrections(results, measure),
  ];
  const parameter = kind === 'parameter' ? chooseXParameter(points, choice) : undefined;
  const others = Object.keys(points[0]?.labels ?? {}).filter((name) => name !== parameter?.name);
  const legendTitle = labelParameters(others);
  const { marks, ...plot } = parameter
    ? plotStatistic(samples, parameter, quantity, source)
    : plotDistributions(samples, kind === 'boxes' ? kind : 'cdf', quantity, source);
  return {
    ...plot,
    ...(plot.kind === 'boxes' ? { yLabel: legendTitle } : { legendTitle }),
    title: results.title,
    isUndivided: others.length === 0,
    note: [...(results.clientNotes[measure] ?? []), ...limits, ...marks, ...facts].filter(Boolean).join(' '),
  };
}

function plotDistributions(
  samples: readonly Sample[],
  kind: 'cdf' | 'boxes',
  quantity: string,
  source: FigureSource,
): FigurePlot {
  const { results, measure, choice } = source;
  // Published curves exist only for the experiment's first measure.
  const withPublished = source.withPublished && measure === results.measures[0]?.id;
  const hasBands = samples.length <= CONFIDENCE_BANDS_MAX;
  const series = samples.map(({ point, values, cutOff, reached }) => ({
    ...(kind === 'boxes' && cutOff !== undefined && { cutOff, reached }),
    name: formatGridPointTitle(point),
    points: (kind === 'boxes' ? buildBox(values) : buildCdf(values, hasBands)).map((one) =>
      addCaveats(one, point, measure),
    ),
    published: ((withPublished && point.published?.quantiles) || [])
      .filter(({ share }) => kind !== 'boxes' || BOX_SHARES.slice(1, -1).includes(share))
      .map(({ value, share }) => ({ x: value, y: share })),
  }));
  const drawn = series.flatMap(({ points, published, reached = NaN }) => [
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
      series.some(({ published }) => published.length > 0) &&
        `Grey lines: published ${kind === 'boxes' ? 'quartiles' : 'curves'}.`,
    ],
  };
}

function buildBox(values: Float64Array): FigurePoint[] {
  return values.length === 0 ? [] : BOX_SHARES.map((y) => ({ x: quantile(values, y), y }));
}

function buildCdf(values: Float64Array, hasBand: boolean): FigurePoint[] {
  const known = [...values].filter(Number.isFinite);
  return buildCdfPoints(cdfFromValues(known, values.length - known.length), hasBand ? values.length : null);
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
  samples: readonly Sample[],
  { engine, systems }: FigureSource['results'],
  openHeading: string,
): string {
  if (samples.length === 0) return 'No trials.';
  const sizes = samples.map(({ values }) => values.length);
  const count = [...new Set([Math.min(...sizes), Math.max(...sizes)])].join(' to ');
  const trials = engine === 'simulation' ? 'simulated trials' : `trials on ${systems ?? 'real processes'}`;
  const countTrials = (some: number, point: Labelled): string =>
    [pluralize(some, 'trial'), describeGridPoint(point)].filter(Boolean).join(' with ');
  const timedOut = samples.flatMap(({ point, values }) => {
    const open = values.filter((value) => value === Infinity).length;
    return open === 0 ? [] : [countTrials(open, point)];
  });
  const empty = samples.flatMap(({ point, missing }) => (missing === 0 ? [] : [countTrials(missing, point)]));
  const list = (heading: string, items: string[]): string =>
    items.length > 0 ? ` ${heading}: ${items.join('; ')}.` : '';
  return `${count} ${trials} each.${list(openHeading, timedOut)}${list('Left out for lack of a value', empty)}`;
}
