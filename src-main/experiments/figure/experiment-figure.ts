/** Selects the data and the default labels of an experiment's figure. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import { describeSafety, describeUnanswered } from '../model/caveats.ts';
import { describeChangedFiles, describeCorrections } from '../model/result-changes.ts';
import { chooseStatistic } from '../model/figure-choice.ts';
import type { ExperimentFigureKind, FigureChoice } from '../model/figure-choice.ts';
import type { ExperimentResults, GridPointResults, GridPointTrials } from '../model/results.ts';
import { cdfFromValues, computeConfidenceBandEdge, downsampleCurve } from '../statistics/cdf.ts';
import type { CdfCurve } from '../statistics/cdf.ts';
import { chooseParameterScale, chooseStatisticScale, chooseValueScale } from './axis.ts';
import { withUnit } from './figure.ts';
import type { Figure, FigurePoint, FigureSeries } from './figure.ts';
import { chooseXParameter, type GridParameter } from './grid-parameters.ts';
import { describeStatisticMarks, readStatistic, type MeasureSample } from './statistic-point.ts';
import { describeGridPoint, formatGridPointTitle } from '../model/grid-point-names.ts';
import { pluralize } from '../../text/words.ts';

/** With more curves than this, the confidence bands would overlap too much. */
export const CONFIDENCE_BANDS_MAX = 3;

type Labelled = Pick<GridPointResults, 'labels'>;

/** Returns the name of the series that a grid point belongs to, if the parameter `x` is on the x axis. */
export function formatSeriesName({ labels }: Labelled, x: string): string {
  const { [x]: _, ...others } = labels;
  return formatGridPointTitle({ labels: others });
}

interface FigureSource {
  readonly results: Pick<
    ExperimentResults,
    'title' | 'measures' | 'quantiles' | 'engine' | 'systems' | 'clientNotes' | 'changed' | 'corrections'
  >;
  /** The grid points to draw. */
  readonly points: readonly GridPointResults[];
  /** The trials, loaded with `measure` as their first measure. */
  readonly trials: readonly GridPointTrials[];
  readonly measure: string;
  readonly withPublished: boolean;
  readonly choice: FigureChoice;
}

interface Sample extends MeasureSample {
  readonly point: GridPointResults;
  /** The number of trials without a value. */
  readonly missing: number;
  readonly cutOff: number | undefined;
  readonly reached: number;
}

const BOX_SHARES = [0, 0.25, 0.5, 0.75, 1];
const labelParameters = (names: readonly string[]): string =>
  names.join(' · ').replace(/^./, (first) => first.toUpperCase());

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
    note: [...(results.clientNotes[measure] ?? []), ...marks, ...facts].filter(Boolean).join(' '),
  };
}

/** `marks` are the sentences of the note that explain the marks and the axes. */
type FigurePlot = Omit<Figure, 'title' | 'note'> & { readonly marks: readonly (string | false)[] };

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

function plotStatistic(
  samples: readonly Sample[],
  parameter: GridParameter,
  quantity: string,
  { results, measure, choice }: FigureSource,
): FigurePlot {
  const statistic = chooseStatistic(results.quantiles, choice);
  const series = buildParameterSeries(samples, parameter, measure, statistic);
  const points = series.flatMap((one) => one.points);
  const xs = [...parameter.positions.values()];
  const scales = {
    x:
      !parameter.isNumeric || xs.some((x) => x < 0)
        ? 'linear'
        : (choice.parameterScale ?? chooseParameterScale(xs)),
    y: choice.measureScale ?? chooseStatisticScale(points.map(({ y, atLeast = y }) => atLeast)),
  };
  const hasBreak =
    (scales.x === 'log' && xs.includes(0)) ||
    (scales.y === 'log' && points.some(({ y, low, atLeast }) => [y, low, atLeast].includes(0)));
  return {
    kind: 'parameter',
    xLabel: withUnit(labelParameters([parameter.name]), parameter.unit),
    yLabel: statistic === 'median' ? quantity : `${quantity}, ${statistic}`,
    series,
    scales,
    xExtent: xs,
    ...(!parameter.isNumeric && { categories: [...parameter.positions.keys()] }),
    marks: [
      ...describeStatisticMarks(statistic, points),
      series.length > 1 && 'Series are shifted sideways.',
      hasBreak && 'A break separates 0 from the log scale.',
    ],
  };
}

function buildParameterSeries(
  samples: readonly Sample[],
  parameter: GridParameter,
  measure: string,
  statistic: string,
): FigureSeries[] {
  const byName = new Map<string, FigurePoint[]>();
  for (const sample of samples) {
    const { point, values } = sample;
    const found = point.figures[measure];
    if (values.length === 0 || found === undefined) continue;
    const name = formatSeriesName(point, parameter.name);
    const x = parameter.positions.get(String(point.labels[parameter.name])) ?? NaN;
    const plotted = addCaveats({ x, ...readStatistic(statistic, found, sample) }, point, measure);
    byName.set(name, [...(byName.get(name) ?? []), plotted]);
  }
  return [...byName].map(([name, points]) => ({
    name,
    points: points.sort((one, other) => one.x - other.x),
  }));
}

function addCaveats(
  point: FigurePoint,
  { figures, overload }: GridPointResults,
  measure: string,
): FigurePoint {
  const unansweredShare = figures[measure]?.unansweredShare;
  return {
    ...point,
    ...(unansweredShare !== undefined && { unansweredShare }),
    ...(overload && { overloadedTrials: overload.trials }),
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
