/** Formats the main table of an experiment: every measure at each grid point, with a bar for the primary median. */
import type { MeasuredRows } from '../../experiments/conclusion/describe-disagreements.ts';
import { isOverloaded, type Row } from '../../experiments/conclusion/rows.ts';
import { labelLowerBounds } from '../../experiments/model/lower-bounds.ts';
import { formatMeasureValue, formatMedianDifference } from '../../experiments/model/measure-amounts.ts';
import {
  formatConfidenceInterval,
  type ExperimentResults,
  type MeasureStatistics,
  type MeasureTitleAndUnit,
} from '../../experiments/model/results.ts';
import { TRIAL_EVENTS } from '../../experiments/model/trial-events.ts';
import { countValues } from '../../experiments/statistics/sample.ts';
import { formatExactNumber, formatInteger, formatReachedRate } from '../../text/amounts.ts';
import { measureColumns } from '../../text/measure-columns.ts';
import { roundToStep } from '../../text/time-format.ts';
import { COLUMNS } from '../format-answer.ts';
import { COLUMN_GAP, formatTextTable } from '../table.ts';

export interface TableRow extends Row {
  readonly statistics: MeasureStatistics | undefined;
}

interface Column {
  readonly heading: string;
  format(row: TableRow, at: number): string;
}

interface TableRequest extends Pick<ExperimentResults, 'quantiles' | 'names'> {
  /** The other measures, with their rows in the same order. */
  readonly others: readonly MeasuredRows[];
  readonly showsDifference: boolean;
}

const BAR_WIDTH = { min: 6, max: 24 } as const;
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

export function formatExperimentTable(
  rows: readonly TableRow[],
  measure: MeasureTitleAndUnit,
  { others, names, quantiles, showsDifference }: TableRequest,
): string {
  const unit = measure.unit === 'count' ? '' : measure.unit;
  const event = TRIAL_EVENTS.get(measure.id);
  /** Without a median, the other statistics would describe only the few trials that have a value. */
  const createColumn = (heading: string, read: (statistics: MeasureStatistics) => string | null): Column => ({
    heading,
    format: ({ median, statistics }) =>
      (median === null || statistics === undefined ? null : read(statistics)) ?? '-',
  });
  const parameters = Object.keys(rows[0]?.labels ?? {}).map((name): Column => ({
    heading: name,
    format: ({ labels }) => String(labels[name]),
  }));
  const columns: Column[] = [
    ...parameters,
    ...(rows.some(({ backlog }) => backlog) ? [{ heading: 'sent per second', format: formatSentRate }] : []),
    ...(event ? [{ heading: `trials with ${event.noun}`, format: formatAffected }] : []),
    { heading: unit === '' ? 'median' : `median (${unit})`, format: formatMedian },
    createColumn('95% interval', ({ medianFrom, medianTo }) =>
      formatConfidenceInterval({ from: medianFrom, to: medianTo }, format),
    ),
    ...quantiles
      .filter((percent) => percent !== 50)
      .map((percent) => `p${percent}`)
      .map((name) => createColumn(name, (found) => format(found.quantiles[name], found.atLeast?.[name]))),
  ];
  if (rows.some(({ latencyParts }) => latencyParts))
    columns.push(
      { heading: 'queued (ms)', format: ({ latencyParts }) => format(latencyParts?.queuedMs) },
      { heading: 'answer (ms)', format: ({ latencyParts }) => format(latencyParts?.answerMs) },
    );
  if (rows.some(({ timedOut }) => timedOut > 0))
    columns.push({
      heading: labelLowerBounds(measure.id),
      format: ({ timedOut }) => format(timedOut),
    });
  if (showsDifference)
    columns.push(
      createColumn('difference', ({ comparison }) => comparison && formatMedianDifference(comparison, unit)),
    );
  const [first = columns, ...more] = fitColumns(
    rows,
    columns,
    parameters,
    others.map((other) => createOtherColumn(other, names)),
  );
  return [addBars(rows, first), ...more.map((some) => layOut(rows, some))].join('\n\n');
}

