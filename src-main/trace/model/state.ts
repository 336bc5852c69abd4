/** The state of a cluster at a moment, as the reducer folds it from events. Plain JSON: keyframes store it as it is. */
import type { ComparedLogs } from '../../consensus/reasons.ts';
import type {
  ChainHash,
  Configuration,
  LogIndex,
  NodeId,
  ProgressState,
  Role,
  StorageId,
  Term,
} from '../../consensus/replica.ts';
import type { FaultId, MessageId, Nanoseconds } from './events.ts';

export type NodeStatus = 'absent' | 'starting' | 'running' | 'paused' | 'killed' | 'stopped' | 'failed';

/** Entries `first..last` that share a term. */
export interface LogRun {
  first: LogIndex;
  last: LogIndex;
  term: Term;
  /** In which they were accepted last, where the protocol tells the two apart. */
  ballot?: Term;
}

export interface FollowerProgress {
  match: LogIndex;
  next: LogIndex;
  state: ProgressState;
  /** Messages with entries under way. */
  inFlight: number;
  /** The snapshot that is being sent to it; null while none is. */
  sending: { index: LogIndex; sinceNs: Nanoseconds } | null;
}

/** The configuration that a node goes by. */
export interface ConfigurationInForce {
  configuration: Configuration;
  /** The entry that brought it, 0 for the first; null after a restart, which does not say. */
  index: LogIndex | null;
  /** As far as this node knows; null where it did not say. */
  committed: boolean | null;
}

/** A snapshot that is coming in from the leader. */
export interface IncomingSnapshot {
  from: NodeId;
  index: LogIndex;
  bytes: number;
  total: number;
}

/** A message that a door keeps until somebody releases it. */
export interface HeldMessage {
  id: MessageId;
  from: NodeId;
  type: string;
  term: Term;
  sinceNs: Nanoseconds;
}

/** The newest ballot of a node's own, where nobody leads. */
export interface NodeBallot {
  ballot: Term;
  slot: LogIndex;
  /** How far it has come. */
  stage: 'begun' | 'proposed' | 'chosen' | 'outbid' | 'ended';
  begunNs: Nanoseconds;
  /** When it came so far. */
  atNs: Nanoseconds;
  /** The ballot that outbid it, and how long its proposer then waits. */
  by?: Term;
  pauseMs?: number;
}

export interface NodeState {
  id: NodeId;
  status: NodeStatus;
  /** When `status` was entered. */
  statusSinceNs: Nanoseconds;
  pid: number | null;
  port: number | null;
  incarnation: number;
  role: Role;
  roleSinceNs: Nanoseconds;
  term: Term;
  votedFor: NodeId | null;
  leader: NodeId | null;
  commit: LogIndex;
  /** Show what `appliedOf` gives. */
  applied: LogIndex;
  lastIndex: LogIndex;
  /** Chain hash at the last append, 0 where unknown. */
  lastHash: ChainHash;
  /** Last index known to be durable. */
  durableIndex: LogIndex;
  /** What it holds as entries; those up to `compacted` are gone. */
  log: LogRun[];
  /** Entries up to here are in the log no more, a snapshot holds what they led to; 0 while the log is whole. */
  compacted: LogIndex;
  /** Its newest snapshot, its own or the leader's. */
  snapshot: { index: LogIndex; term: Term } | null;
  incoming: IncomingSnapshot | null;
  /** null while it has not said which. */
  configuration: ConfigurationInForce | null;
  /** The id that its disk carries. */
  storageId: StorageId | null;
  /** A leader's lease, held since; `forMs` is how long it lasted unless renewed, when it was gained. */
  lease: { sinceNs: Nanoseconds; forMs: number } | null;
  /** A leader hands over; `asked`: it has told the other to time out. */
  transfer: { to: NodeId; sinceNs: Nanoseconds; asked: boolean } | null;
  /** Votes for this candidate in its term, or for this pre-candidate in the one that it would enter; itself included. */
  votes: NodeId[];
  /** A leader's view of the others. */
  progress: Record<NodeId, FollowerProgress>;
  /** Nodes to which it has a connection. */
  connectedTo: NodeId[];
  electionDeadlineNs: Nanoseconds | null;
  /** How long the last write to its disk took. */
  lastSyncNs: Nanoseconds | null;
  /** Kept in its doors, oldest first, but for those that are only counted. */
  held: HeldMessage[];
  /** How many more its doors keep behind those, by sender. */
  heldBehind: Record<NodeId, number>;
  /** Why it failed or was refused last, in words. */
  error: string | null;
  /** Set while `error` is about a vote that this node refused because the candidate's log was behind. */
  refusedLogs?: ComparedLogs;
  /** The recording comes from elsewhere and does not tell what was applied; absent: it does. */
  appliedUntold?: true;
  /** Nor how its log grows and what of it is committed: those fields say nothing, show what `toldIndex` gives. */
  logUntold?: true;
  /** Absent before its first one, and where a leader proposes for all. */
  ownBallot?: NodeBallot;
}

/** `term 3`. An entry of a recording from elsewhere may be of a term that it does not tell, for which 0 stands. */
export function termText(term: Term): string {
  return term === 0 ? 'an unknown term' : `term ${term}`;
}

/** The last entry that its state machine has applied; null where the recording does not tell. */
export function appliedOf({ applied, appliedUntold, logUntold }: NodeState): LogIndex | null {
  return appliedUntold === true || logUntold === true ? null : applied;
}

/** A place in the node's log; null where the recording does not tell. */
export function toldIndex(
  node: Pick<NodeState, 'lastIndex' | 'commit' | 'durableIndex' | 'logUntold'>,
  name: 'lastIndex' | 'commit' | 'durableIndex',
): LogIndex | null {
  return node.logUntold === true ? null : node[name];
}

export interface ActiveFault {
  id: FaultId;
  type: string;
  targets: string[];
  parameters: object;
  startedNs: Nanoseconds;
}

export interface ClusterState {
  atNs: Nanoseconds;
  nodes: NodeState[];
  faults: ActiveFault[];
  operations: { invoked: number; acknowledged: number; failed: number; unknown: number };
  /** How many of the acknowledged operations were marked `isRead`; absent while there is none. */
  acknowledgedReads?: number;
  /** How many clients the workload has now. */
  clients: number;
  /** Operations that are due a second; absent where clients call without a pause, and in keyframes of earlier versions. */
  perSecond?: number;
}
