/** Builds the table that compares the metrics of two runs. */
import { interpolateMedian } from '../../runtime/quantile.ts';
import { formatMeasurement } from '../../text/amounts.ts';
import {
  getMeasureCertainty,
  COST_MEASURES,
  measureCampaign,
  type MeasureCertainty,
  type RunMetricName,
} from '../../trace/model/coverage/certainty.ts';
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { OperationMetrics, ConsensusCosts } from '../../trace/model/queries/run-metrics.ts';
import { getTotalDurationNs } from '../../trace/model/time-intervals.ts';
import { listLeaderlessDurationsMs } from '../charts/distribution-metrics.ts';
import type { Latency } from '../../trace/model/load/latency.ts';
import { formatLabelledElectionTerm } from '../wording/election-times.ts';
import { formatCount } from '../wording/format.ts';
import type { ComparedRunResults } from './load-compared-run.ts';
import { measureOutages, type OutageTime } from './measure-outages.ts';

export interface RunMetricsInput
  extends
    Omit<ComparedRunResults, 'writes' | 'findings' | 'actions'>,
    Partial<Pick<ComparedRunResults, 'findings'>> {
  /** Null until the cost metrics have loaded. */
  readonly costs: ConsensusCosts | null;
}

export interface MetricRow {
  readonly name: string;
  readonly a: number | null;
  readonly b: number | null;
  /** The unit of the values. `mean` stands for an average per command or per write. */
  readonly unit: 'count' | 'mean' | 'ms' | 's';
  /**
   * Whether each value is exact, a lower bound or unknown (in which case it is null). Absent if both values
   * are exact.
   */
  readonly certainty?: Readonly<Record<'a' | 'b', MeasureCertainty>>;
}

export interface MetricGroup {
  readonly title: string;
  readonly rows: readonly MetricRow[];
}

/** The maximum number of elections listed individually, since a run may have thousands. */
const ELECTIONS_SHOWN = 12;

/** Marks each value of a row as a lower bound or as unknown, according to what its trace records. */
type Qualify = (measure: RunMetricName, row: MetricRow) => MetricRow;

function qualifier(runA: RunMetricsInput, runB: RunMetricsInput): Qualify {
  return (measure, row) => {
    const a = getMeasureCertainty(measure, runA.info.coverage, row.a);
    const b = getMeasureCertainty(measure, runB.info.coverage, row.b);
    if (a === 'exact' && b === 'exact') return row;
    return {
      ...row,
      a: a === 'unknown' ? null : row.a,
      b: b === 'unknown' ? null : row.b,
      certainty: { a, b },
    };
  };
}

