import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { TERM_COLOUR_COUNT, type DesignTokens } from '../../../src-main/explain/drawing/tokens.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { findNumericColumns, toNumber, type ResultRows } from './result.ts';

/** What a chart shows. The numbers are column positions. */
export interface ChartChoice {
  kind: 'bar' | 'line';
  x: number;
  y: number;
  /** The column whose values split the rows into series, or null for a single series. */
  series: number | null;
}

interface ChartData {
  /** The labels of the bars. The `x` of a bar is an index into this list. Empty for a line chart. */
  readonly labels: string[];
  readonly series: { readonly name: string; readonly points: { x: number; y: number | null }[] }[];
  /** The number of rows that are not drawn. */
  readonly omitted: number;
}

/** Each series needs a colour of its own. */
export const SERIES_MAX = TERM_COLOUR_COUNT;
export const BAR_GROUPS_MAX = 200;
/** The longest label in a figure, which wraps its labels, and on screen. */
const LABEL_LENGTH_MAX = 200;
const SHOWN_LABEL_LENGTH_MAX = 40;

/** Returns the default chart of a result, or null if the result has no numbers. */
export function suggestChart(result: ResultRows): ChartChoice | null {
  const numeric = findNumericColumns(result);
  const later = numeric.indexOf(true, 1);
  const y = later === -1 ? numeric.indexOf(true) : later;
  if (y === -1) return null;
  const x = y === 0 && numeric.length > 1 ? 1 : 0;
  return { kind: numeric[x] && x !== y ? 'line' : 'bar', x, y, series: y > 1 ? 1 : null };
}

function toLabel(text: string, max = LABEL_LENGTH_MAX): string {
  return text.length > max ? `${text.slice(0, max)}…` : text;
}

export function toShownLabel(label: string): string {
  return toLabel(label, SHOWN_LABEL_LENGTH_MAX);
}

/** Extracts the series of a chart. Rows are never aggregated: each row is one bar or one point. */
export function buildChartData({ columns, rows }: ResultRows, choice: ChartChoice): ChartData {
  const labels: string[] = [];
  const series = new Map<string, ChartData['series'][number]>();
  /** The bar groups that have each label. A label that repeats within a series gets another group. */
  const groups = new Map<string, number[]>();
  let omitted = 0;

  function placeBar(label: string, taken: readonly { x: number }[]): number | null {
    const known = groups.get(label) ?? [];
    const used = new Set(taken.map(({ x }) => x));
    const free = known.find((group) => !used.has(group));
    if (free !== undefined) return free;
    if (labels.length === BAR_GROUPS_MAX) return null;
    groups.set(label, [...known, labels.length]);
    return labels.push(toLabel(label)) - 1;
  }

  for (const row of rows) {
    const name = String((choice.series === null ? columns[choice.y] : row[choice.series]) ?? 'NULL');
    const own = series.get(name) ?? (series.size < SERIES_MAX ? { name: toLabel(name), points: [] } : null);
    const cell = row[choice.x];
    const x = own && (choice.kind === 'line' ? toNumber(cell) : placeBar(String(cell ?? 'NULL'), own.points));
    if (own === null || x === null) {
      omitted++;
      continue;
    }
    own.points.push({ x, y: toNumber(row[choice.y]) });
    series.set(name, own);
  }
  for (const { points } of series.values()) points.sort((a, b) => a.x - b.x);
  return { labels, series: [...series.values()], omitted };
}

/** Describes the chart of a result. In a figure its bars are horizontal, which leaves room for long labels. */
export function describeResultChart(
  { columns, isTruncated }: ResultRows & { isTruncated: boolean },
  { kind, x: xColumn, y: yColumn }: ChartChoice,
  { labels, series, omitted }: ChartData,
  tokens: DesignTokens,
): ChartDescription {
  const [xTitle = '', yTitle = ''] = [columns[xColumn], columns[yColumn]];
  const notes = [
    ...(isTruncated ? ['The query reached the row limit, so its later rows are missing.'] : []),
    ...(omitted > 0 ? [`The figure omits ${pluralize(omitted, 'row')} that the chart cannot show.`] : []),
  ];
  const isBar = kind === 'bar';
  return {
    kind: isBar ? 'bars' : 'lines',
    title: `${yTitle} by ${xTitle}`,
    xLabel: isBar ? yTitle : xTitle,
    yLabel: isBar ? xTitle : yTitle,
    note: notes.join(' '),
    categories: labels,
    series: series.map(({ name, points }, at) => ({
      label: toShownLabel(name),
      colour: tokens.curve(at + 1),
      name: series.length === 1 && name === toLabel(yTitle) ? '' : name,
      points: points.map(({ x, y }) => (isBar ? { x: y ?? NaN, y: x } : { x, y: y ?? NaN })),
    })),
  };
}
