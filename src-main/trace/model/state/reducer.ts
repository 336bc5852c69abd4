/**
 * Computes the cluster state by replaying events. The live view, playback, the CLI and the exercise grader
 * all use this reducer, so they cannot disagree. Pass the events ordered by (atNs, source, incarnation, seq).
 * This module does no I/O.
 */
import { parseRecordedCommand } from '../commands/parse-recorded-command.ts';
import { reduceHistory, reduceTrialElection } from './given-logs-state.ts';
import { isVoter } from '../../../consensus/members.ts';
import type { NodeId, Role, Term } from '../../../consensus/replica.ts';
import {
  armElectionTimer,
  expireElectionTimer,
  settleElectionTimers,
  stopElectionTimer,
  unblockElectionTimer,
} from './election-timer.ts';
import { isNode } from '../events.ts';
import type { EventKind, EventOf, TraceEvent } from '../events.ts';
import { applyMessageHoldEvent, applyMessageReleaseEvent } from './held-messages.ts';
import { applyBallotEvent } from './reduce-ballot.ts';
import { applyLogEvent } from './reduce-log.ts';
import {
  applyConfigurationEvent,
  applyForcedClusterEvent,
  applyLeaseEvent,
  applySnapshotEvent,
  applyLeadershipTransferEvent,
} from './reduce-membership.ts';
import { setNodeStatus, applyProcessEvent, applyNodeStartEvent, setNodeError } from './reduce-process.ts';
import type { ClusterState, NodeState } from './state.ts';

/** The kinds of events that `reduce` processes. All others only advance the state's time. */
export const STATE_CHANGING_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'run-started',
  'process-spawned',
  'process-ready',
  'process-exited',
  'process-paused',
  'process-resumed',
  'node-started',
  'node-stopped',
  'role',
  'term',
  'vote',
  'ballot',
  'leader',
  'tally',
  'append',
  'accept',
  'choose',
  'truncate',
  'commit',
  'apply',
  'restore',
  'progress',
  'configuration',
  'lease',
  'transfer',
  'snapshot',
  'compact',
  'timer-armed',
  'timer-fired',
  'sleep',
  'wake',
  'persist-completed',
  'refuse',
  'invoke',
  'complete',
  'operator',
  'fault-started',
  'fault-ended',
  'hold',
  'release',
  'link',
]);

/**
 * True if the `changes` query returns events of this kind. `gap` events are included, because the missing
 * events may have changed the state.
 */
export function isStateChange(kind: EventKind): boolean {
  return STATE_CHANGING_EVENT_KINDS.has(kind) || kind === 'gap';
}

/** Returns the cluster state before the first event, in which no node has started yet. */
export function createInitialClusterState(nodes: readonly NodeId[]): ClusterState {
  return {
    atNs: 0,
    nodes: nodes.map(absentNode),
    faults: [],
    operations: { invoked: 0, acknowledged: 0, failed: 0, unknown: 0 },
    clients: 0,
  };
}

