/**
 * The state of a cluster at one point in time, as computed by the reducer. It is plain JSON, so a trace can
 * store it directly as a keyframe (a saved state from which replay can start).
 */
import type { VoteLogComparison } from '../../../consensus/reasons.ts';
import type {
  ChainHash,
  Configuration,
  LogIndex,
  NodeId,
  FollowerProgressState,
  Role,
  StorageId,
  Term,
} from '../../../consensus/replica.ts';
import type { FaultId, MessageId, Nanoseconds } from '../events.ts';
import type { GivenLogsState } from './given-logs-state.ts';

export type NodeStatus = 'absent' | 'starting' | 'running' | 'paused' | 'killed' | 'stopped' | 'failed';

/** A range of entries, `first..last`, that have the same term. */
export interface LogTermRange {
  first: LogIndex;
  last: LogIndex;
  term: Term;
  /** The ballot in which the entries were last accepted. Paxos only. */
  ballot?: Term;
}

interface FollowerProgress {
  match: LogIndex;
  next: LogIndex;
  state: FollowerProgressState;
  /** The number of in-flight messages that carry entries. */
  inFlight: number;
  /** The snapshot that is being sent to the follower, if any. */
  sending: { index: LogIndex; sinceNs: Nanoseconds } | null;
}

/** The configuration that a node currently uses. */
export interface ActiveConfiguration {
  configuration: Configuration;
  /**
   * The index of the configuration entry, or 0 for the initial configuration. Null after a restart, when it
   * is unknown.
   */
  index: LogIndex | null;
  /** Whether this node knows the configuration to be committed. Null if not recorded. */
  committed: boolean | null;
}

/** A snapshot that is being received from the leader. */
interface IncomingSnapshot {
  from: NodeId;
  index: LogIndex;
  bytes: number;
  total: number;
}

/** A message that a fault is holding back at the receiver until it is released. */
export interface HeldMessage {
  id: MessageId;
  from: NodeId;
  type: string;
  term: Term;
  sinceNs: Nanoseconds;
}

/** In basic Paxos, the latest ballot that a node started as a proposer. */
export interface NodeBallot {
  ballot: Term;
  slot: LogIndex;
  /** The ballot's current stage. */
  stage: 'begun' | 'proposed' | 'chosen' | 'outbid' | 'ended';
  begunNs: Nanoseconds;
  /** When the ballot reached this stage. */
  atNs: Nanoseconds;
  /** The ballot that preempted this one. `pauseMs` is the proposer's backoff. */
  by?: Term;
  pauseMs?: number;
}

/** An election timer that had `leftNs` left on the node's own clock at the time `sinceNs`. */
export interface ElectionTimer {
  timeoutNs: Nanoseconds;
  leftNs: Nanoseconds;
  sinceNs: Nanoseconds;
  /** When the timer stops counting, unless the node's pending disk write completes first. */
  stopsAtNs?: Nanoseconds;
}

