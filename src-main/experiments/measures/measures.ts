/**
 * The registry of all measures, the quantities that experiments can report. Their definitions are in
 * `definitions.ts` and their queries in `sql.ts`.
 */
import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import { OperationLog } from '../../trace/model/load/operation-log.ts';
import { FULL_COVERAGE } from '../../trace/model/coverage/coverage.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import { readCoverageTable } from '../../trace/coverage-rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { toClientValues } from './clients.ts';
import { FAILED_NODES, FailoverMetricsCollector } from './elections.ts';
import { adjustForMissingTraceData } from './evidence.ts';
import type { MeasuredValue } from './measured-value.ts';
import { MessageRateCollector } from './message-rate.ts';
import {
  checkScenarioDisruptsLeader,
  checkScenarioHasOperations,
  checkScenarioHasReads,
  checkScenarioHasRecovery,
  checkScenarioHasMultipleNodes,
  checkScenarioTakesSnapshots,
  checkScenarioHasWrites,
} from './requirements.ts';
import { readMeasuresFromTrace } from './from-trace.ts';
import { selectStoredValues } from './stored-values.ts';
import type { MeasureId, OneGroupMeasureId } from './definitions.ts';

interface MeasureDefinition {
  readonly id: MeasureId;
  readonly title: string;
  readonly unit: 'ms' | 'count' | 'bytes' | 'per second' | '%';
  /**
   * For a measure that is a count, the name under which to report the fraction of trials whose count is above
   * 0.
   */
  readonly rate?: string;
  /** Returns the reason why a scenario cannot produce this measure, or undefined if it can. */
  readonly missing: (scenario: Scenario) => string | undefined;
  /** Set if the measure describes a cluster with many Raft groups. The other measures describe one group. */
  readonly needsGroups?: true;
  /** Set if a measure of one group is also defined for many. */
  readonly allowsGroups?: true;
  /** Set if the measure requires a protocol that elects a leader. */
  readonly needsLeader?: true;
  /** Set if a trial with a failed step has no value, because a count of 0 would claim that the steps did no harm. */
  readonly needsAllSteps?: true;
  /** The title in a cluster with many Raft groups, if it differs. */
  readonly groupTitle?: string;
  /** The title in results that have an earlier revision, if it differs. */
  readonly formerTitle?: string;
  /**
   * Set if the measure is computed from the events while the trial runs. Otherwise the trial is recorded,
   * and the measure is computed from its trace with SQL or, for `lostWrites`, by the checks.
   */
  readonly isUntraced?: true;
}

const LEADER_CHANGE = { missing: checkScenarioDisruptsLeader, needsLeader: true } as const;
const ELECTIONS = { isUntraced: true, ...LEADER_CHANGE } as const;
const WRITES = { isUntraced: true, missing: checkScenarioHasWrites } as const;
const WRITE_LATENCY = { ...WRITES, unit: 'ms', allowsGroups: true } as const;
const READ_LATENCY = { ...WRITE_LATENCY, missing: checkScenarioHasReads } as const;

const needsCommands = (scenario: Scenario): string | undefined =>
  checkScenarioHasMultipleNodes(scenario) ?? checkScenarioHasOperations(scenario);