/** Applies `event` to `state` in place and returns the state. Unknown nodes are added to it. */
export function reduceClusterState(state: ClusterState, event: TraceEvent): ClusterState {
  if (event.atNs > state.atNs) state.atNs = event.atNs;
  if (state.givenLogs !== undefined)
    state.givenLogs = reduceTrialElection(state.givenLogs, event, state.nodes);
  switch (event.kind) {
    case 'run-started':
      for (const id of event.nodes) nodeOrNew(state, id);
      break;
    case 'process-spawned':
    case 'process-ready':
    case 'process-exited':
    case 'process-paused':
    case 'process-resumed':
      if (isNode(event.node)) applyProcessEvent(nodeOrNew(state, event.node), event);
      break;
    case 'invoke':
      state.operations.invoked++;
      break;
    case 'complete':
      if (event.outcome === 'ok') state.operations.acknowledged++;
      else if (event.outcome === 'fail') state.operations.failed++;
      else state.operations.unknown++;
      if (event.isRead === true) state.acknowledgedReads = (state.acknowledgedReads ?? 0) + 1;
      break;
    case 'operator':
      reduceOperator(state, event);
      break;
    case 'fault-started': {
      const { fault: id, type, targets, parameters, atNs: startedNs } = event;
      const fault = { id, type, targets: [...targets], parameters, startedNs };
      settleElectionTimers(state, fault, startedNs);
      state.faults.push(fault);
      break;
    }
    case 'fault-ended':
      for (const fault of state.faults)
        if (fault.id === event.fault) settleElectionTimers(state, fault, event.atNs);
      state.faults = state.faults.filter((fault) => fault.id !== event.fault);
      break;
    default: {
      if (event.kind === 'configuration' && event.forced === true)
        applyForcedClusterEvent(state.nodes, event);
      if (isNode(event.source) && STATE_CHANGING_EVENT_KINDS.has(event.kind))
        reduceNode(nodeOrNew(state, event.source), event);
    }
  }
  return state;
}

function nodeOf(state: ClusterState, id: NodeId): NodeState | undefined {
  for (const node of state.nodes) if (node.id === id) return node;
  return undefined;
}

/** Returns a node's state, inserting a new node in sorted order if necessary. */
function nodeOrNew(state: ClusterState, id: NodeId): NodeState {
  const known = nodeOf(state, id);
  if (known !== undefined) return known;
  const node = absentNode(id);
  const before = state.nodes.findIndex((other) => compareNodeIds(id, other.id) < 0);
  state.nodes.splice(before === -1 ? state.nodes.length : before, 0, node);
  return node;
}

/** Compares node ids in natural order: `n2` before `n10`, and other names alphabetically. */
export function compareNodeIds(a: NodeId, b: NodeId): number {
  const isNumbered = NUMBERED.exec(a)?.[1] === NUMBERED.exec(b)?.[1];
  return (isNumbered ? a.length - b.length : 0) || (a < b ? -1 : Number(a > b));
}

const NUMBERED = /^(.*?)\d*$/;

export function absentNode(id: NodeId): NodeState {
  return {
    id,
    status: 'absent',
    statusSinceNs: 0,
    pid: null,
    port: null,
    incarnation: 0,
    role: 'follower',
    roleSinceNs: 0,
    term: 0,
    votedFor: null,
    leader: null,
    commit: 0,
    applied: 0,
    lastIndex: 0,
    lastHash: 0,
    durableIndex: 0,
    log: [],
    compacted: 0,
    snapshot: null,
    incoming: null,
    configuration: null,
    storageId: null,
    lease: null,
    transfer: null,
    votes: [],
    progress: {},
    connectedTo: [],
    electionDeadlineNs: null,
    lastSyncNs: null,
    held: [],
    heldBehind: {},
    error: null,
  };
}

function reduceOperator(state: ClusterState, event: Extract<TraceEvent, { kind: 'operator' }>): void {
  if (event.refused !== undefined) return;
  const command = parseRecordedCommand(event.command);
  const givenLogs = command && reduceHistory(state.givenLogs, command, event.atNs);
  if (givenLogs !== undefined) state.givenLogs = givenLogs;
  if (command?.kind !== 'workload') return;
  state.clients = command.clients;
  if (command.clients > 0 && command.perSecond !== undefined) state.perSecond = command.perSecond;
  else delete state.perSecond;
}