export interface NodeState {
  id: NodeId;
  status: NodeStatus;
  /** When the node entered its current status. */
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
  /** The applied index. For display use `getAppliedIndex`, because some traces do not record it. */
  applied: LogIndex;
  lastIndex: LogIndex;
  /** The hash of the whole log after the last append, or 0 if unknown. */
  lastHash: ChainHash;
  /** The last index known to be on disk. */
  durableIndex: LogIndex;
  /** The entries in the log, excluding those up to `compacted`. */
  log: LogTermRange[];
  /** The last index that a snapshot has replaced, or 0 if nothing has been compacted. */
  compacted: LogIndex;
  /** The node's latest snapshot, whether it saved it or received it from the leader. */
  snapshot: { index: LogIndex; term: Term } | null;
  incoming: IncomingSnapshot | null;
  /** Null until the node reports a configuration. */
  configuration: ActiveConfiguration | null;
  /** The id stored on the node's disk. */
  storageId: StorageId | null;
  /** The leader's lease. `forMs` is its initial duration, without renewals. */
  lease: { sinceNs: Nanoseconds; forMs: number } | null;
  /** The leadership transfer in progress. `asked` is true once the leader has sent TimeoutNow. */
  transfer: { to: NodeId; sinceNs: Nanoseconds; asked: boolean } | null;
  /** The votes for this candidate, or the pre-votes for this pre-candidate, including its own. */
  votes: NodeId[];
  /** The leader's view of each follower. */
  progress: Record<NodeId, FollowerProgress>;
  /** The peers that this node is connected to. */
  connectedTo: NodeId[];
  electionDeadlineNs: Nanoseconds | null;
  /**
   * Null while no election timer is running, and absent if the trace does not record the timer's resets. For
   * display use `readElectionTimer`.
   */
  electionTimer?: ElectionTimer | null;
  /** When the replica went to sleep. Present only while it sleeps, which needs a run with quiescence. */
  asleepSinceNs?: Nanoseconds;
  /** The duration of the node's last disk write. */
  lastSyncNs: Nanoseconds | null;
  /**
   * The oldest messages that a fault is holding back from this node, oldest first. Newer held messages are
   * only counted, in `heldBehind`.
   */
  held: HeldMessage[];
  /** For each sender, the number of held messages that do not fit in the `held` list. */
  heldBehind: Record<NodeId, number>;
  /** The reason for the node's last failure or rejection. */
  error: string | null;
  /**
   * The log comparison that made this node deny a vote. Set only while `error` describes a vote that was
   * denied because the candidate's log was behind.
   */
  refusedLogs?: VoteLogComparison;
  /** Set if the trace is external and does not record the applied index. */
  appliedUntold?: true;
  /**
   * Set if the trace does not record appends and commits. The log indexes are then meaningless, so use
   * `getLogIndexIfRecorded` to display them.
   */
  logUntold?: true;
  /** The node's latest ballot. Present only in basic Paxos, once the node has proposed. */
  ownBallot?: NodeBallot;
}

/**
 * Formats a log entry's term, such as `term 3`. Term 0 is shown as unknown, because imported traces use it
 * for entries whose term they do not record.
 */
export function formatEntryTerm(term: Term): string {
  return term === 0 ? 'an unknown term' : `term ${term}`;
}

/** Returns the node's applied index, or null if the trace does not record it. */
export function getAppliedIndex({ applied, appliedUntold, logUntold }: NodeState): LogIndex | null {
  return appliedUntold === true || logUntold === true ? null : applied;
}

/** Returns one of the node's log indexes, or null if the trace does not record it. */
export function getLogIndexIfRecorded(
  node: Pick<NodeState, 'lastIndex' | 'commit' | 'durableIndex' | 'logUntold'>,
  name: 'lastIndex' | 'commit' | 'durableIndex',
): LogIndex | null {
  return node.logUntold === true ? null : node[name];
}

/** Returns the range of the node's log that contains an index, or undefined if the log has no entry there. */
export function findLogRangeAtIndex(
  { log }: Pick<NodeState, 'log'>,
  index: LogIndex,
): LogTermRange | undefined {
  return log.find(({ first, last }) => index >= first && index <= last);
}

/** Returns the node without its log if a fault has erased its disk. No event says so before the node has started again. */
export function withoutErasedLog(node: NodeState, faults: readonly ActiveFault[]): NodeState {
  const isErased =
    isNodeDown(node) &&
    faults.some(({ type, targets }) => type === 'wiped-disk' && targets.includes(node.id));
  return isErased
    ? { ...node, log: [], lastIndex: 0, durableIndex: 0, commit: 0, applied: 0, compacted: 0, snapshot: null }
    : node;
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
  /** The number of acknowledged operations that were reads. Absent until the first one. */
  acknowledgedReads?: number;
  /** The current number of workload clients. */
  clients: number;
  /** The workload's target rate in operations per second. Absent in a closed loop, which has none. */
  perSecond?: number;
  /** Present in a run that starts from given logs. */
  givenLogs?: GivenLogsState;
}

/** Returns the running leader with the highest term, if any. */
export function findRunningLeader(nodes: readonly NodeState[]): NodeState | undefined {
  const leaders = nodes.filter(({ role, status }) => role === 'leader' && status === 'running');
  return leaders.sort((a, b) => b.term - a.term)[0];
}

/** True if the node's process has ended. A paused node is not down. */
export function isNodeDown({ status }: Pick<NodeState, 'status'>): boolean {
  return status === 'killed' || status === 'stopped' || status === 'failed';
}
