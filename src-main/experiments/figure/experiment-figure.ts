/** Selects the data and the default labels of an experiment's figure. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import {
  describeChangedFiles,
  describeCorrections,
  describeSafety,
  describeUnansweredWrites,
} from '../model/caveats.ts';
import type {
  ExperimentResults,
  GridPointResults,
  GridPointTrials,
  MeasureStatistics,
} from '../model/results.ts';
import { cdfFromValues, computeConfidenceBandEdge, downsampleCurve } from '../statistics/cdf.ts';
import type { CdfCurve } from '../statistics/cdf.ts';
import { withUnit } from './figure.ts';
import type { Figure, FigureKind, FigurePoint, FigureSeries } from './figure.ts';

/** The maximum number of curves that can be distinguished in one chart. */
export const VISIBLE_CURVES_MAX = 6;
/** With more curves than this, the confidence bands would overlap too much. */
export const CONFIDENCE_BANDS_MAX = 3;

export type ExperimentFigureKind = Extract<FigureKind, 'parameter' | 'cdf' | 'boxes'>;

type Labelled = Pick<GridPointResults, 'labels'>;

/** Returns the title of a grid point in a chart, such as `150–300 ms` for a timeout range. */
export function formatGridPointTitle({ labels }: Labelled): string {
  const values = Object.entries(labels).map(([parameter, value]) => {
    const [, from, to] = (parameter === 'range' && /^([\d.]+)-([\d.]+)$/.exec(String(value))) || [];
    return from === undefined || to === undefined ? String(value) : `${from}–${to} ms`;
  });
  return values.length === 0 ? 'all trials' : values.join(' · ');
}

/**
 * Returns the parameter that has the most different values, among those whose values are all numbers with the
 * same unit, such as `3` or `10ms`. Undefined if no such parameter varies.
 */
export function findNumericParameter(
  points: readonly Labelled[],
): { name: string; unit: string } | undefined {
  const found = Object.keys(points[0]?.labels ?? {}).flatMap((name) => {
    const values = new Set(points.map(({ labels }) => String(labels[name])));
    const units = new Set([...values].map((value) => /^-?\d+(?:\.\d+)? ?([a-z%]*)$/i.exec(value)?.[1]));
    const [unit] = units;
    return values.size > 1 && units.size === 1 && unit !== undefined ? [{ name, unit, values }] : [];
  });
  const [best] = found.sort((one, other) => other.values.size - one.values.size);
  return best && { name: best.name, unit: best.unit };
}

/** Returns the kind of figure that can show all of these grid points readably. */
export function chooseFigureKind(points: readonly Labelled[]): ExperimentFigureKind {
  if (findNumericParameter(points)) return 'parameter';
  return points.length <= VISIBLE_CURVES_MAX ? 'cdf' : 'boxes';
}

interface FigureSource {
  readonly results: Pick<
    ExperimentResults,
    'title' | 'measures' | 'engine' | 'systems' | 'changed' | 'corrections'
  >;
  /** The grid points to draw. */
  readonly points: readonly GridPointResults[];
  /** The trials, loaded with `measure` as their first measure. */
  readonly trials: readonly GridPointTrials[];
  readonly measure: string;
  readonly withPublished: boolean;
}

interface Sample {
  readonly point: GridPointResults;
  /** Sorted. A trial that timed out is Infinity. */
  readonly values: Float64Array;
  readonly cutOff: number | undefined;
  readonly reached: number;
}

const BOX_SHARES = [0, 0.25, 0.5, 0.75, 1];
const toAxisLabel = (parameter: string): string => parameter.replace(/^./, (first) => first.toUpperCase());

