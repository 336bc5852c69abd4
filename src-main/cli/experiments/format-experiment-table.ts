/** Formats the main table of an experiment: the primary measure at each grid point, with a bar for its median. */
import { isOverloaded, type Row } from '../../experiments/conclusion/rows.ts';
import { LATENCY_MEASURES } from '../../experiments/measures/latency-measures.ts';
import { formatMeasureValue, formatMedianDifference } from '../../experiments/model/measure-amounts.ts';
import {
  formatConfidenceInterval,
  type MeasureStatistics,
  type MeasureTitleAndUnit,
} from '../../experiments/model/results.ts';
import { formatExactNumber, formatReachedRate } from '../../text/amounts.ts';
import { measureColumns } from '../../text/measure-columns.ts';
import { COLUMNS } from '../format-answer.ts';
import { COLUMN_GAP, formatTextTable } from '../table.ts';

export interface TableRow extends Row {
  readonly statistics: MeasureStatistics | undefined;
}

interface Column {
  readonly heading: string;
  format(row: TableRow): string;
}

const BAR_WIDTH = { min: 6, max: 24 } as const;
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

export function formatExperimentTable(
  rows: readonly TableRow[],
  measure: MeasureTitleAndUnit,
  { quantiles, showsDifference }: { quantiles: readonly number[]; showsDifference: boolean },
): string {
  const unit = measure.unit === 'count' ? '' : measure.unit;
  const format = (value: number | null = null): string => (value === null ? '-' : formatMeasureValue(value));
  /** Without a median, the other statistics would describe only the few trials that have a value. */
  const createColumn = (heading: string, read: (statistics: MeasureStatistics) => string | null): Column => ({
    heading,
    format: ({ median, statistics }) =>
      (median === null || statistics === undefined ? null : read(statistics)) ?? '-',
  });
  const columns: Column[] = [
    ...Object.keys(rows[0]?.labels ?? {}).map((name): Column => ({
      heading: name,
      format: ({ labels }) => String(labels[name]),
    })),
    ...(rows.some(({ backlog }) => backlog) ? [{ heading: 'sent per second', format: formatSentRate }] : []),
    {
      heading: unit === '' ? 'median' : `median (${unit})`,
      format: (row) => {
        const { median, medianAtLeast } = row;
        if (isOverloaded(row)) return 'overloaded';
        return median === null && medianAtLeast !== null
          ? `≥ ${format(Math.floor(medianAtLeast))}`
          : format(median);
      },
    },
    createColumn('95% interval', ({ medianFrom, medianTo }) =>
      formatConfidenceInterval({ from: medianFrom, to: medianTo }, format),
    ),
    ...quantiles
      .filter((percent) => percent !== 50)
      .map((percent) => createColumn(`p${percent}`, (found) => format(found.quantiles[`p${percent}`]))),
  ];
  if (rows.some(({ latencyParts }) => latencyParts))
    columns.push(
      { heading: 'client wait', format: ({ latencyParts }) => format(latencyParts?.queuedMs) },
      { heading: 'answer', format: ({ latencyParts }) => format(latencyParts?.answerMs) },
    );
  if (rows.some(({ timedOut }) => timedOut > 0))
    columns.push({
      heading: LATENCY_MEASURES.has(measure.id) ? 'lower bounds' : 'timed out',
      format: ({ timedOut }) => format(timedOut),
    });
  if (showsDifference)
    columns.push(
      createColumn('difference', ({ comparison }) => comparison && formatMedianDifference(comparison, unit)),
    );
  const layOut = (some: readonly Column[]): string =>
    formatTextTable([
      some.map(({ heading }) => heading),
      ...rows.map((row) => some.map((column) => column.format(row))),
    ]);

  const withoutBars = layOut(columns);
  const largest = Math.max(...rows.map(({ median }) => median ?? 0));
  if (rows.length < 2 || largest === 0) return withoutBars;
  const free = COLUMNS - COLUMN_GAP.length - Math.max(...withoutBars.split('\n').map(measureColumns));
  const width = Math.min(BAR_WIDTH.max, Math.max(BAR_WIDTH.min, free));
  return layOut([
    ...columns,
    { heading: '', format: ({ median }) => drawBar(width * ((median ?? 0) / largest)) },
  ]);
}

/** Saturated clients show the rate that they can reach. Otherwise the rate is the mean over the workload. */
function formatSentRate({ perSecond, backlog }: Row): string {
  if (backlog === undefined) return perSecond === undefined ? '-' : formatExactNumber(perSecond);
  const { trend, reachedPerSecond, sent, due } = backlog;
  const rate = trend === 'saturated' ? reachedPerSecond : (backlog.perSecond * sent) / due;
  return `${formatReachedRate(rate)} of ${formatExactNumber(backlog.perSecond)}`;
}

/** Draws a bar of this many columns. Only a length of 0 is invisible. */
function drawBar(length: number): string {
  const eighths = Math.ceil(8 * length);
  return '█'.repeat(Math.floor(eighths / 8)) + (EIGHTHS[eighths % 8] ?? '');
}