export function buildMetricsTable(a: RunMetricsInput, b: RunMetricsInput): MetricGroup[] {
  const qualify = qualifier(a, b);
  const row = (
    name: string,
    of: (run: RunMetricsInput) => number | null,
    unit: MetricRow['unit'] = 'count',
    measure?: RunMetricName,
  ): MetricRow => {
    const plain = { name, a: of(a), b: of(b), unit };
    return measure === undefined ? plain : qualify(measure, plain);
  };
  const timeRow = (name: string, of: (run: RunMetricsInput) => OutageTime | null): MetricRow =>
    toTimeRow(name, of(a), of(b));
  const [inA, inB] = [getVocabulary(a.info.protocol), getVocabulary(b.info.protocol)];
  const led = [inA, inB].filter(({ isLed }) => isLed);
  const splitVotes = [...new Set(led.map((words) => words.splitVotes))].join(' or ');
  return [
    {
      title: `Cost${getScopeOfTotals(a)}`,
      rows: COSTS.map(([name, of, unit]) => row(name, (run) => getCost(run, of), unit, COST_MEASURES[of])),
    },
    {
      title: a.forkNs === undefined ? 'Run' : 'Since the fork point',
      rows: [
        row('duration', ({ info, forkNs = 0 }) => (info.durationNs - forkNs) / 1e9, 's', 'duration'),
        row('nodes', ({ info }) => info.nodes.length, 'count', 'nodes'),
        // Raft terms and Paxos ballots are not comparable, so show the row for the highest term only if both
        // runs use terms or both use ballots.
        ...(inA === inB ? [qualify('highestTerm', termRow(a, b, inA))] : []),
        row(
          'faults',
          ({ info, faults, forkNs }) => (forkNs === undefined ? info.faults : faults.length),
          'count',
          'faults',
        ),
        timeRow('longest outage', (run) => measureOutages(run).longest),
        timeRow('sum of outages', (run) => measureOutages(run).sum),
        ...(a.setup.length + b.setup.length > 0
          ? [row('leader setup, not counted', ({ setup }) => getTotalDurationNs(setup) / 1e6, 'ms')]
          : []),
        ...(a.snapshotsInstalled || b.snapshotsInstalled
          ? [row('snapshots installed', ({ snapshotsInstalled }) => snapshotsInstalled ?? null)]
          : []),
        row('violations', ({ info, findings = [], forkNs }) =>
          forkNs === undefined ? info.findings : findings.length,
        ),
        row('gaps', ({ info }) => info.gaps),
      ],
    },
    ...(inA.isLed && inB.isLed ? [] : [ballotRows(a, b)]),
    ...(inA.isLed || inB.isLed
      ? [
          {
            title: 'Elections',
            rows: [
              row(
                'elections',
                ifLeaderBased(({ elections }) => elections.length),
                'count',
                'elections',
              ),
              row('new elections', ifLeaderBased(countNewElections), 'count', 'elections'),
              row(
                'new elections won by another node',
                ifLeaderBased(countReplacedLeaders),
                'count',
                'elections',
              ),
              ...(hasElectionsBeforeFaults(a, b)
                ? [
                    row(
                      'new elections since the first fault',
                      ifLeaderBased(countElectionsSinceFault),
                      'count',
                      'elections',
                    ),
                  ]
                : []),
              row(
                splitVotes,
                ifLeaderBased(({ elections }) => sum(elections.map(({ splitVotes }) => splitVotes))),
                'count',
                'splitVotes',
              ),
              timeRow('median time without a working leader', (run) =>
                measureLeaderless(run, interpolateMedian),
              ),
              timeRow('longest time without a working leader', (run) => measureLeaderless(run, maximum)),
              row('median detection', medianPhase('detectionMs'), 'ms', 'detection'),
              timeRow('median campaign', (run) =>
                measureMedianCampaign(
                  run,
                  run.elections.filter(({ previousLeader }) => previousLeader !== null),
                ),
              ),
              row('median first commit', medianPhase('firstCommitMs'), 'ms', 'firstCommit'),
            ],
          },
        ]
      : []),
    ...electionGroups(a, b),
    {
      title: 'Operations',
      rows: operationRows(a, b).map((one) => qualify('operations', one)),
    },
    {
      title: 'Clients in the measured time',
      rows: [
        row('measured time', ({ clients }) => getTotalDurationNs([clients.window]) / 1e9, 's', 'duration'),
        ...(['write', 'read'] as const)
          .filter((kind) => a.clients[`${kind}s`].count + b.clients[`${kind}s`].count > 0)
          .flatMap((kind) => [
            timeRow(`${kind} latency, median`, (run) => measureLatency(run, run.clients[`${kind}s`].p50)),
            timeRow(`${kind} latency, p99`, (run) => measureLatency(run, run.clients[`${kind}s`].p99)),
          ]),
        timeRow('longest wait of a client', measureLongestWait),
        row('writes per second', ({ clients }) => clients.throughput, 'mean', 'latency'),
      ],
    },
    { title: 'Messages sent', rows: messageRows(a, b).map((one) => qualify('messages', one)) },
  ];
}

/** Marks the groups that count the whole run although the comparison begins at a fork point. */
function getScopeOfTotals({ forkNs }: RunMetricsInput): string {
  return forkNs === undefined ? '' : ', including the time before the fork point';
}

function toTimeRow(name: string, a: OutageTime | null, b: OutageTime | null): MetricRow {
  const toMs = (time: OutageTime | null): number | null =>
    time === null || time.certainty === 'unknown' ? null : time.ns / 1e6;
  const certainty = { a: a?.certainty ?? 'exact', b: b?.certainty ?? 'exact' };
  const isExact = certainty.a === 'exact' && certainty.b === 'exact';
  return { name, a: toMs(a), b: toMs(b), unit: 'ms', ...(isExact ? {} : { certainty }) };
}

