/** What a trace holds, one by one: events, messages, operations, elections, faults, findings and bookmarks. Times are since the run's start. */
import type { LogIndex, NodeId, OperationId, Term } from '../../consensus/replica.ts';
import type { EventId, FaultId, MessageId, Nanoseconds, TraceEvent } from './events.ts';

export interface EventDetail {
  id: EventId;
  event: TraceEvent;
  /** One sentence for a person. */
  text: string;
}

/** How one copy of a message ended. */
export type MessageFate = 'delivered' | 'arrived' | 'dropped' | 'lost' | 'under-way';

export interface MessageRow {
  id: MessageId;
  from: NodeId;
  to: NodeId;
  type: string;
  term: Term;
  sentNs: Nanoseconds;
  arrivedNs: Nanoseconds | null;
  deliveredNs: Nanoseconds | null;
  fate: MessageFate;
  reason: string | null;
  bytes: number;
  /** Entries carried (AppendEntries), else 0. */
  entries: number;
  /** For replies: whether the request was granted or accepted; null where that makes no sense. */
  granted: boolean | null;
}

export interface MessageDetail extends MessageRow {
  body: object;
}

export interface OperationRow {
  id: OperationId;
  client: string;
  call: string;
  key: string;
  value: string | null;
  invokedNs: Nanoseconds;
  completedNs: Nanoseconds | null;
  outcome: 'ok' | 'fail' | 'unknown' | 'open';
  index: LogIndex | null;
  node: NodeId | null;
  result: string | null;
  error: string | null;
}

export interface ElectionRow {
  /** Ordinal in the run, from 1. */
  number: number;
  term: Term;
  leader: NodeId;
  /** The leader that went before, if any. */
  previousLeader: NodeId | null;
  /** The last moment at which a leader could commit; null where none was lost, or nobody can say when. */
  lostNs: Nanoseconds | null;
  /**
   * Start of the election: `lostNs`, else the first candidacy; for the first election the moment when a majority of the voters
   * had started, if that was earlier.
   */
  startedNs: Nanoseconds;
  /**
   * When somebody first stood since then, or asked whether they could win (PreVote) and then stood on: detection ends here. Before
   * `startedNs` where that candidacy itself took the quorum away from the leader.
   */
  firstCandidacyNs: Nanoseconds;
  electedNs: Nanoseconds;
  /** First commit by the new leader in its own term; null if it never came. */
  firstCommitNs: Nanoseconds | null;
  /** The parts of the leaderless time. */
  detectionMs: number;
  campaignMs: number;
  /** Null where it never came, or nothing waited to be committed. */
  firstCommitMs: number | null;
  /**
   * Longest span without an acknowledged client operation that overlaps the election; null where no operation was
   * acknowledged on both sides of it.
   */
  downtimeMs: number | null;
  /** Terms within this election in which two or more stood and nobody won. */
  splitVotes: number;
  candidates: NodeId[];
  /** Who granted the leader their vote; promises of a PreVote are none. */
  voters: NodeId[];
  /** The event in which the leader took office. */
  event: EventId;
}

/** A stretch from the last moment at which a leader could commit to the next commit by anybody. */
export interface LeaderlessRow {
  /** The leader that was lost; null where that is not known. */
  leader: NodeId | null;
  fromNs: Nanoseconds;
  /** Null while it lasts. */
  toNs: Nanoseconds | null;
  /**
   * commit: somebody committed. Where there was nothing to commit, election: a leader took office; quorum: the same leader had a
   * quorum again. Null while it lasts.
   */
  endedBy: 'commit' | 'election' | 'quorum' | null;
  /** Number of the election that ended it; null without one. */
  election: number | null;
}

export interface FaultRow {
  id: FaultId;
  type: string;
  targets: string[];
  fromNs: Nanoseconds;
  toNs: Nanoseconds | null;
  parameters: object;
  event: EventId;
  /** When the first node applied and lifted the fault. If not recorded, the fault acted from `fromNs` to `toNs`. */
  appliedNs?: Nanoseconds | null;
  liftedNs?: Nanoseconds | null;
}

/** A rule that a check found broken. */
export interface FindingRow {
  rule: string;
  atNs: Nanoseconds;
  /** The event that shows it. */
  event: EventId | null;
  text: string;
  /** Events that contradict each other, the one that shows it last. */
  events: readonly EventId[];
}

/** One to be written into a trace. */
export type NewFinding = FindingRow;

/** A moment that somebody marked, with what they noted. It stands in the trace file and travels with it. */
export interface BookmarkRow {
  /** UUIDv7. */
  id: string;
  atNs: Nanoseconds;
  /** What was selected when it was made. */
  event: EventId | null;
  title: string;
  /** Plain text, lines ended by `\n`; empty where nothing was noted. */
  note: string;
  /** The stretch of the run that was shown when it was made. */
  fromNs: Nanoseconds | null;
  toNs: Nanoseconds | null;
  /** ISO 8601. */
  createdAt: string;
}

/** What may be done to the bookmarks of a trace. */
export type BookmarkChange =
  | { kind: 'add'; bookmark: BookmarkRow }
  | { kind: 'change'; id: string; title: string; note: string }
  | { kind: 'remove'; id: string };
