/** Builds the descriptions of the charts of runs and experiments. */
import { buildCdfPoints } from '../../experiments/figure/experiment-figure.ts';
import type { FigurePoint } from '../../experiments/figure/figure.ts';
import type { CdfCurve } from '../../experiments/statistics/cdf.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { ElectionRow, FaultRow } from '../../trace/model/queries/rows.ts';
import { RUN_TIME_SCALE, type TimeScale } from '../drawing/ruler.ts';
import { isInstantFault } from '../drawing/spans.ts';
import { chooseTicks } from '../drawing/ticks.ts';
import type { DesignTokens } from '../drawing/tokens.ts';
import { formatFaultTitle } from '../wording/faults.ts';
import { capitalize, formatCount } from '../wording/format.ts';
import type { ChartDescription, ChartSeries, TimeChartDescription } from './chart-description.ts';
import {
  cdfToHistogramBins,
  computeLinearBinEdges,
  computeLogAxisRange,
  computeLogBinEdges,
  needsLinearAxis,
} from './curves.ts';
import type { OperationSeries, TimeSeriesPoint } from './operation-series.ts';
import { formatFaultList } from './fault-list.ts';

/** The texts that every figure needs. */
interface FigureCaption {
  readonly title: string;
  /** Sentences that qualify the values, for example because they are only bounds. */
  readonly caveat?: string | undefined;
}

interface ChartAnnotations {
  readonly faults: readonly FaultRow[];
  readonly elections: readonly ElectionRow[];
  readonly endNs: number;
  /** Default: the time since the start of the run. */
  readonly scale?: TimeScale;
}

interface SampleCurve {
  readonly name: string;
  readonly colour: string;
  readonly curve: CdfCurve;
  /** The sample size. Null for a published curve. */
  readonly values: number | null;
}

const HISTOGRAM_BINS = 48;
/** The width for which the times of day of a figure are chosen. A narrower figure omits some labels. */
const TIME_AXIS_PX = 700;