function format(value: number | null = null, atLeast: number | null = null): string {
  if (value !== null) return formatMeasureValue(value);
  if (atLeast === null) return '-';
  return `≥ ${formatMeasureValue(atLeast < 100 ? atLeast : roundToStep(atLeast, 1, 'down'))}`;
}

function formatMedian(row: Row): string {
  return isOverloaded(row) ? 'not sustained' : format(row.median, row.medianAtLeast);
}

function formatAffected(row: Row): string {
  return countValues(row) === 0
    ? '-'
    : `${formatInteger(row.affected)} of ${formatInteger(countValues(row))}`;
}

/** The column of a further measure has its medians, or counts the trials if a median of 0 would hide some. */
/** The ids of these measures are the usual words for them, and much shorter than their titles. */
const PHASES: readonly string[] = ['detection', 'campaign'];

function createOtherColumn(
  { measure: { id, title, unit }, rows }: MeasuredRows,
  names: TableRequest['names'],
): Column {
  const event = TRIAL_EVENTS.get(id);
  const isCounted = event && rows.some(({ median, affected }) => median === 0 && affected > 0);
  const medians = `${names[id] ?? (PHASES.includes(id) ? id : title.toLowerCase())}${unit === 'count' ? '' : ` (${unit})`}`;
  return {
    heading: isCounted ? `trials with ${event.noun}` : medians,
    format: (_, at) => (rows[at] ? (isCounted ? formatAffected : formatMedian)(rows[at]) : '-'),
  };
}

/** Adds columns to a table. Those that would make it too wide start another one. */
function fitColumns(
  rows: readonly TableRow[],
  first: readonly Column[],
  parameters: readonly Column[],
  added: readonly Column[],
): Column[][] {
  const tables = [[...first]];
  for (const column of added) {
    const last = tables.at(-1) ?? [];
    const barWidth = tables.length === 1 ? COLUMN_GAP.length + BAR_WIDTH.min : 0;
    if (measureWidth(rows, [...last, column]) + barWidth <= COLUMNS) last.push(column);
    else tables.push([...parameters, column]);
  }
  return tables;
}

function layOut(rows: readonly TableRow[], columns: readonly Column[]): string {
  return formatTextTable([
    columns.map(({ heading }) => heading),
    ...rows.map((row, at) => columns.map((column) => column.format(row, at))),
  ]);
}

function measureWidth(rows: readonly TableRow[], columns: readonly Column[]): number {
  return Math.max(...layOut(rows, columns).split('\n').map(measureColumns));
}

function addBars(rows: readonly TableRow[], columns: readonly Column[]): string {
  const largest = Math.max(...rows.map(({ median }) => median ?? 0));
  if (rows.length < 2 || largest === 0) return layOut(rows, columns);
  const free = COLUMNS - COLUMN_GAP.length - measureWidth(rows, columns);
  const width = Math.min(BAR_WIDTH.max, Math.max(BAR_WIDTH.min, free));
  return layOut(rows, [
    ...columns,
    { heading: '', format: ({ median }) => drawBar(width * ((median ?? 0) / largest)) },
  ]);
}

/** Saturated clients show the rate that they can reach. Otherwise the rate is the mean over the workload. */
function formatSentRate({ perSecond, backlog }: Row): string {
  if (backlog === undefined || backlog.trend === 'rising')
    return perSecond === undefined ? '-' : formatExactNumber(perSecond);
  const { trend, reachedPerSecond, sent, due } = backlog;
  const rate = trend === 'saturated' ? reachedPerSecond : (backlog.perSecond * sent) / due;
  return `${formatReachedRate(rate)} of ${formatExactNumber(backlog.perSecond)}`;
}

/** Draws a bar of this many columns. Only a length of 0 is invisible. */
function drawBar(length: number): string {
  const eighths = Math.ceil(8 * length);
  return '█'.repeat(Math.floor(eighths / 8)) + (EIGHTHS[eighths % 8] ?? '');
}
