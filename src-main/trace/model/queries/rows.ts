/**
 * The row types that queries return: events, messages, operations, elections, faults, findings and bookmarks.
 * Times are relative to the start of the run.
 */
import type { LogIndex, NodeId, OperationId, Term } from '../../../consensus/replica.ts';
import type { EventId, FaultId, MessageId, Nanoseconds, TraceEvent } from '../events.ts';

export interface EventDetail {
  id: EventId;
  event: TraceEvent;
  /** A one-sentence description of the event. */
  text: string;
}

/** What happened to a message. If the message was duplicated, each copy has its own outcome. */
export type MessageDeliveryOutcome = 'delivered' | 'arrived' | 'dropped' | 'lost' | 'under-way';

export interface MessageRow {
  id: MessageId;
  from: NodeId;
  to: NodeId;
  type: string;
  term: Term;
  sentNs: Nanoseconds;
  arrivedNs: Nanoseconds | null;
  deliveredNs: Nanoseconds | null;
  fate: MessageDeliveryOutcome;
  reason: string | null;
  bytes: number;
  /** The number of log entries in the message. */
  entries: number;
  /** For replies, whether the request was granted or accepted. Null if not applicable. */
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
  /** Its latency runs from this time. It waited for a free client until `invokedNs`. */
  dueNs: Nanoseconds;
  invokedNs: Nanoseconds;
  completedNs: Nanoseconds | null;
  outcome: 'ok' | 'fail' | 'unknown' | 'open';
  index: LogIndex | null;
  node: NodeId | null;
  result: string | null;
  error: string | null;
}

export interface ElectionRow {
  /** The election's 1-based position in the run. */
  number: number;
  term: Term;
  leader: NodeId;
  /** The previous leader, if any. */
  previousLeader: NodeId | null;
  /** The last time a leader could commit. Null if no leader was lost or the time is unknown. */
  lostNs: Nanoseconds | null;
  /**
   * The start of the election: the time at which the previous leader was lost (`lostNs`) if known, and
   * otherwise the time of the first candidacy. The run's first election starts when a majority of the voters
   * has started, if that is earlier.
   */
  startedNs: Nanoseconds;
  /**
   * The time at which the loss of the leader was detected: the first candidacy, or the start of the pre-vote
   * that led to it. This is earlier than `startedNs` if that candidacy is what made the leader lose its
   * quorum.
   */
  firstCandidacyNs: Nanoseconds;
  electedNs: Nanoseconds;
  /** The new leader's first commit in its own term, or null if there was none. */
  firstCommitNs: Nanoseconds | null;
  /**
   * The time to detect the loss of the leader, which is the first phase of the leaderless time. `campaignMs`
   * and `firstCommitMs` are the other two phases.
   */
  detectionMs: number;
  campaignMs: number;
  /**
   * The time from the election to the new leader's first commit. Null if the leader never committed or had
   * nothing to commit.
   */
  firstCommitMs: number | null;
  /**
   * The longest wait of a client that overlaps the failover, or null if no client waited. Only the query `elections`
   * computes it.
   */
  downtimeMs: number | null;
  /** Set if `downtimeMs` is a lower bound, because a wait has not ended. */
  isDowntimeOpen?: true;
  /** The number of terms in this election that had two or more candidates and no winner. */
  splitVotes: number;
  candidates: NodeId[];
  /** The nodes that voted for the leader. Pre-votes do not count. */
  voters: NodeId[];
  /** The event in which the node became leader. */
  event: EventId;
}

/**
 * A leaderless period, which runs from the last time a leader was able to commit until the next commit by any
 * leader.
 */
export interface LeaderlessPeriodRow {
  /** The leader that was lost, or null if unknown. */
  leader: NodeId | null;
  fromNs: Nanoseconds;
  /**
   * Null while the period is still open. In a run from server logs, it is the first time at which a leader may
   * have worked, which can be before the election that the logs show.
   */
  toNs: Nanoseconds | null;
  /**
   * What ended the period: normally a `commit`. If there was nothing to commit, `election` means that a
   * leader was elected, and `quorum` that the same leader regained its quorum. `unknown` means that server logs
   * show no later leader, but cannot exclude one after `toNs`. Null while the period is still open.
   */
  endedBy: 'commit' | 'election' | 'quorum' | 'unknown' | null;
  /** The number of the election that ended the period, or null if there was none. */
  election: number | null;
}

/** A time in which the cluster could not commit. Rows do not overlap. `joinOutages` joins those that touch. */
export interface OutageRow {
  /** `leaderless`: no leader could commit. `stall`: writes waited for much longer than normal, and none was committed. */
  kind: 'leaderless' | 'stall';
  fromNs: Nanoseconds;
  /** Null while the outage lasts. */
  toNs: Nanoseconds | null;
}

export interface FaultRow {
  id: FaultId;
  type: string;
  targets: string[];
  fromNs: Nanoseconds;
  toNs: Nanoseconds | null;
  parameters: object;
  event: EventId;
  /**
   * The time at which the fault first took effect on a node. `liftedNs` is the time at which it first stopped
   * affecting a node. If these times are not recorded, the fault was active from `fromNs` to `toNs`.
   */
  appliedNs?: Nanoseconds | null;
  liftedNs?: Nanoseconds | null;
}

/** A rule violation that a check found. */
export interface FindingRow {
  rule: string;
  atNs: Nanoseconds;
  /** The event that reveals the violation. */
  event: EventId | null;
  text: string;
  /** The events that contradict each other. The one that reveals the violation is last. */
  events: readonly EventId[];
  /** The number of acknowledged writes that no disk holds, if the comparison of the disks found any. */
  lostWrites?: number;
}

/** A finding that has not been written to a trace yet. */
export type NewFinding = FindingRow;

/**
 * A point in time that a user marked, with an optional note. Bookmarks are stored in the trace file, so
 * anyone who receives the file also gets them.
 */
export interface BookmarkRow {
  /** UUIDv7. */
  id: string;
  atNs: Nanoseconds;
  /** The event that was selected when the bookmark was created. */
  event: EventId | null;
  title: string;
  /** Plain text with `\n` line endings. Empty if there is no note. */
  note: string;
  /** The start of the time range that was visible when the bookmark was created. */
  fromNs: Nanoseconds | null;
  toNs: Nanoseconds | null;
  /** The creation time, in ISO 8601 format. */
  createdAt: string;
}

/** One text of a note. `editedAt` tells it from an equal text that the note had before, or has in another copy. */
export interface NoteVersion extends BookmarkRow {
  /** In ISO 8601 format. Null for the first text. */
  editedAt: string | null;
}

/** What two copies of a trace need to merge their notes. */
export interface NoteHistory {
  notes: NoteVersion[];
  /** The hashes of the texts that a user has replaced or deleted. */
  replaced: string[];
}

/** An edit to the bookmarks of a trace. */
export type BookmarkChange =
  | { kind: 'add'; bookmark: BookmarkRow }
  | { kind: 'change'; id: string; title: string; note: string; editedAt: string }
  | { kind: 'remove'; id: string }
  | { kind: 'merge'; other: NoteHistory };
