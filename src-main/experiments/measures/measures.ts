/**
 * The registry of all measures, the quantities that experiments can report. Their definitions are in
 * `definitions.ts` and their queries in `sql.ts`.
 */
import { parseRecordedCommand } from '../../trace/model/parse-recorded-command.ts';
import { FULL_COVERAGE } from '../../trace/model/coverage.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { readQuorums, type Quorums } from '../../trace/model/quorums.ts';
import { readCoverageTable } from '../../trace/coverage-rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { ElectionGauge } from './elections.ts';
import { supportedReading } from './evidence.ts';
import type { Gauge, MeasureReading } from './gauge.ts';
import {
  needsLostLeader,
  needsOperations,
  needsRecovery,
  needsMultipleNodes,
  needsSnapshots,
  needsStaleReads,
  needsWrites,
} from './requirements.ts';
import { readMeasuresFromTrace } from './from-trace.ts';
import type { MeasureId } from './definitions.ts';

export interface Measure {
  readonly id: MeasureId;
  readonly title: string;
  readonly unit: 'ms' | 'count' | 'bytes' | 'per second';
  /** For counts only: the name of the derived rate, which is the fraction of trials with a count above 0. */
  readonly rate?: string;
  /** Returns the reason why a scenario cannot produce this measure, or undefined if it can. */
  readonly missing: (scenario: Scenario) => string | undefined;
  /** Set if the measure requires a protocol that elects a leader. */
  readonly needsLeader?: true;
  /**
   * A class that computes the measure from the events while the trial runs. If absent, the trial is recorded
   * and the measure is computed from its trace with SQL.
   */
  readonly gauge?: new (quorums: Quorums) => Gauge;
}

const LEADER_CHANGE = { missing: needsLostLeader, needsLeader: true } as const;
const ELECTIONS = { gauge: ElectionGauge, ...LEADER_CHANGE };

const needsCommands = (scenario: Scenario): string | undefined =>
  needsMultipleNodes(scenario) ?? needsOperations(scenario);

const ALL: readonly Measure[] = [
  { id: 'leaderless', title: 'Leaderless time', unit: 'ms', ...ELECTIONS },
  { id: 'election', title: 'Time to elect a new leader', unit: 'ms', ...ELECTIONS },
  { id: 'detection', title: 'Time to detect the lost leader', unit: 'ms', ...ELECTIONS },
  { id: 'campaign', title: 'Time from first candidacy to new leader', unit: 'ms', ...ELECTIONS },
  { id: 'firstCommit', title: 'Time from new leader to first commit', unit: 'ms', ...ELECTIONS },
  {
    id: 'downtime',
    title: 'Client downtime',
    unit: 'ms',
    ...ELECTIONS,
    missing: (scenario) => needsLostLeader(scenario) ?? needsOperations(scenario),
  },
  {
    id: 'outage',
    title: 'Time until a new request is served after the crash',
    unit: 'ms',
    missing: (scenario) => needsLostLeader(scenario) ?? needsOperations(scenario),
  },
  { id: 'splitVotes', title: 'Split votes', unit: 'count', rate: 'splitVoteRate', ...ELECTIONS },
  { id: 'termsWithoutLeader', title: 'Terms without a leader', unit: 'count', ...ELECTIONS },
  { id: 'commitLatency', title: 'Write latency, median', unit: 'ms', missing: needsWrites },
  { id: 'commitLatencyP99', title: 'Write latency, 99th percentile', unit: 'ms', missing: needsWrites },
  { id: 'throughput', title: 'Write throughput', unit: 'per second', missing: needsWrites },
  { id: 'lostWrites', title: 'Acknowledged writes lost', unit: 'count', missing: needsWrites },
  { id: 'messagesPerCommand', title: 'Messages per command', unit: 'count', missing: needsCommands },
  { id: 'bytesPerCommand', title: 'Bytes per command', unit: 'bytes', missing: needsCommands },
  { id: 'syncsPerCommand', title: 'Fsyncs per command', unit: 'count', missing: needsOperations },
  {
    id: 'ballotsPerDecision',
    title: 'Ballots per committed entry',
    unit: 'count',
    missing: () => undefined,
  },
  { id: 'proposers', title: 'Servers whose proposals were chosen', unit: 'count', missing: needsOperations },
  {
    id: 'electedBehind',
    title: 'Entries that a new leader lacked',
    unit: 'count',
    ...LEADER_CHANGE,
  },
  { id: 'messagesPerHeartbeat', title: 'Messages per heartbeat', unit: 'count', missing: needsMultipleNodes },
  { id: 'bytesPerHeartbeat', title: 'Bytes per heartbeat', unit: 'bytes', missing: needsMultipleNodes },
  {
    id: 'messagesPerDecision',
    title: 'Messages per committed entry',
    unit: 'count',
    missing: needsMultipleNodes,
  },
  { id: 'bytesPerDecision', title: 'Bytes per committed entry', unit: 'bytes', missing: needsMultipleNodes },
  { id: 'messagesPerElection', title: 'Messages per election', unit: 'count', ...LEADER_CHANGE },
  { id: 'bytesPerElection', title: 'Bytes per election', unit: 'bytes', ...LEADER_CHANGE },
  {
    id: 'messagesPerLeaderChange',
    title: 'Messages per leader change',
    unit: 'count',
    ...LEADER_CHANGE,
  },
  {
    id: 'bytesPerLeaderChange',
    title: 'Bytes per leader change',
    unit: 'bytes',
    ...LEADER_CHANGE,
  },
  {
    id: 'electionRoundTrips',
    title: 'Round trips per election',
    unit: 'count',
    missing: needsMultipleNodes,
    needsLeader: true,
  },
  {
    id: 'recoveryRoundTrips',
    title: 'Round trips until a new leader commits',
    unit: 'count',
    missing: needsMultipleNodes,
    needsLeader: true,
  },
  {
    id: 'commitRoundTrips',
    title: 'Round trips between servers per write',
    unit: 'count',
    missing: (scenario) => needsMultipleNodes(scenario) ?? needsWrites(scenario),
  },
  {
    id: 'toleratedFailures',
    title: 'Servers down while writes succeeded',
    unit: 'count',
    missing: needsWrites,
  },
  { id: 'catchUp', title: 'Catch-up time after recovery', unit: 'ms', missing: needsRecovery },
  { id: 'staleness', title: 'Maximum staleness of reads', unit: 'ms', missing: needsStaleReads },
  { id: 'syncsPerDecision', title: 'Fsyncs per committed entry', unit: 'count', missing: () => undefined },
  {
    id: 'logSyncsPerDecision',
    title: 'Log fsyncs per committed entry',
    unit: 'count',
    missing: () => undefined,
  },
  { id: 'snapshots', title: 'Snapshots saved', unit: 'count', missing: needsSnapshots },
  { id: 'entriesPerSnapshot', title: 'Entries between snapshots', unit: 'count', missing: needsSnapshots },
  { id: 'logGaps', title: 'Gaps in logs', unit: 'count', missing: () => undefined },
  {
    id: 'slotsRecovered',
    title: 'Slots that a new leader recovered',
    unit: 'count',
    missing: needsLostLeader,
  },
  { id: 'noOps', title: 'No-op entries', unit: 'count', missing: needsMultipleNodes },
  { id: 'redirections', title: 'Requests redirected to the leader', unit: 'count', missing: needsOperations },
];