const toNote = (...sentences: (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ');

function describeSampleSizes(curves: readonly SampleCurve[]): string {
  const sizes = curves.flatMap(({ values }) => (values === null ? [] : formatCount(values)));
  if (new Set(sizes).size > 1) return `Sample sizes: ${sizes.join('; ')}.`;
  return `Sample size: ${sizes[0] ?? 0}${sizes.length > 1 ? ' each' : ''}.`;
}

/** `quantity` labels the axis of the values. A single curve has no name, so that it has no legend. */
export function describeCdfChart(
  { title, caveat }: FigureCaption,
  quantity: string,
  curves: readonly SampleCurve[],
  hasBands: boolean,
): ChartDescription {
  return {
    kind: 'cdf',
    title,
    xLabel: quantity,
    yLabel: 'Cumulative fraction',
    note: toNote(hasBands && 'Bands: 95% confidence.', describeSampleSizes(curves), caveat),
    series: curves.map(({ name, colour, curve, values }) => ({
      label: name,
      colour,
      name: curves.length > 1 ? name : '',
      points: buildCdfPoints(curve, hasBands ? values : null),
      isInterpolated: values === null,
    })),
  };
}

/**
 * Published curves are left out, because too few of their points are known. On screen the bins still span
 * them, so that the histogram has the same axis as the CDF.
 */
export function describeHistogram(
  { title, caveat }: FigureCaption,
  quantity: string,
  curves: readonly SampleCurve[],
): ChartDescription {
  const measured = curves.filter(({ values }) => values !== null);
  const [edges, screenEdges] = [computeBinEdges(measured), computeBinEdges(curves)];
  return {
    kind: 'histogram',
    title,
    xLabel: quantity,
    yLabel: 'Fraction of values',
    note: toNote(describeSampleSizes(measured), caveat),
    series: measured.map(({ name, colour, curve }) => ({
      label: name,
      colour,
      name: measured.length > 1 ? name : '',
      points: toBinPoints(curve, edges),
      screenPoints: toBinPoints(curve, screenEdges),
    })),
  };
}

function computeBinEdges(curves: readonly SampleCurve[]): number[] {
  const values = curves.flatMap(({ curve }) => curve.map(({ value }) => value));
  if (needsLinearAxis(values)) return computeLinearBinEdges(values, HISTOGRAM_BINS);
  return computeLogBinEdges(computeLogAxisRange(values), HISTOGRAM_BINS);
}

function toBinPoints(curve: CdfCurve, edges: readonly number[]): FigurePoint[] {
  const bins = cdfToHistogramBins(curve, edges).map(({ from, share }) => ({ x: from, y: share }));
  return [...bins, { x: edges.at(-1) ?? 0, y: 0 }];
}

const toPoints = (points: readonly TimeSeriesPoint[]) => points.map(({ x, y }) => ({ x, y: y ?? NaN }));

export function describeLatencyChart(
  caption: FigureCaption & { readonly kind: 'write' | 'read' },
  { p50, p99 }: OperationSeries,
  annotations: ChartAnnotations,
  { curve }: DesignTokens,
): TimeChartDescription {
  const series = Object.entries({ p50, p99 }).map(([name, points], at) => ({
    name,
    label: name,
    colour: curve(at + 1),
    points: toPoints(points),
    measuredPoints: toPoints(points.filter(({ isExtension }) => !isExtension)),
  }));
  const yLabel = `${capitalize(caption.kind)} latency (ms)`;
  return { ...describeTimeChart(caption, yLabel, series, annotations), allowsLogScale: true };
}

export function describeThroughputChart(
  { title, caveat }: FigureCaption,
  { intervals, intervalNs, perSecond }: OperationSeries,
  annotations: ChartAnnotations,
  { curve }: DesignTokens,
): TimeChartDescription {
  const caption = { title, caveat: caveat ?? `Averaged over ${formatDuration(intervalNs)}.` };
  const points = intervals.map(({ fromNs, toNs, perSecond: y }) => ({ x: (fromNs + toNs) / 2e9, y }));
  const line = {
    name: '',
    label: 'acknowledged',
    colour: curve(1),
    points,
    screenPoints: toPoints(perSecond),
  };
  return describeTimeChart(caption, 'Operations per second', [line], annotations);
}

function describeTimeChart(
  { title, caveat }: FigureCaption,
  yLabel: string,
  series: readonly ChartSeries[],
  { faults: rows, elections, endNs, scale = RUN_TIME_SCALE }: ChartAnnotations,
): TimeChartDescription {
  const ticks = chooseTicks({ fromNs: 0, toNs: Math.max(endNs, 1) }, TIME_AXIS_PX, scale);
  const faults = rows.map((row) => ({
    title: formatFaultTitle(row),
    from: row.fromNs / 1e9,
    to: (row.toNs ?? endNs) / 1e9,
    isInstant: isInstantFault(row),
  }));
  return {
    kind: 'lines',
    title,
    xLabel: 'Time since the start of the run (s)',
    ...(scale.mode === 'wall' && {
      xScale: { label: 'Time (UTC)', ticks: ticks.map(({ atNs, label }) => ({ value: atNs / 1e9, label })) },
    }),
    yLabel,
    note: toNote(
      faults.length > 0 && `Grey: a fault is active (${formatFaultList(faults, scale.mode !== 'wall')}).`,
      elections.length > 0 && 'Dotted lines: a leader is elected.',
      caveat,
    ),
    series,
    end: endNs / 1e9,
    faults,
    shaded: faults.map(({ from, to, isInstant }) => ({ from, to: isInstant ? from : to })),
    marked: elections.map(({ electedNs }) => electedNs / 1e9),
  };
}

/**
 * @param firstCommit The name of the third phase, or null to leave that phase out.
 * @param bars The durations of the detection, the campaign and the first commit of each election, in ms.
 */
export function describePhasesChart(
  { title, caveat }: FigureCaption,
  xLabel: string,
  firstCommit: string | null,
  bars: readonly { readonly name: string; readonly durations: readonly (number | null)[] }[],
  { colour }: DesignTokens,
): ChartDescription {
  const phases = [
    { name: 'detection', colour: colour.follower },
    { name: 'campaign', colour: colour.candidate },
    ...(firstCommit === null ? [] : [{ name: firstCommit, colour: colour.ok }]),
  ];
  return {
    kind: 'stacks',
    title,
    xLabel,
    yLabel: 'Duration (ms)',
    note: toNote(caveat),
    categories: bars.map(({ name }) => name),
    series: phases.map((phase, at) => ({
      ...phase,
      label: phase.name,
      points: bars.map(({ durations }, x) => ({ x, y: durations[at] ?? NaN })),
    })),
  };
}
