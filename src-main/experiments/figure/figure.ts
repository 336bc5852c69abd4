/** A figure as labels and series of numbers, before it is laid out, and its export as CSV. */
import { formatCsvRow, addBomIfNeeded } from '../../text/csv.ts';
import type { AxisScale } from '../model/figure-choice.ts';
import type { Axis } from './axis.ts';

/**
 * - `parameter`: a statistic against a parameter. With categories, `x` is the index of one.
 * - `cdf`, `histogram`: distributions, drawn as steps.
 * - `boxes`: one horizontal box per series.
 * - `lines`, `dots`: values against a linear x axis.
 * - `bars`: one row of horizontal bars per category. `y` is the index of the category.
 * - `stacks`: one column of stacked bars per category. `x` is the index of the category.
 */
export type FigureKind = 'parameter' | 'cdf' | 'histogram' | 'boxes' | 'lines' | 'dots' | 'bars' | 'stacks';

/** A value that is not finite is unknown. It is never drawn as a number. */
export interface FigurePoint {
  readonly x: number;
  readonly y: number;
  /** The 95% confidence interval of `y`. */
  readonly low?: number;
  readonly high?: number;
  /** A lower bound of the measured value, if that is unknown: of `x` in a box, and otherwise of `y`. */
  readonly atLeast?: number;
  /** Where to draw a lower bound that is not drawn to scale. */
  readonly drawnAt?: number;
  /** The index of the grid point that the point describes, so that the window can open its trials. */
  readonly gridPoint?: number;
  /** For a latency: the fraction of the operations that got no answer. Only the CSV shows it. */
  readonly unansweredShare?: number | null;
  /** The number of trials that did not sustain their load, if there are any. Only the CSV shows it. */
  readonly overloadedTrials?: number;
  /** The changed rules of the grid point, if it has any. Only the CSV shows them. */
  readonly changedRules?: string;
  /** Explains a lower bound, to which a dashed line then leads. The CSV ignores it. */
  readonly remark?: string;
  /** The text beside the point, such as `4 of 30`, which takes the place of its error bar. The CSV ignores it. */
  readonly label?: string;
}

export interface FigureSeries {
  readonly name: string;
  /** The text beside the line, if the name alone is not clear without the legend's title. */
  readonly caption?: string;
  /**
   * In a CDF or a box, `x` is a value and `y` is its cumulative fraction. A box has five points. In a
   * histogram, `y` is the height of the bin that starts at `x`.
   */
  readonly points: readonly FigurePoint[];
  /** Published values to draw in grey beside this series. */
  readonly published?: readonly FigurePoint[];
  /** For a CDF of which only a few points are known: connects them with straight lines instead of steps. */
  readonly isInterpolated?: boolean;
  /** For a box or a CDF: the value up to which its distribution is known. Absent if all of it is. */
  readonly cutOff?: number;
  /** For a box with `cutOff`: the largest value that any trial reached, which is a lower bound of the maximum. */
  readonly reached?: number;
  /** As for a point. A distribution has them here, because it may consist of only its `cutOff`. */
  readonly changedRules?: string;
}

export interface Figure {
  readonly kind: FigureKind;
  readonly title: string;
  readonly xLabel: string;
  readonly yLabel: string;
  /** Explains the marks and states the size of the sample. */
  readonly note: string;
  readonly series: readonly FigureSeries[];
  /** Set if the only series holds all the data, so that a legend would add nothing. */
  readonly isUndivided?: boolean;
  /** Names the parameters whose values are the names of the series. */
  readonly legendTitle?: string;
  /** For the kinds `parameter`, `cdf` and `boxes`. By default, a scale depends on the range of the values. */
  readonly scales?: { readonly x: AxisScale; readonly y?: AxisScale };
  readonly categories?: readonly string[];
  /** The names of series and categories in the CSV, by their names in the figure. */
  readonly csvNames?: ReadonlyMap<string, string>;
  /** For a parameter: `y` is a fraction, and its axis runs from 0 to 100%. */
  readonly isShare?: boolean;
  /** For lines and dots: the y axis becomes logarithmic if the values span a wide range. */
  readonly allowsLogScale?: boolean;
  /** For lines, dots and a parameter: values that the x axis must include, such as the start and the end of a run. */
  readonly xExtent?: readonly number[];
  /** For a parameter: the x values were measured, so they get neither ticks of their own nor a sideways shift. */
  readonly isXMeasured?: boolean;
  /** For lines, dots and a parameter: a label and ticks that replace those of the x axis, such as times of day. The CSV ignores it. */
  readonly xScale?: { readonly label: string; readonly ticks: Axis['ticks'] };
  /** Ranges of the x axis to shade, such as faults. */
  readonly shaded?: readonly { readonly from: number; readonly to: number }[];
  /** Values of the x axis to mark with a dotted line, such as elections. */
  readonly marked?: readonly number[];
}