export function buildFigure(kind: ExperimentFigureKind, source: FigureSource): Figure {
  const { results, points, trials, measure } = source;
  const samples = points.map((point): Sample => {
    const own = trials.find((one) => one.point === point.point);
    const open = new Set(own?.open);
    const values = own?.values[measure]?.flatMap((value, at) => (open.has(at) ? Infinity : (value ?? [])));
    const [cutOff] = sortAscending([...open].flatMap((at) => own?.values[measure]?.[at] ?? []));
    const reached = (own?.values[measure] ?? []).reduce<number>((most, one) => Math.max(most, one ?? 0), 0);
    return { point, values: sortAscending(values ?? []), cutOff, reached };
  });
  const { title = measure, unit = '' } = results.measures.find(({ id }) => id === measure) ?? {};
  const quantity = withUnit(title, unit);
  const facts = [
    describeSamples(samples, results),
    describeUnansweredWrites(points, measure, formatGridPointTitle),
    points.some(({ violated }) => violated > 0) && describeSafety(points),
    describeChangedFiles(results),
    describeCorrections(results, measure),
  ];
  const note = (marks: string): string => `${marks}${facts.filter(Boolean).join(' ')}`;

  const parameter = kind === 'parameter' ? findNumericParameter(points) : undefined;
  const isUndivided = points.every(({ labels }) =>
    Object.keys(labels).every((name) => name === parameter?.name),
  );
  const head = { title: results.title, kind, isUndivided };
  if (parameter) {
    const xLabel = withUnit(toAxisLabel(parameter.name), parameter.unit);
    const series = buildParameterSeries(samples, parameter.name, measure);
    const isOpen = series.some((one) => one.points.some(({ y, high }) => y < Infinity && high === Infinity));
    return {
      ...head,
      xLabel,
      yLabel: quantity,
      series,
      note: note(`Medians with 95% confidence intervals. ${isOpen ? 'An end without a cap is open. ' : ''}`),
    };
  }

  // Published curves exist only for the experiment's first measure.
  const withPublished = source.withPublished && measure === results.measures[0]?.id;
  const hasBands = samples.length <= CONFIDENCE_BANDS_MAX;
  const series = samples.map(({ point, values, cutOff, reached }) => ({
    ...(kind === 'boxes' && cutOff !== undefined && { cutOff, reached }),
    name: formatGridPointTitle(point),
    points: (kind === 'boxes' ? buildBox(values) : buildCdf(values, hasBands)).map((one) =>
      addUnansweredShare(one, point.figures[measure]),
    ),
    published: ((withPublished && point.published?.quantiles) || [])
      .filter(({ share }) => kind !== 'boxes' || BOX_SHARES.slice(1, -1).includes(share))
      .map(({ value, share }) => ({ x: value, y: share })),
  }));
  const published = series.some((one) => one.published.length > 0)
    ? `Grey lines: published ${kind === 'boxes' ? 'quartiles' : 'curves'}. `
    : '';
  if (kind === 'boxes') {
    const marks = `Boxes: quartiles and median. Whiskers: minimum and maximum. ${published}`;
    const yLabel = toAxisLabel(Object.keys(points[0]?.labels ?? {}).join(' · '));
    return { ...head, xLabel: quantity, yLabel, series, note: note(marks) };
  }
  const marks = `${hasBands ? 'Bands: 95% confidence. ' : ''}${published}`;
  const yLabel = 'Cumulative fraction of trials';
  return { ...head, kind: 'cdf', xLabel: quantity, yLabel, series, note: note(marks) };
}

function buildParameterSeries(
  samples: readonly Sample[],
  parameter: string,
  measure: string,
): FigureSeries[] {
  const byName = new Map<string, FigurePoint[]>();
  for (const { point, values } of samples) {
    if (values.length === 0) continue;
    const { [parameter]: x, ...labels } = point.labels;
    const name = formatGridPointTitle({ labels });
    const found = point.figures[measure];
    const median = {
      x: Number.parseFloat(String(x)),
      y: found?.quantiles['p50'] ?? quantile(values, 0.5),
      low: found?.medianFrom ?? -Infinity,
      high: found?.medianTo ?? Infinity,
    };
    byName.set(name, [...(byName.get(name) ?? []), addUnansweredShare(median, found)]);
  }
  return [...byName].map(([name, points]) => ({
    name,
    points: points.sort((one, other) => one.x - other.x),
  }));
}

function addUnansweredShare(point: FigurePoint, statistics: MeasureStatistics | undefined): FigurePoint {
  const unansweredShare = statistics?.unansweredShare;
  return unansweredShare === undefined ? point : { ...point, unansweredShare };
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

function describeSamples(samples: readonly Sample[], { engine, systems }: FigureSource['results']): string {
  if (samples.length === 0) return 'No trials.';
  const sizes = samples.map(({ values }) => values.length);
  const count = [...new Set([Math.min(...sizes), Math.max(...sizes)])].join(' to ');
  const trials = engine === 'simulation' ? 'simulated trials' : `trials on ${systems ?? 'real processes'}`;
  const timedOut = samples.flatMap(({ point, values }) => {
    const open = values.filter((value) => value === Infinity).length;
    return open === 0 ? [] : [`${open} at ${formatGridPointTitle(point)}`];
  });
  return `${count} ${trials} each.${timedOut.length > 0 ? ` Timed out: ${timedOut.join(', ')}.` : ''}`;
}