/** Returns a statistic of the periods without a leader, or null if there are none. An open period can make it a bound. */
function measureLeaderless(
  { leaderless, info }: RunMetricsInput,
  statistic: (values: number[]) => number | null,
): OutageTime | null {
  const [ms = null, mostMs] = [getMeasuredEndNs(info), Infinity].map((endNs) =>
    statistic(listLeaderlessDurationsMs(leaderless, endNs)),
  );
  const recorded = getMeasureCertainty('leaderless', info.coverage, ms ?? 0);
  if (ms === null) return recorded === 'exact' ? null : { ns: 0, certainty: 'unknown' };
  return { ns: ms * 1e6, certainty: recorded === 'exact' && mostMs !== ms ? 'at-least' : recorded };
}

/** Counts the elections that replaced or re-elected a leader. A run's first election usually does neither. */
function countNewElections({ elections, forkNs }: RunMetricsInput): number {
  return elections.filter(({ previousLeader }) => previousLeader !== null || forkNs !== undefined).length;
}

function countReplacedLeaders({ elections }: RunMetricsInput): number {
  return elections.filter(
    ({ previousLeader, leader }) => previousLeader !== null && previousLeader !== leader,
  ).length;
}

function countElectionsSinceFault(run: RunMetricsInput): number {
  const faultNs = run.faults[0]?.fromNs ?? 0;
  return countNewElections({
    ...run,
    elections: run.elections.filter(({ electedNs }) => electedNs >= faultNs),
  });
}

/** True if both runs have faults, and one had a new election before them. */
function hasElectionsBeforeFaults(...runs: RunMetricsInput[]): boolean {
  return (
    runs.every(({ faults }) => faults.length > 0) &&
    runs.some((run) => countElectionsSinceFault(run) < countNewElections(run))
  );
}

/** Wraps a metric so that it is null for basic Paxos, which has no elections. */
function ifLeaderBased(of: (run: RunMetricsInput) => number): (run: RunMetricsInput) => number | null {
  return (run) => (getVocabulary(run.info.protocol).isLed ? of(run) : null);
}

/**
 * Returns the table rows with the ballot counts of basic Paxos. The values are null for a run of a
 * leader-based protocol.
 */
function ballotRows(a: RunMetricsInput, b: RunMetricsInput): MetricGroup {
  const row = (name: string, of: 'chosen' | 'outbid'): MetricRow => {
    const [inA, inB] = [a, b].map(({ ballots }) => (ballots ? sum(ballots.map((one) => one[of])) : null));
    return { name, a: inA ?? null, b: inB ?? null, unit: 'count' };
  };
  return {
    title: `Ballots${getScopeOfTotals(a)}`,
    rows: [row('ballots chosen', 'chosen'), row('ballots preempted', 'outbid')],
  };
}

/**
 * Returns a function that computes the median duration of an election phase. Only elections that replaced a
 * leader are included, because the duration of a run's first election includes node startup.
 */
function medianPhase(what: 'detectionMs' | 'firstCommitMs') {
  return ({ elections }: RunMetricsInput): number | null =>
    interpolateMedian(
      elections.flatMap((election) => {
        const ms = election[what];
        return election.previousLeader === null || ms === null ? [] : [ms];
      }),
    );
}

/** Returns the median campaign of some elections of a run. It is exact only if each of the campaigns is. */
function measureMedianCampaign(
  { info }: RunMetricsInput,
  elections: readonly ElectionRow[],
): OutageTime | null {
  const campaigns = elections.map((election) => measureCampaign(election, info.coverage));
  const ms = interpolateMedian(campaigns.map((campaign) => campaign.ms));
  const recorded = getMeasureCertainty('campaign', info.coverage, ms);
  if (ms === null) return recorded === 'unknown' ? { ns: 0, certainty: recorded } : null;
  const isExact = campaigns.every(({ certainty }) => certainty === 'exact');
  return { ns: ms * 1e6, certainty: isExact ? 'exact' : recorded };
}

const FAILOVER_COSTS: readonly (keyof ConsensusCosts)[] = ['changeMessages', 'changeBytes'];

