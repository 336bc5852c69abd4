/** Selects what a comparison shows beside its sentence: the results that clients notice. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { WRITES_MIN } from '../slowdowns/compare-writes.ts';
import { isWaitLikeOutage } from '../wording/client-wait.ts';
import { NOTABLE_RATIO } from './compare-clients.ts';
import { formatRunMetricValue, type MetricGroup, type MetricRow } from './metrics-table.ts';

/** One result of both runs, formatted with its unit. */
interface ComparedResult {
  readonly label: string;
  readonly a: string;
  readonly b: string;
  /** True if both values are exact, and one is at least 1.5 times the other. */
  readonly isNotable: boolean;
}

const ELECTIONS_SINCE_FAULT = 'new elections since the first fault';
/** The label of each result, by the name of its row in the table of metrics. */
const RESULTS: Readonly<Record<string, string>> = {
  'longest outage': 'Longest outage',
  'sum of outages': 'Sum of outages',
  'new elections': 'New elections',
  [ELECTIONS_SINCE_FAULT]: 'Elections since the fault',
  acknowledged: 'Acknowledged operations',
  'longest wait of a client': 'Longest wait',
  'snapshots installed': 'Snapshots installed',
  violations: 'Violations found',
};
const CLIENT_RESULTS = ['acknowledged', 'longest wait of a client'];
const SIMILAR_DURATION_RATIO = 1.25;

/** Returns the main results from the table of metrics. A result that neither run has is left out. */
export function selectResults(table: readonly MetricGroup[]): ComparedResult[] {
  const rows = table.flatMap((group) => group.rows);
  const longest = rows.find(({ name }) => name === 'longest outage');
  return Object.entries(RESULTS).flatMap(([name, label]) => {
    const row = rows.find((one) => one.name === name);
    if (!row || (row.a === null && row.b === null)) return [];
    if (longest && isExplainedByOutages(row, longest)) return [];
    // An election before the first fault says nothing about that fault.
    if (name === 'new elections' && rows.some((one) => one.name === ELECTIONS_SINCE_FAULT)) return [];
    // A trace without findings may never have been checked, so two zeros must not look like a verdict.
    if (name === 'violations' && !row.a && !row.b) return [];
    // A longer run acknowledges more operations, even if its outage is the reason why it is longer.
    if (name === 'acknowledged' && !haveSimilarDurations(rows)) return [];
    // A few operations say nothing about how many a cluster serves, or how fast.
    if (CLIENT_RESULTS.includes(name) && hasFewOperations(rows)) return [];
    return [{ label, a: formatWithUnit(row, 'a'), b: formatWithUnit(row, 'b'), isNotable: isNotable(row) }];
  });
}

/** True if a result adds nothing to the longest outage of each run, or would seem to contradict it. */
function isExplainedByOutages(row: MetricRow, longest: MetricRow): boolean {
  if (row.name === 'sum of outages') return row.a === longest.a && row.b === longest.b;
  if (!longest.a && !longest.b) return row.name === 'longest outage';
  // Clients with a fixed rate catch up after an outage, so similar counts would suggest that it cost nothing.
  if (row.name === 'acknowledged') return !isNotable(row);
  if (row.name !== 'longest wait of a client') return false;
  return (['a', 'b'] as const).every(
    (side) => row[side] === null || (longest[side] !== null && isWaitLikeOutage(row[side], longest[side])),
  );
}

function hasFewOperations(rows: readonly MetricRow[]): boolean {
  const { a, b } = rows.find(({ name }) => name === 'acknowledged') ?? {};
  return Math.max(a ?? 0, b ?? 0) < WRITES_MIN;
}

function haveSimilarDurations(rows: readonly MetricRow[]): boolean {
  const { a, b } = rows.find(({ name }) => name === 'duration') ?? {};
  return !a || !b || Math.max(a, b) <= SIMILAR_DURATION_RATIO * Math.min(a, b);
}

function formatWithUnit(row: MetricRow, side: 'a' | 'b'): string {
  const [value, certainty = 'exact'] = [row[side], row.certainty?.[side]];
  if (row.unit !== 'ms' || value === null || certainty === 'unknown') return formatRunMetricValue(row, side);
  return certainty === 'exact' ? formatMilliseconds(value) : `≥ ${formatMilliseconds(value, 'down')}`;
}

function isNotable({ a, b, certainty }: MetricRow): boolean {
  if (a === null || b === null || a === b || certainty !== undefined) return false;
  return Math.max(a, b) >= NOTABLE_RATIO * Math.min(a, b);
}