export const MEASURES: ReadonlyMap<string, Measure> = new Map(ALL.map((measure) => [measure.id, measure]));

/** True if any of these measures requires a recorded trace. */
export function requiresTrace(ids: readonly string[]): boolean {
  return ids.some((id) => MEASURES.get(id)?.gauge === undefined);
}

/** Collects the requested measures for one trial. */
export class MeasureCollector {
  readonly #ids: readonly string[];
  readonly #gauges: readonly Gauge[];
  #endNs: Nanoseconds = 0;
  #isOver = false;

  /** @param options The protocol options of the trial. */
  constructor(ids: readonly string[], options: object) {
    this.#ids = ids;
    const kinds = new Set(ids.map((id) => MEASURES.get(id)?.gauge).filter((kind) => kind !== undefined));
    const quorums = readQuorums(options);
    this.#gauges = [...kinds].map((GaugeOfKind) => new GaugeOfKind(quorums));
  }

  /** The event kinds that must be passed to `feed`. */
  get kinds(): ReadonlySet<EventKind> {
    return new Set<EventKind>(['operator', ...this.#gauges.flatMap(({ kinds }) => [...kinds])]);
  }

  /** Processes the next event. Events after the last step belong to the shutdown and are ignored. */
  feed(event: TraceEvent): void {
    if (this.#isOver) return;
    this.#endNs = event.atNs;
    this.#isOver = event.kind === 'operator' && parseRecordedCommand(event.command)?.kind === 'end';
    for (const gauge of this.#gauges) if (gauge.kinds.has(event.kind)) gauge.feed(event);
  }

  /**
   * Returns the readings, keyed by measure id.
   *
   * @param trace The trial's trace. Without it, measures that are computed with SQL are null.
   */
  read(trace?: SqliteDatabase): Record<string, MeasureReading> {
    const asked = this.#ids.filter((id) => MEASURES.get(id)?.gauge === undefined);
    const all = trace === undefined ? {} : readMeasuresFromTrace(trace, asked);
    for (const gauge of this.#gauges) Object.assign(all, gauge.read(this.#endNs));
    const coverage = trace === undefined ? FULL_COVERAGE : readCoverageTable(trace);
    return Object.fromEntries(
      this.#ids.map((id) => [id, supportedReading(id as MeasureId, all[id] ?? null, coverage)]),
    );
  }
}