/** If only the setup changed the leader, the query measures that change, which was no failover. */
function getCost({ costs, setup, leaderless }: RunMetricsInput, name: keyof ConsensusCosts): number | null {
  const isOfSetup = FAILOVER_COSTS.includes(name) && setup.length > 0 && leaderless.length === 0;
  return isOfSetup ? null : (costs?.[name] ?? null);
}

/** The cost metrics: label, key in `ConsensusCosts`, and unit. */
const COSTS: readonly (readonly [name: string, of: keyof ConsensusCosts, unit: MetricRow['unit']])[] = [
  ['messages per command', 'messages', 'mean'],
  ['bytes per command', 'bytes', 'mean'],
  ['round trips per write', 'roundTrips', 'mean'],
  ['fsyncs per command', 'syncs', 'mean'],
  ['election messages at the failover', 'changeMessages', 'count'],
  ['election bytes at the failover', 'changeBytes', 'count'],
  ['slots recovered', 'slotsRecovered', 'count'],
  ['no-ops', 'noOps', 'count'],
];

/**
 * Returns the table row for the highest term reached. A Paxos ballot consists of a round and a node, and only
 * the round is compared.
 */
function termRow(a: RunMetricsInput, b: RunMetricsInput, { term, number }: ProtocolVocabulary): MetricRow {
  const [inA, inB] = [a, b].map(({ figures }) => parseInt(number(figures.termMax), 10));
  return {
    name: term === 'ballot' ? 'highest round' : `highest ${term}`,
    a: inA ?? null,
    b: inB ?? null,
    unit: 'count',
  };
}

/** Returns one group per election, pairing the nth election of run A with the nth election of run B. */
function electionGroups(runA: RunMetricsInput, runB: RunMetricsInput): MetricGroup[] {
  const [a, b] = [runA.elections, runB.elections];
  const qualify = qualifier(runA, runB);
  const who = ({ info }: RunMetricsInput, row: ElectionRow | undefined): string => {
    const words = getVocabulary(info.protocol);
    return row ? `${row.leader} in ${formatLabelledElectionTerm(row, words)}` : 'none';
  };
  const shown = Math.min(Math.max(a.length, b.length), ELECTIONS_SHOWN);
  return Array.from({ length: shown }, (_, at) => {
    const [inA, inB] = [a[at], b[at]];
    const row = (
      name: string,
      of: (election: ElectionRow) => number | null,
      measure: RunMetricName,
    ): MetricRow => qualify(measure, { name, a: inA ? of(inA) : null, b: inB ? of(inB) : null, unit: 'ms' });
    return {
      title: `Election ${at + 1}: ${who(runA, inA)} / ${who(runB, inB)}`,
      rows: [
        row('total', getLeaderlessTimeMs, 'leaderless'),
        row('detection', ({ detectionMs }) => detectionMs, 'detection'),
        toTimeRow(
          'campaign',
          measureMedianCampaign(runA, inA ? [inA] : []),
          measureMedianCampaign(runB, inB ? [inB] : []),
        ),
        row('first commit', ({ firstCommitMs }) => firstCommitMs, 'firstCommit'),
        toTimeRow('longest wait', measureFailoverWait(runA, inA), measureFailoverWait(runB, inB)),
      ],
    };
  });
}

const OUTCOMES: [OperationMetrics['outcome'], string][] = [
  ['ok', 'acknowledged'],
  ['fail', 'failed'],
  ['unknown', 'unknown'],
  ['open', 'never completed'],
];

function operationRows(a: RunMetricsInput, b: RunMetricsInput): MetricRow[] {
  const count = ({ figures }: RunMetricsInput, outcome: OperationMetrics['outcome']): number =>
    figures.operations.find((row) => row.outcome === outcome)?.count ?? 0;
  return OUTCOMES.map(([outcome, name]) => ({
    name,
    a: count(a, outcome),
    b: count(b, outcome),
    unit: 'count',
  }));
}

function measureLatency({ info }: RunMetricsInput, latency: Latency | null): OutageTime | null {
  const certainty = getMeasureCertainty('latency', info.coverage);
  if (certainty === 'unknown') return { ns: 0, certainty };
  return latency && { ns: latency.ns, certainty: latency.isLowerBound ? 'at-least' : certainty };
}

