/**
 * Raft as a pure state machine, based on Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm (Extended Version)", 2014, and Ongaro's dissertation, "Consensus: Bridging Theory and Practice".
 * Bare section numbers in this folder refer to the paper.
 */
import { isVoter } from '../members.ts';
import type {
  ReplicaEffects,
  ReplicaInput,
  LogIndex,
  StateMachineResponse,
  Message,
  Milliseconds,
  Term,
} from '../replica.ts';
import { invariant } from '../invariant.ts';
import { takeEffects } from '../effect-buffer.ts';
import type { ReplicaStatus, InspectableReplica } from '../status.ts';
import { handleAppendEntries } from './append.ts';
import { getTimerStopTime, holdMessagesIfBlocked, isTimerBlocked, unblock } from './blocking-disk.ts';
import { advanceLeaderCommit, takeCommittedEntries } from './commit.ts';
import {
  campaign,
  countVote,
  handlePreVote,
  handlePreVoteReply,
  handleRequestVote,
  handleRequestVoteReply,
  checkLeaderStickiness,
} from './election.ts';
import { handlePeerCount } from './election-timer.ts';
import { createRaftState, type RaftConfig } from './initial-state.ts';
import type { RaftLog } from './log.ts';
import { activateAppliedConfigurations } from './membership.ts';
import {
  parseRaftMessage,
  type AppendEntriesReply,
  type InstallSnapshotReply,
  type RaftMessage,
} from './messages.ts';
import { handleOperatorCommand } from './operator-commands.ts';
import { markPersisted, takePersistRequest } from './persistence.ts';
import type { ReplicationProgress } from './progress.ts';
import { propose } from './proposals.ts';
import { handleReadIndex, handleReadIndexReply, holdsLease, handleReads } from './reads.ts';
import { handleAppendEntriesReply, onHeartbeatTimeout, sendNewlyDurableEntries } from './replication.ts';
import { stepDownToTerm } from './roles.ts';
import { handleSnapshotChunkRead, handleInstallSnapshotReply } from './snapshot-sending.ts';
import {
  handleInstallSnapshot,
  handleSnapshotStored,
  handleSnapshotRejected,
  handleSnapshotSaved,
  snapshotIfDue,
} from './snapshot.ts';
import { getActiveConfiguration, recordRejection, type RaftState } from './state.ts';
import { handleTimeoutNow } from './transfer.ts';

export interface RaftStatus extends ReplicaStatus {
  /** The leader's view of each follower. */
  readonly progress: readonly Readonly<ReplicationProgress>[];
}

export interface RaftReplica extends InspectableReplica {
  readonly status: RaftStatus;
}

/**
 * Creates a replica. It starts as a follower in its persisted term, with a running election timer.
 *
 * @throws RangeError if an option or the configuration is invalid.
 * @throws Error that names the row if the persisted state is corrupt.
 */
export function createRaft(config: RaftConfig): RaftReplica {
  return new Raft(createRaftState(config));
}

/**
 * This is a class because V8 gives each object literal with getters its own hidden class, which slows down
 * every access and delays garbage collection.
 */
class Raft implements RaftReplica {
  readonly #raft: RaftState;

  constructor(raft: RaftState) {
    this.#raft = raft;
  }

  get deadline(): Milliseconds | undefined {
    return this.#raft.deadline;
  }

