/** Applies process lifecycle events (spawn, start, pause and exit) to a node's state. */
import type { VoteLogComparison } from '../../../consensus/reasons.ts';
import { isVoter } from '../../../consensus/members.ts';
import type { Configuration } from '../../../consensus/replica.ts';
import { stopElectionTimer } from './election-timer.ts';
import type { ExitReason, TraceEvent } from '../events.ts';
import type { NodeState, NodeStatus } from './state.ts';

const STATUS_AFTER_EXIT: Record<ExitReason, NodeStatus> = {
  killed: 'killed',
  stopped: 'stopped',
  failed: 'failed',
  crashed: 'failed',
};

type ProcessKind =
  | 'process-spawned'
  | 'process-ready'
  | 'process-exited'
  | 'process-paused'
  | 'process-resumed';

/** Applies a process event. A node that is down keeps its last known term, vote and log. */
export function applyProcessEvent(node: NodeState, event: Extract<TraceEvent, { kind: ProcessKind }>): void {
  switch (event.kind) {
    case 'process-spawned':
      node.incarnation = event.of;
      node.pid = event.pid;
      node.port = event.port ?? node.port;
      setNodeError(node, null);
      setNodeStatus(node, 'starting', event.atNs);
      break;
    case 'process-ready':
      if (event.of === node.incarnation && node.status === 'starting')
        setNodeStatus(node, 'running', event.atNs);
      break;
    case 'process-exited':
      if (event.of !== node.incarnation) break;
      node.pid = null;
      stopElectionTimer(node);
      node.lease = null;
      node.transfer = null;
      node.incoming = null;
      node.held = [];
      node.heldBehind = {};
      delete node.ownBallot;
      delete node.asleepSinceNs;
      setNodeError(node, event.error ?? null);
      setNodeStatus(node, STATUS_AFTER_EXIT[event.reason], event.atNs);
      break;
    case 'process-paused':
      if (node.status === 'running' || node.status === 'starting') setNodeStatus(node, 'paused', event.atNs);
      break;
    case 'process-resumed':
      if (node.status === 'paused') setNodeStatus(node, 'running', event.atNs);
      break;
  }
}

export function setNodeStatus(node: NodeState, status: NodeStatus, atNs: number): void {
  if (node.status === status) return;
  node.status = status;
  node.statusSinceNs = atNs;
}

/**
 * The empty log that is shown if the trace does not record appends. Showing the log loaded at startup would
 * be misleading, because it would never change.
 */
const UNRECORDED_LOG = { lastIndex: 0, applied: 0, log: [] };

/**
 * Sets the node's state to what it loaded from disk when it started, and resets all volatile state (Raft
 * paper, Figure 2).
 */
export function applyNodeStartEvent(
  node: NodeState,
  event: Extract<TraceEvent, { kind: 'node-started' }>,
): void {
  node.incarnation = event.incarnation;
  node.pid = event.untold?.includes('pid') === true ? null : event.pid;
  setNodeStatus(node, 'running', event.atNs);
  const { configuration } = event;
  node.role = configuration === undefined || mayVote(configuration, event) ? 'follower' : 'learner';
  node.roleSinceNs = event.atNs;
  node.term = event.term;
  node.votedFor = event.votedFor;
  node.leader = null;
  node.votes = [];
  node.progress = {};
  node.connectedTo = [];
  const isLogRecorded = event.untold?.includes('log') !== true;
  const { lastIndex, applied, log } = isLogRecorded ? event : UNRECORDED_LOG;
  if (isLogRecorded) delete node.logUntold;
  else node.logUntold = true;
  node.commit = applied;
  node.applied = applied;
  if (event.untold?.includes('applied') === true) node.appliedUntold = true;
  else delete node.appliedUntold;
  node.lastIndex = lastIndex;
  node.lastHash = 0;
  node.durableIndex = lastIndex;
  node.log = log.map((run) => ({ ...run }));
  const [oldest] = log;
  node.compacted = oldest === undefined ? (event.snapshot?.index ?? 0) : oldest.first - 1;
  // A Paxos log may start with a gap.
  if (oldest?.ballot !== undefined) node.compacted = Math.min(node.compacted, event.applied);
  node.snapshot =
    event.snapshot === undefined ? null : { index: event.snapshot.index, term: event.snapshot.term };
  // If the log is empty, the node's configuration must be the initial one.
  const first = event.lastIndex === 0;
  node.configuration =
    configuration === undefined
      ? null
      : { configuration, index: first ? 0 : null, committed: first ? true : null };
  node.storageId = event.storageId ?? node.storageId;
  node.incoming = null;
  node.lease = null;
  node.transfer = null;
  stopElectionTimer(node);
  node.held = [];
  node.heldBehind = {};
  delete node.ownBallot;
  delete node.asleepSinceNs;
  setNodeError(node, null);
}

/**
 * True if the node is a voter. A node that restarts with a different disk has lost its votes or promises, so
 * it is a learner unless it records otherwise.
 */
function mayVote(
  configuration: Configuration,
  { source, storageId, ignoresDiskId }: Extract<TraceEvent, { kind: 'node-started' }>,
): boolean {
  const known = configuration.storage[source];
  const isOwnDisk = known === undefined || storageId === undefined || known === storageId;
  return (isOwnDisk || ignoresDiskId === true) && isVoter(configuration, source);
}

/**
 * Sets the node's last error or rejection. Also sets or clears `refusedLogs` (the log comparison behind a
 * denied vote), so that it always describes the current error.
 */
export function setNodeError(node: NodeState, error: string | null, refusedLogs?: VoteLogComparison): void {
  node.error = error;
  if (refusedLogs !== undefined) node.refusedLogs = refusedLogs;
  else if (node.refusedLogs !== undefined) delete node.refusedLogs;
}