function measureLongestWait(run: RunMetricsInput): OutageTime | null {
  const wait = run.clients.longestWait;
  return measureLatency(run, wait && { ns: wait.waitedNs, isLowerBound: wait.isOpen });
}

function measureFailoverWait(
  { info }: RunMetricsInput,
  election: ElectionRow | undefined,
): OutageTime | null {
  const { downtimeMs: ms = null, isDowntimeOpen } = election ?? {};
  const certainty = getMeasureCertainty('downtime', info.coverage, ms);
  if (ms === null) return certainty === 'unknown' ? { ns: 0, certainty } : null;
  return { ns: ms * 1e6, certainty: certainty === 'exact' && isDowntimeOpen ? 'at-least' : certainty };
}

function messageRows(a: RunMetricsInput, b: RunMetricsInput): MetricRow[] {
  const sent = (run: RunMetricsInput): Map<string, number> =>
    new Map(run.figures.messages.map((row) => [row.type, row.sent]));
  const [inA, inB] = [sent(a), sent(b)];
  const types = [...new Set([...inA.keys(), ...inB.keys()])];
  return [
    { name: 'all', a: sum([...inA.values()]), b: sum([...inB.values()]), unit: 'count' },
    ...types.map((type): MetricRow => ({
      name: type,
      a: inA.get(type) ?? 0,
      b: inB.get(type) ?? 0,
      unit: 'count',
    })),
  ];
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function maximum(values: readonly (number | null)[]): number | null {
  return values.reduce(
    (high, value) => (value !== null && (high === null || value > high) ? value : high),
    null,
  );
}

/** Formats a value without its unit. The unit is in the row label, which makes the column easier to scan. */
export function formatMetricValue(value: number | null, unit: MetricRow['unit']): string {
  if (value === null) return '–';
  if (unit === 'count') return formatCount(value);
  if (unit === 'mean') return formatCount(value < 100 ? Number(value.toFixed(2)) : Math.round(value));
  return formatMeasurement(value);
}

/** Formats the value of one run as `12.3`, `≥ 12.3` or `unknown`. */
export function formatRunMetricValue(row: MetricRow, side: 'a' | 'b'): string {
  const certainty = row.certainty?.[side] ?? 'exact';
  if (certainty === 'unknown') return 'unknown';
  const value = row[side];
  if (certainty === 'exact' || value === null) return formatMetricValue(value, row.unit);
  // A lower bound is rounded down to the last digit that is shown.
  const unit = 10 ** (formatMetricValue(value, row.unit).split('.')[1]?.length ?? 0);
  return `≥ ${formatMetricValue(Math.floor(value * unit + 1e-6) / unit, row.unit)}`;
}

/** Returns the row label with its unit, such as `detection, ms`. */
export function formatMetricRowLabel({ name, unit }: MetricRow): string {
  return unit === 'count' || unit === 'mean' ? name : `${name}, ${unit}`;
}

/**
 * Formats B − A, such as `+12.3` or `−4`. Returns a dash unless both values are exact, and `same` if they are
 * displayed identically.
 */
export function formatDifference({ a, b, unit, certainty }: MetricRow): string {
  if (a === null || b === null || certainty !== undefined) return '–';
  if (formatMetricValue(a, unit) === formatMetricValue(b, unit)) return 'same';
  // Use the same precision for the difference as for the values.
  const isWhole = unit === 'mean' && Math.max(a, b) >= 100;
  const text = formatMetricValue(isWhole ? Math.round(Math.abs(b - a)) : Math.abs(b - a), unit);
  return `${b > a ? '+' : '−'}${text}`;
}

/** Formats B ÷ A, such as `×1.25`, or `÷917` if B is far smaller. Returns an empty string if the ratio is not meaningful. */
export function formatRatio({ a, b, unit, certainty }: MetricRow): string {
  if (certainty !== undefined) return '';
  if (
    a === null ||
    b === null ||
    a <= 0 ||
    b <= 0 ||
    formatMetricValue(a, unit) === formatMetricValue(b, unit)
  )
    return '';
  const [sign, ratio] = b < a / 10 ? ['÷', a / b] : ['×', b / a];
  return `${sign}${ratio >= 100 ? formatCount(Math.round(ratio)) : Number(ratio.toPrecision(3))}`;
}