const ALL: readonly MeasureDefinition[] = [
  {
    id: 'unavailable',
    title: 'Total time in outages',
    unit: 'ms',
    isUntraced: true,
    missing: () => undefined,
    needsAllSteps: true,
    allowsGroups: true,
  },
  { id: 'leaderless', title: 'Time without a working leader', unit: 'ms', ...ELECTIONS },
  { id: 'election', title: 'Time to elect a new leader', unit: 'ms', ...ELECTIONS },
  { id: 'detection', title: 'Time to detect the lost leader', unit: 'ms', ...ELECTIONS },
  { id: 'campaign', title: 'Time from first candidacy to new leader', unit: 'ms', ...ELECTIONS },
  { id: 'firstCommit', title: 'Time from new leader to first commit', unit: 'ms', ...ELECTIONS },
  {
    id: 'downtime',
    title: 'Longest wait of a client',
    formerTitle: 'Time that clients waited',
    unit: 'ms',
    isUntraced: true,
    missing: checkScenarioHasOperations,
    allowsGroups: true,
  },
  {
    id: 'outage',
    title: 'Time until a new request succeeds',
    unit: 'ms',
    missing: (scenario) => checkScenarioDisruptsLeader(scenario) ?? checkScenarioHasOperations(scenario),
  },
  {
    id: 'splitVotes',
    title: 'Terms with two or more candidates and no winner',
    unit: 'count',
    rate: 'splitVoteRate',
    ...ELECTIONS,
  },
  { id: 'termsWithoutLeader', title: 'Terms without a leader', unit: 'count', ...ELECTIONS },
  {
    id: 'leaderChanges',
    title: 'Leader changes',
    unit: 'count',
    rate: 'leaderChangeRate',
    ...ELECTIONS,
    missing: () => undefined,
    needsAllSteps: true,
  },
  { id: 'commitLatency', title: 'Write latency, median', unit: 'ms', ...WRITES },
  { id: 'commitLatencyP99', title: 'Write latency, 99th percentile', unit: 'ms', ...WRITES },
  {
    id: 'writeLatency',
    title: 'Write latency, median',
    groupTitle: 'Write latency in all ranges, median',
    ...WRITE_LATENCY,
  },
  {
    id: 'writeLatencyP99',
    title: 'Write latency, 99th percentile',
    groupTitle: 'Write latency in all ranges, 99th percentile',
    ...WRITE_LATENCY,
  },
  { id: 'readLatency', title: 'Read latency, median', ...READ_LATENCY },
  { id: 'readLatencyP99', title: 'Read latency, 99th percentile', ...READ_LATENCY },
  { id: 'throughput', title: 'Write throughput', unit: 'per second', ...WRITES, allowsGroups: true },
  { id: 'lostWrites', title: 'Acknowledged writes lost', unit: 'count', missing: checkScenarioHasWrites },
  {
    id: 'clusterMessages',
    title: 'Message rate of the whole cluster',
    unit: 'per second',
    isUntraced: true,
    missing: checkScenarioHasMultipleNodes,
    allowsGroups: true,
  },
  { id: 'messagesPerCommand', title: 'Messages per command', unit: 'count', missing: needsCommands },
  { id: 'bytesPerCommand', title: 'Bytes per command', unit: 'bytes', missing: needsCommands },
  { id: 'syncsPerCommand', title: 'Fsyncs per command', unit: 'count', missing: checkScenarioHasOperations },
  {
    id: 'ballotsPerDecision',
    title: 'Ballots per committed entry',
    unit: 'count',
    missing: () => undefined,
  },
  {
    id: 'proposers',
    title: 'Nodes whose proposals were chosen',
    unit: 'count',
    missing: checkScenarioHasOperations,
  },
  {
    id: 'electedBehind',
    title: 'Entries that a new leader lacked',
    unit: 'count',
    ...LEADER_CHANGE,
  },
  {
    id: 'messagesPerHeartbeat',
    title: 'Messages per heartbeat',
    unit: 'count',
    missing: checkScenarioHasMultipleNodes,
  },
  {
    id: 'bytesPerHeartbeat',
    title: 'Bytes per heartbeat',
    unit: 'bytes',
    missing: checkScenarioHasMultipleNodes,
  },
  {
    id: 'messagesPerDecision',
    title: 'Messages per committed entry',
    unit: 'count',
    missing: checkScenarioHasMultipleNodes,
  },
  {
    id: 'bytesPerDecision',
    title: 'Bytes per committed entry',
    unit: 'bytes',
    missing: checkScenarioHasMultipleNodes,
  },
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
    missing: checkScenarioHasMultipleNodes,
    needsLeader: true,
  },
  {
    id: 'recoveryRoundTrips',
    title: 'Round trips until a new leader commits',
    unit: 'count',
    missing: checkScenarioHasMultipleNodes,
    needsLeader: true,
  },
  {
    id: 'commitRoundTrips',
    title: 'Round trips between nodes per write',
    unit: 'count',
    missing: (scenario) => checkScenarioHasMultipleNodes(scenario) ?? checkScenarioHasWrites(scenario),
  },
  {
    id: 'toleratedFailures',
    title: 'Nodes down while writes succeeded',
    unit: 'count',
    missing: checkScenarioHasWrites,
  },
  { id: 'catchUp', title: 'Catch-up time after recovery', unit: 'ms', missing: checkScenarioHasRecovery },
  { id: 'staleness', title: 'Maximum staleness of reads', unit: 'ms', missing: checkScenarioHasReads },
  { id: 'syncsPerDecision', title: 'Fsyncs per committed entry', unit: 'count', missing: () => undefined },
  {
    id: 'logSyncsPerDecision',
    title: 'Log fsyncs per committed entry',
    unit: 'count',
    missing: () => undefined,
  },
  { id: 'snapshots', title: 'Snapshots saved', unit: 'count', missing: checkScenarioTakesSnapshots },
  {
    id: 'entriesPerSnapshot',
    title: 'Entries between snapshots',
    unit: 'count',
    missing: checkScenarioTakesSnapshots,
  },
  { id: 'logGaps', title: 'Gaps in logs', unit: 'count', missing: () => undefined },
  {
    id: 'slotsRecovered',
    title: 'Slots that a new leader recovered',
    unit: 'count',
    missing: checkScenarioDisruptsLeader,
  },
  { id: 'noOps', title: 'No-op entries', unit: 'count', missing: checkScenarioHasMultipleNodes },
  {
    id: 'redirections',
    title: 'Requests redirected to the leader',
    unit: 'count',
    missing: checkScenarioHasOperations,
  },
];

const OF_GROUPS = { needsGroups: true, missing: () => undefined } as const;

