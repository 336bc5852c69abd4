/** Selects what the Compare view shows first: the settings that differ, and the results that clients notice. */
import { formatMilliseconds, getImportFormat, type TraceInfo } from '../../../src-main/api/index.ts';
import { isWaitLikeOutage } from '../../../src-main/explain/wording/client-wait.ts';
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
  'time in outages': 'Time in outages',
  'new elections': 'New elections',
  [ELECTIONS_SINCE_FAULT]: 'Elections since the fault',
  acknowledged: 'Acknowledged operations',
  'acknowledged, p50': 'Median latency',
  'longest gap between answers': 'Longest gap between answers',
  'snapshots installed': 'Snapshots installed',
  findings: 'Violations found',
};
const NOTABLE_RATIO = 1.5;
const SIMILAR_DURATION_RATIO = 1.25;
/** More changed settings than this are only counted. */
const SETTINGS_MAX = 4;

/** Returns the main results from the table of metrics. A result that neither run has is left out. */
export function selectResults(table: readonly MetricGroup[]): ComparedResult[] {
  const rows = table.flatMap((group) => group.rows);
  const longest = rows.find(({ name }) => name === 'longest outage');
  return Object.entries(RESULTS).flatMap(([name, label]) => {
    const row = rows.find((one) => one.name === name);
    if (!row || (row.a === null && row.b === null)) return [];
    if (longest && isExplainedByOutages(row, longest)) return [];
    // An election that only sets up the scenario is not a result.
    if (name === 'new elections' && rows.some((one) => one.name === ELECTIONS_SINCE_FAULT)) return [];
    // A trace without findings may never have been checked, so two zeros must not look like a verdict.
    if (name === 'findings' && !row.a && !row.b) return [];
    // A longer run acknowledges more operations, even if its outage is the reason why it is longer.
    if (name === 'acknowledged' && !haveSimilarDurations(rows)) return [];
    // Similar medians prove little, because a run that stalls completes few of its slow operations.
    if (name === 'acknowledged, p50' && !isNotable(row)) return [];
    return [{ label, a: formatWithUnit(row, 'a'), b: formatWithUnit(row, 'b'), isNotable: isNotable(row) }];
  });
}

/** True if a result adds nothing to the longest outage of each run, or would seem to contradict it. */
function isExplainedByOutages(row: MetricRow, longest: MetricRow): boolean {
  if (!longest.a && !longest.b) return row.name === 'time in outages';
  // Clients with a fixed rate catch up after an outage, so similar counts would suggest that it cost nothing.
  if (row.name === 'acknowledged') return !isNotable(row);
  if (row.name !== 'longest gap between answers' || longest.certainty !== undefined) return false;
  return (['a', 'b'] as const).every(
    (side) => row[side] === null || isWaitLikeOutage(row[side], longest[side] ?? 0),
  );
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

type Settings = Pick<TraceInfo, 'protocol' | 'options' | 'groups' | 'nodes'>;

/** Names the options with which the runs started, if they differ and can be compared. */
export function describeChangedSettings(a: Settings, b: Settings): string | null {
  if (a.protocol !== b.protocol || [a, b].some(({ options }) => getImportFormat(options) !== undefined))
    return null;
  const [inA, inB] = [listSettings(a), listSettings(b)];
  // An option that only one trace records is unknown in the other.
  const changes = [...inA]
    .filter(([name, value]) => inB.has(name) && inB.get(name) !== value)
    .map(([name, value]) => `${name} from ${value} to ${inB.get(name)}`);
  if (changes.length === 0) return null;
  return changes.length > SETTINGS_MAX
    ? `The runs differ in ${changes.length} settings.`
    : `B changes ${changes.join(', and ')}.`;
}

function listSettings({ options, groups, nodes }: Settings): Map<string, string> {
  return flatten({
    'the number of nodes': nodes.length,
    bug: 'none',
    ...options,
    ranges: groups?.count ?? 1,
    'the range shown': groups?.selected ?? 0,
  });
}

/** Returns each option as text, by a name such as `electionTimeoutMs.min`. */
function flatten(options: object, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(options).flatMap(([name, value]: [string, unknown]): [string, string][] =>
      typeof value === 'object' && value !== null
        ? [...flatten(value, `${prefix}${name}.`)]
        : [[`${prefix}${name}`, String(value ?? 'none')]],
    ),
  );
}