/** Returns the height of a point's marker, which is at its lower bound if its value is unknown. */
export function getDrawnY({ y, atLeast = y, drawnAt = atLeast }: FigurePoint): number {
  return drawnAt;
}

/** Returns an axis label such as `Latency (ms)`. */
export function withUnit(label: string, unit: string): string {
  return unit === '' || unit === 'count' ? label : `${label} (${unit})`;
}

/**
 * Returns the plotted values, one row per point. An unknown value is left empty, and its lower bound is in the last
 * column. A single unnamed series has no name column.
 */
export function renderFigureCsv(figure: Figure): string {
  const { kind, xLabel, yLabel } = figure;
  const series = figure.series.map((one) =>
    kind === 'cdf' && one.cutOff !== undefined
      ? { ...one, points: [...one.points, { x: Infinity, y: 1, atLeast: one.cutOff }] }
      : one,
  );
  const hasUnknown = series.some(({ points }) => points.some(({ atLeast }) => atLeast !== undefined));
  const toCsvName = (name: string): string => figure.csvNames?.get(name) ?? name;
  const categories = figure.categories?.map(toCsvName) ?? [];
  const hasBounds = series.some(({ points }) => points.some(({ low }) => low !== undefined));
  const hasShares = series.some(({ points }) => points.some((point) => 'unansweredShare' in point));
  const hasOverloads = series.some(({ points }) => points.some(({ overloadedTrials }) => overloadedTrials));
  const hasRules = series.some(
    (one) => one.changedRules ?? one.points.some(({ changedRules }) => changedRules),
  );
  const toCell = (value = NaN): number | null => (Number.isFinite(value) ? value : null);
  const rowsOf = (name: string, points: readonly FigurePoint[], rules = '') =>
    points.map(
      ({ x, y, low, high, atLeast, unansweredShare = null, overloadedTrials = 0, changedRules = rules }) => [
        name,
        kind !== 'bars' && categories.length > 0 ? (categories[x] ?? null) : toCell(x),
        kind === 'bars' ? (categories[y] ?? null) : toCell(y),
        ...(hasBounds ? [toCell(low), toCell(high)] : []),
        ...(hasShares ? [unansweredShare] : []),
        ...(hasOverloads ? [overloadedTrials] : []),
        ...(hasRules ? [changedRules] : []),
        ...(hasUnknown ? [toCell(atLeast)] : []),
      ],
    );
  const rows = series.flatMap(({ name, points, published = [], changedRules }) => [
    ...rowsOf(toCsvName(name), points, changedRules),
    ...rowsOf(`${toCsvName(name)}, published`, published),
  ]);
  const bounds = hasBounds ? ['95% lower bound', '95% upper bound'] : [];
  const header = ['Series', xLabel, kind === 'boxes' ? 'Quantile' : yLabel, ...bounds];
  if (hasShares) header.push('Share of unanswered writes');
  if (hasOverloads) header.push('Overloaded trials');
  if (hasRules) header.push('Changed rules');
  if (hasUnknown) header.push('At least');
  const skipped = series.length === 1 && series[0]?.name === '' ? 1 : 0;
  return addBomIfNeeded([header, ...rows].map((row) => formatCsvRow(row.slice(skipped))).join(''));
}