function reduceNode(node: NodeState, event: TraceEvent): void {
  switch (event.kind) {
    case 'node-started':
      applyNodeStartEvent(node, event);
      break;
    case 'node-stopped':
      if (node.status === 'running' || node.status === 'starting') setNodeStatus(node, 'stopped', event.atNs);
      break;
    case 'role':
      enterRole(node, event.to, event.term, event.atNs);
      break;
    case 'term':
      enterTerm(node, event);
      break;
    case 'vote':
      // A lower promise for a single slot must not overwrite the node's highest promise.
      if (event.slot !== undefined && event.term < node.term) break;
      node.term = event.term;
      node.votedFor = event.candidate;
      break;
    case 'ballot':
      applyBallotEvent(node, event);
      break;
    case 'leader':
      node.leader = event.leader;
      break;
    case 'tally':
      if (event.granted && !node.votes.includes(event.voter)) node.votes.push(event.voter);
      break;
    case 'append':
    case 'accept':
    case 'choose':
    case 'truncate':
    case 'commit':
    case 'apply':
    case 'restore':
    case 'compact':
      applyLogEvent(node, event);
      break;
    case 'persist-completed':
      applyLogEvent(node, event);
      unblockElectionTimer(node);
      break;
    case 'progress': {
      const { peer, match, next, state, inFlight } = event;
      const sending = state === 'snapshot' ? (node.progress[peer]?.sending ?? null) : null;
      node.progress[peer] = { match, next, state, inFlight, sending };
      break;
    }
    case 'configuration':
      applyConfigurationEvent(node, event);
      break;
    case 'lease':
      applyLeaseEvent(node, event);
      break;
    case 'transfer':
      applyLeadershipTransferEvent(node, event);
      break;
    case 'snapshot':
      applySnapshotEvent(node, event);
      break;
    case 'timer-armed':
      if (event.timer === 'election') armElectionTimer(node, event);
      break;
    case 'timer-fired':
      if (event.timer !== 'election') break;
      node.electionDeadlineNs = null;
      expireElectionTimer(node);
      break;
    case 'sleep':
      node.asleepSinceNs = event.atNs;
      stopElectionTimer(node);
      break;
    case 'wake':
      delete node.asleepSinceNs;
      break;
    case 'hold':
      applyMessageHoldEvent(node, event);
      break;
    case 'release':
      applyMessageReleaseEvent(node, event);
      break;
    case 'refuse':
      setNodeError(node, event.reason, event.logs);
      break;
    case 'link': {
      if (event.inbound === true) break;
      const others = node.connectedTo.filter((peer) => peer !== event.peer);
      node.connectedTo = event.state === 'up' ? [...others, event.peer] : others;
      break;
    }
    default:
      break;
  }
}

function enterTerm(node: NodeState, { from, to, atNs }: EventOf<'term'>): void {
  // The step-down is recorded slightly later. In server logs, a leader of term 0 may only have revealed its term.
  if (node.role === 'leader' && from > 0) deposeLeader(node, atNs);
  node.term = to;
  node.votedFor = null;
}

export function deposeLeader(node: NodeState, atNs: number): void {
  enterRole(node, 'follower', node.term, atNs);
  node.leader = null;
}

function enterRole(node: NodeState, role: Role, term: Term, atNs: number): void {
  node.role = role;
  node.roleSinceNs = atNs;
  node.term = term;
  node.progress = {};
  if (role !== 'leader') {
    node.lease = null;
    node.transfer = null;
  }
  if (role === 'leader') {
    node.leader = node.id;
    stopElectionTimer(node);
  } else {
    node.votes = [];
    if (role === 'candidate' || role === 'pre-candidate') {
      node.leader = null;
      expireElectionTimer(node);
    }
    if (role === 'learner' && node.electionTimer) stopElectionTimer(node);
    countOwnVote(node);
  }
}

/**
 * Counts a candidate's vote for itself immediately. The node itself records a `tally` event only later, once
 * the vote is on disk.
 */
export function countOwnVote(node: NodeState): void {
  if (node.role !== 'candidate' && node.role !== 'pre-candidate') return;
  // A server that is being removed may start an election, but its own vote does not count (dissertation §4.2.2).
  const known = node.configuration?.configuration;
  if (known !== undefined && known.voters.length > 0 && !isVoter(known, node.id)) return;
  if (!node.votes.includes(node.id)) node.votes.unshift(node.id);
}
