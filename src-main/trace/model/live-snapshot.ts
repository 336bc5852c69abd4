/** What is told of a run while it goes on. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, Nanoseconds } from './events.ts';
import type { OperationBucket } from './timeline-rows.ts';
import type { ElectionRow, EventDetail, FindingRow, LeaderlessRow, MessageRow } from './rows.ts';
import type { ClusterState } from './state.ts';

/** How one rule stands. unknown: it was not seen broken, and not everything could be seen. */
export interface LiveRule {
  /** A rule of the rule book, or `linearizability`. */
  id: string;
  verdict: 'holds' | 'violated' | 'unknown';
  /** How often it compared something. */
  checked: number;
  /** How often it was broken; of many, only the first are among the findings. */
  violations: number;
  /** Why the verdict is unknown. */
  reason?: string | null;
}

/** What is known of the rules while the run lasts. */
export interface LiveChecks {
  rules: LiveRule[];
  /** So many findings stand in the trace by now; the query `findings` has them. */
  findings: number;
  /** How far the checks lag behind what happens. */
  behindMs: number;
  /** The cluster is frozen as soon as something is found. */
  stopsAtFinding: boolean;
  /** While the cluster is frozen because of it. */
  frozenAt: FindingRow | null;
}

/** What a live window is shown, at most 30 times a second. */
export interface LiveSnapshot {
  runId: string;
  /** The live edge: the time of the newest event recorded. */
  atNs: Nanoseconds;
  state: ClusterState;
  /** Messages delivered a second on each directed link over the last second. */
  links: { from: NodeId; to: NodeId; perSecond: number }[];
  /** Messages of elections (PreVote, RequestVote, their replies, TimeoutNow) of the last 2 s, newest last. */
  votes: MessageRow[];
  /** The newest notable events (not messages), newest last, at most 50. */
  notable: EventDetail[];
  /** Operations acknowledged since a scenario began to wait, by the event that tells of it; the newest few. */
  waits: { event: EventId; acknowledged: number }[];
  /** Per 250 ms over the last 30 s. */
  operations: OperationBucket[];
  /** Elections so far, newest last, at most 20. */
  elections: ElectionRow[];
  /** Stretches in which no leader could commit, newest last, at most 20. */
  leaderless: LeaderlessRow[];
  events: number;
  messages: number;
  /** What had happened by then is in the trace. */
  reachedNs: Nanoseconds;
  /** Spooled but not yet recorded, bytes. */
  backlogBytes: number;
  fileBytes: number;
  /** The latest that a timer fired in the last 5 s. */
  timerLatenessMsMax: number | null;
  /** null where nobody checks the run while it lasts. */
  checks: LiveChecks | null;
}

/** The recorder's part of it. */
export interface RecordedSnapshot extends Omit<LiveSnapshot, 'checks'> {
  /** So many stand in the trace. */
  findings: number;
}