  get timerStopsAt(): Milliseconds | undefined {
    return getTimerStopTime(this.#raft);
  }

  get peerPollAt(): Milliseconds | undefined {
    return this.#raft.peerPoll?.at;
  }

  get status(): RaftStatus {
    return statusOf(this.#raft);
  }

  get log(): RaftLog {
    return this.#raft.log;
  }

  step(input: ReplicaInput, now: Milliseconds): ReplicaEffects {
    const raft = this.#raft;
    invariant(now >= raft.now, "a node's clock never goes backwards between two steps");
    raft.now = now;
    dispatch(raft, input);
    return collectEffects(raft);
  }
}

function dispatch(raft: RaftState, input: ReplicaInput): void {
  switch (input.kind) {
    case 'timeout':
      onTimeout(raft);
      return;
    case 'receive':
      receive(raft, input.message);
      return;
    case 'propose':
      propose(raft, input.proposals);
      return;
    case 'read':
      handleReads(raft, input.reads);
      return;
    case 'persisted':
      onPersisted(raft, input.id);
      return;
    case 'applied':
      onApplied(raft, input.index);
      return;
    case 'machine':
      onMachine(raft, input.answer);
      return;
    case 'peers':
      handlePeerCount(raft, input.count);
      return;
    case 'operator':
      handleOperatorCommand(raft, input.command);
  }
}

/**
 * Handles a timeout input. An input that arrives before the deadline has no effect. That can happen if the
 * timer fired early or the deadline has since moved.
 */
function onTimeout(raft: RaftState): void {
  if (raft.deadline === undefined || raft.now < raft.deadline || isTimerBlocked(raft)) return;
  if (raft.role === 'leader') onHeartbeatTimeout(raft);
  else
    campaign(raft, {
      reason: `election timeout after ${Math.round(raft.electionTimeoutMs)} ms`,
      reasonCode: 'election-timeout',
    });
}

function onPersisted(raft: RaftState, id: number): void {
  unblock(raft);
  const ownVote = markPersisted(raft, id);
  if (ownVote && raft.role === 'candidate' && isVoter(getActiveConfiguration(raft), raft.id))
    countVote(raft, raft.id, true);
  if (raft.role === 'leader') advanceLeaderCommit(raft);
  if (raft.role === 'leader') sendNewlyDurableEntries(raft);
}

function onApplied(raft: RaftState, index: LogIndex): void {
  invariant(index <= raft.handedOut, 'the host applies only entries that the replica returned');
  const from = raft.applied + 1;
  raft.applied = Math.max(raft.applied, index);
  activateAppliedConfigurations(raft, from, raft.applied);
  snapshotIfDue(raft);
}

function onMachine(raft: RaftState, answer: StateMachineResponse): void {
  switch (answer.kind) {
    case 'snapshot-saved':
      handleSnapshotSaved(raft, answer);
      return;
    case 'chunk':
    case 'chunk-gone':
      if (raft.role === 'leader') handleSnapshotChunkRead(raft, answer);
      return;
    case 'snapshot-kept':
      handleSnapshotStored(raft, answer.index);
      return;
    case 'snapshot-refused':
      handleSnapshotRejected(raft, answer.index, answer.reason);
      return;
    case 'snapshot-restored':
      raft.applied = Math.max(raft.applied, answer.index);
  }
}

function receive(raft: RaftState, unread: Message): void {
  const { from, to, type, term } = unread;
  if (to !== raft.id || from === raft.id) {
    recordRejection(raft, type, from, `the message is not addressed to ${raft.id} by another node`);
    return;
  }
  const message = parseRaftMessage(unread);
  if (typeof message === 'string') {
    recordRejection(raft, type, from, message);
    return;
  }
  if (message.type === 'RequestVote' && isSubjectToStickiness(raft, term)) {
    const stickiness = checkLeaderStickiness(raft, message);
    if (stickiness !== undefined) {
      recordRejection(raft, type, from, stickiness);
      return;
    }
  }
  if (term > raft.term && !hasProspectiveTerm(message))
    stepDownToTerm(raft, term, `${type} for term ${term} from ${from}`);
  handle(raft, message);
}

/**
 * True if leader stickiness applies to a RequestVote for this term. Another message can bring the new term before
 * the request does, so a lease needs the check for as long as the node can still grant a vote.
 */
function isSubjectToStickiness(raft: RaftState, term: Term): boolean {
  return term > raft.term || (term === raft.term && raft.votedFor === null && raft.options.reads === 'lease');
}

/**
 * True for a PreVote request or a reply that grants one. These messages carry a future term that no node has
 * entered yet (Raft dissertation §9.6).
 */
function hasProspectiveTerm(message: RaftMessage): boolean {
  return message.type === 'PreVote' || (message.type === 'PreVoteReply' && message.body.granted);
}

function handle(raft: RaftState, message: RaftMessage): void {
  switch (message.type) {
    case 'AppendEntries':
      handleAppendEntries(raft, message);
      return;
    case 'AppendEntriesReply':
      if (!isStale(raft, message) && !isFromReplacedDisk(raft, message))
        handleAppendEntriesReply(raft, message);
      return;
    case 'RequestVote':
      handleRequestVote(raft, message);
      return;
    case 'RequestVoteReply':
      if (!isStale(raft, message)) handleRequestVoteReply(raft, message);
      return;
    case 'PreVote':
      handlePreVote(raft, message);
      return;
    case 'PreVoteReply':
      handlePreVoteReply(raft, message);
      return;
    case 'InstallSnapshot':
      handleInstallSnapshot(raft, message);
      return;
    case 'InstallSnapshotReply':
      if (!isStale(raft, message) && !isFromReplacedDisk(raft, message))
        handleInstallSnapshotReply(raft, message);
      return;
    case 'TimeoutNow':
      if (!isStale(raft, message)) handleTimeoutNow(raft, message);
      return;
    case 'ReadIndex':
      if (!isStale(raft, message)) handleReadIndex(raft, message);
      return;
    case 'ReadIndexReply':
      if (!isStale(raft, message)) handleReadIndexReply(raft, message);
  }
}

/** Rejects a message from an earlier term and returns true if it did (§5.1). */
function isStale(raft: RaftState, message: Message): boolean {
  if (message.term === raft.term) return false;
  recordRejection(
    raft,
    message.type,
    message.from,
    `term ${message.term} is older than the current term ${raft.term}`,
  );
  return true;
}

/**
 * Rejects a reply from a follower whose disk was replaced. That follower has forgotten which terms it has
 * seen, so it must not count towards a quorum until it is added to the cluster again. Otherwise, a leader
 * from an old term could commit with its help (rethinkdb #5289).
 */
function isFromReplacedDisk(raft: RaftState, message: AppendEntriesReply | InstallSnapshotReply): boolean {
  const { from, type, body } = message;
  const known = getActiveConfiguration(raft).storage[from];
  if (raft.rules.isOwnDisk(body.disk, known)) return false;
  recordRejection(
    raft,
    type,
    from,
    `the configuration expects ${from} to have disk ${known}, but it has disk ${body.disk}`,
  );
  return true;
}

function collectEffects(raft: RaftState): ReplicaEffects {
  invariant(raft.commitIndex <= raft.log.lastIndex, 'the commit index is never beyond the last entry');
  const apply = takeCommittedEntries(raft);
  const applyHash = apply.length === 0 ? 0 : raft.log.hashAt(raft.handedOut);
  const persist = takePersistRequest(raft);
  holdMessagesIfBlocked(raft);
  return takeEffects(raft.out, persist, apply, applyHash);
}

function statusOf(raft: RaftState): RaftStatus {
  const { id, role, term, votedFor, leader, commitIndex, applied, durableIndex, log } = raft;
  return {
    id,
    role,
    term,
    votedFor,
    leader,
    commitIndex,
    appliedIndex: applied,
    durableIndex,
    lastIndex: log.lastIndex,
    lastHash: log.hashAt(log.lastIndex),
    runs: log.runs.map((run) => ({ ...run })),
    snapshot: raft.snapshot,
    configuration: raft.configurations[raft.configurations.length - 1]!,
    leaseHeld: role === 'leader' && holdsLease(raft),
    transferTo: raft.transfer?.to ?? null,
    progress: [...raft.progress.values()].map((each) => ({ ...each })),
  };
}