const GROUP_MEASURES: readonly MeasureDefinition[] = [
  { id: 'unavailableShare', title: 'Ranges in an outage at once', unit: '%', ...OF_GROUPS },
  { id: 'affectedRanges', title: 'Ranges with an outage', unit: 'count', ...OF_GROUPS },
  { id: 'medianRecovery', title: 'Outage of a range, median', unit: 'ms', ...OF_GROUPS },
  { id: 'lastRecovery', title: 'Time until the last range recovers', unit: 'ms', ...OF_GROUPS },
];

export const MEASURES_BY_ID: ReadonlyMap<string, MeasureDefinition> = new Map(
  [...ALL, ...GROUP_MEASURES].map((measure) => [measure.id, measure]),
);

/** True if the measure is defined for the scenario's number of Raft groups. */
export function fitsGroups(id: string, { cluster }: Scenario): boolean {
  const { allowsGroups, needsGroups = false } = MEASURES_BY_ID.get(id) ?? {};
  return allowsGroups ?? needsGroups === (cluster.groups !== undefined);
}

/** Returns the reason why a scenario cannot produce a measure, or undefined if it can. */
export function explainMissingMeasure(id: string, scenario: Scenario): string | undefined {
  if (fitsGroups(id, scenario)) return MEASURES_BY_ID.get(id)?.missing(scenario);
  const ofGroups = [...GROUP_MEASURES, ...ALL.filter(({ allowsGroups }) => allowsGroups)];
  return scenario.cluster.groups !== undefined
    ? `it would describe only one of the groups; use ${ofGroups.map((one) => one.id).join(', ')}`
    : 'it needs many Raft groups; add "groups: 100" to the cluster';
}

/** True if any of these measures requires a recorded trace. */
export function requiresTrace(ids: readonly string[]): boolean {
  return ids.some((id) => MEASURES_BY_ID.get(id)?.isUntraced === undefined);
}

/** Collects the requested measures for one trial. */
export class MeasureCollector {
  /** The event kinds that must be passed to `feed`. */
  readonly kinds: ReadonlySet<EventKind>;
  readonly #ids: readonly string[];
  readonly #log = new OperationLog();
  readonly #failovers: FailoverMetricsCollector;
  readonly #messages: MessageRateCollector | undefined;
  readonly #hasChangedRules: boolean;
  #failedNodes = 0;
  #latestNs: Nanoseconds = 0;

  /** @param options The protocol options of the trial. */
  constructor(ids: readonly string[], options: object) {
    this.#ids = ids;
    this.#hasChangedRules = readChangedRules(options) !== undefined;
    this.#failovers = new FailoverMetricsCollector(options);
    this.#messages = ids.includes('clusterMessages') ? new MessageRateCollector() : undefined;
    // `run-stopped` marks the end of a trial that has no `end` command.
    this.kinds = new Set([
      ...OperationLog.kinds,
      ...FailoverMetricsCollector.kinds,
      ...(this.#messages?.kinds ?? []),
      'run-stopped',
    ]);
  }

  /** Processes the next event. After the last step, only the answers to operations in flight count. */
  feed(event: TraceEvent): void {
    if (this.#log.history.end === undefined) {
      if (FailoverMetricsCollector.kinds.has(event.kind)) this.#failovers.feed(event);
      this.#messages?.feed(event);
      if (event.kind === 'process-exited' && event.reason === 'failed' && /^n\d/.test(event.node))
        this.#failedNodes++;
    }
    this.#log.feed(event);
    this.#latestNs = event.atNs;
  }

  /**
   * Returns the measured values, keyed by measure id.
   *
   * @param trace The trial's trace. Without it, measures that are computed with SQL are null.
   * @param failure Why a step of the trial failed, or null if none did.
   * @param lostWrites The count of the checks, or null if it is unknown.
   */
  read(
    trace?: SqliteDatabase,
    failure: string | null = null,
    lostWrites: number | null = null,
  ): Record<string, MeasuredValue> {
    const endNs = this.#log.history.end?.atNs ?? this.#latestNs;
    const clients = this.#log.measure(this.#failovers.listOutages(endNs), endNs, this.#failovers.elections);
    const all: Record<string, MeasuredValue> = {
      lostWrites,
      [FAILED_NODES]: this.#hasChangedRules ? this.#failedNodes : 0,
      ...toClientValues(this.#log, clients),
      ...this.#failovers.read(clients.window),
      ...this.#messages?.read(clients.window),
    };
    const remaining = this.#ids.filter((id) => !(id in all));
    if (trace !== undefined) Object.assign(all, readMeasuresFromTrace(trace, remaining));
    if (failure !== null)
      for (const id of this.#ids) if (MEASURES_BY_ID.get(id)?.needsAllSteps) all[id] = null;
    const coverage = trace === undefined ? FULL_COVERAGE : readCoverageTable(trace);
    for (const id of this.#ids)
      all[id] = adjustForMissingTraceData(id as OneGroupMeasureId, all[id] ?? null, coverage);
    return selectStoredValues(this.#ids, all);
  }
}
