/** The status updates that are published while a run is live. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { EventId, Nanoseconds } from '../events.ts';
import type { OperationBucket } from '../queries/timeline-rows.ts';
import type {
  ElectionRow,
  EventDetail,
  FindingRow,
  LeaderlessPeriodRow,
  OutageRow,
  MessageRow,
  OperationRow,
} from '../queries/rows.ts';
import type { ClusterState } from './state.ts';

/**
 * The current status of a rule. `unknown` means that no violation was seen, but some evidence was missing.
 */
export interface LiveRuleStatus {
  /** The id of a safety or liveness rule, or `linearizability`. */
  id: string;
  verdict: 'holds' | 'violated' | 'unknown';
  /** The number of comparisons that the rule has made. */
  checked: number;
  /** The number of violations. If there are many, only the first few become findings. */
  violations: number;
  /** The reason why the verdict is unknown. */
  reason?: string | null;
}

/** The current results of the live checks. */
export interface LiveCheckResults {
  rules: LiveRuleStatus[];
  /** The number of findings in the trace so far. Use the `findings` query to fetch them. */
  findings: number;
  /** How far the checks lag behind the cluster. */
  behindMs: number;
  /** True if the cluster will be frozen at the next finding. */
  stopsAtFinding: boolean;
  /** The finding that froze the cluster, or null if it is not frozen for that reason. */
  frozenAt: FindingRow | null;
}

/** The state of a live run as sent to the UI, at most 30 times per second. */
export interface LiveSnapshot {
  runId: string;
  /** The time of the latest recorded event, which the UI treats as the present. */
  atNs: Nanoseconds;
  state: ClusterState;
  /** The number of messages delivered on each directed link during the last second. */
  links: { from: NodeId; to: NodeId; perSecond: number }[];
  /** A sample of the messages and client operations of the last few seconds, newest last. */
  traffic: { messages: MessageRow[]; operations: OperationRow[] };
  /** Up to 50 of the latest notable events, excluding messages, newest last. */
  notable: EventDetail[];
  /**
   * For each of the scenario's last few `wait` events, the number of operations that have been acknowledged
   * since that event, and how many of them were writes.
   */
  waits: { event: EventId; acknowledged: number; writes: number }[];
  /** Operation statistics for the last 30 s, in 250 ms buckets. */
  operations: OperationBucket[];
  /** Up to 20 of the latest elections, newest last. */
  elections: ElectionRow[];
  /** Up to 20 of the latest leaderless periods, newest last. */
  leaderless: LeaderlessPeriodRow[];
  /** The latest outage, if there has been one. */
  outage?: OutageRow | undefined;
  events: number;
  messages: number;
  /** All events up to this time have been written to the trace. */
  reachedNs: Nanoseconds;
  /**
   * The number of bytes in the spools (per-process event files) that the recorder has not yet copied to the
   * trace.
   */
  backlogBytes: number;
  fileBytes: number;
  /** The longest time by which a timer fired late during the last 5 s. */
  timerLatenessMsMax: number | null;
  /** Null if the run has no live checks. */
  checks: LiveCheckResults | null;
}

/**
 * The state of a live run as read directly from its spools. It may be far ahead of the trace. `notable` has the events
 * since the previous state, without their text, and `reachedNs` is the time up to which the spools have been read.
 */
export type FollowedState = Pick<LiveSnapshot, 'atNs' | 'state' | 'notable' | 'waits' | 'reachedNs'>;

/** The part of a {@link LiveSnapshot} that the recorder produces. */
export interface RecorderStatusSnapshot extends Omit<LiveSnapshot, 'checks'> {
  /** The number of findings in the trace. */
  findings: number;
}

const HEAVY_LOAD_PER_SECOND = 200;

/** True if the workload is so heavy that the cluster needs the CPU time more than the UI does. */
export function isUnderHeavyLoad({ clients, perSecond = Infinity }: ClusterState): boolean {
  return clients > 0 && perSecond > HEAVY_LOAD_PER_SECOND;
}
