/**
 * Basic Paxos as a pure state machine. Each log slot is a separate single-decree instance, and every node
 * proposes (Lamport, "Paxos Made Simple", 2001, §2; bare section numbers in this folder refer to that paper).
 * Storage, learning and catch-up are shared with Multi-Paxos.
 */
import { effectsOf, heedMachine, noteApplied, readMessage, statusOf } from '../paxos/hosting.ts';
import { initialLearner } from '../paxos/initial-learner.ts';
import { extendPrefix, handleChosen, handleLearn, learnFrom } from '../paxos/learner.ts';
import { mayVote, othersOf, refuse } from '../paxos/learner-state.ts';
import type { Heartbeat, PaxosMessage } from '../paxos/messages.ts';
import { notePersisted } from '../paxos/persistence.ts';
import { handleInstallSnapshotReply } from '../paxos/snapshot-sending.ts';
import { handleInstallSnapshot } from '../paxos/snapshot.ts';
import type { SlotLog } from '../paxos/slots.ts';
import { invariant } from '../invariant.ts';
import type { ReplicaConfig } from '../protocol-record.ts';
import type { Effects, Input, Message, Milliseconds, ReadRequest } from '../replica.ts';
import type { ReplicaStatus, WatchedReplica } from '../status.ts';
import { handleAccept, handlePrepare } from './acceptor.ts';
import { obeyOperator } from './operator-commands.ts';
import { resolveBasicPaxosOptions, type BasicPaxosOptionsGiven } from './options.ts';
import { rulesWith, type BasicPaxosBug } from './planted-bugs.ts';
import { forgetPromises, noteBallot, restorePromises } from './promises.ts';
import {
  ask,
  countAccepted,
  countOwnPromise,
  handleAccepted,
  handlePromise,
  handleReject,
  noteLearned,
  noteSkipped,
  proposeNext,
  takeProposals,
} from './proposer.ts';
import type { BasicPaxosState } from './state.ts';

/** The configuration of a new replica. Omitted options use their defaults. */
export type BasicPaxosConfig = ReplicaConfig<BasicPaxosOptionsGiven, BasicPaxosBug>;

/**
 * Creates a replica and restores its persisted promises.
 *
 * @throws RangeError if an option or the configuration is invalid.
 * @throws Error that names the row if the persisted state is corrupt.
 */
export function createBasicPaxos(config: BasicPaxosConfig): WatchedReplica {
  return new BasicPaxos(initialState(config));
}

class BasicPaxos implements WatchedReplica {
  readonly #basic: BasicPaxosState;

  constructor(basic: BasicPaxosState) {
    this.#basic = basic;
  }

  get deadline(): Milliseconds | undefined {
    const { at } = nextTimer(this.#basic);
    return at === Infinity ? undefined : at;
  }

  get timer(): string {
    return nextTimer(this.#basic).name;
  }

  get status(): ReplicaStatus {
    return statusOf(this.#basic, { leader: null, leaseHeld: false });
  }

  get log(): SlotLog {
    return this.#basic.log;
  }

  step(input: Input, now: Milliseconds): Effects {
    const basic = this.#basic;
    invariant(now >= basic.now, "a node's clock never goes backwards between two steps");
    basic.now = now;
    dispatch(basic, input);
    proposeNext(basic);
    forgetPromises(basic);
    return effectsOf(basic);
  }
}

function initialState(config: BasicPaxosConfig): BasicPaxosState {
  const { configuration, now, bug } = config;
  const options = resolveBasicPaxosOptions(config.options, configuration.voters.length);
  const { promises, others } = restorePromises(config.rows);
  const basic: BasicPaxosState = {
    ...initialLearner({ ...config, rows: others }, options.quorums),
    options,
    rules: rulesWith(bug),
    proposer: {
      learned: (from) => noteLearned(basic, from),
      taught: (ballot) => noteBallot(basic, ballot),
    },
    promises,
    forgottenTo: 0,
    waiting: new Map(),
    waitingBytes: 0,
    attempt: null,
    defeats: 0,
    pausedUntil: now,
    // Send the first heartbeat immediately: a restarted node may know chosen values that others lack, or vice
    // versa.
    heartbeatAt: configuration.voters.length + configuration.learners.length > 1 ? now : Infinity,
  };
  basic.role = mayVote(basic) ? 'proposer' : 'learner';
  const { role: to, promise: term } = basic;
  if (to === 'proposer')
    basic.out.transitions.push({
      kind: 'role',
      from: 'follower',
      to,
      term,
      reason: 'every voter is a proposer in basic Paxos',
    });
  extendPrefix(basic);
  return basic;
}

function nextTimer({ heartbeatAt, attempt, options, waiting, pausedUntil }: BasicPaxosState): {
  readonly name: string;
  readonly at: Milliseconds;
} {
  const repeatAt = attempt === null ? Infinity : attempt.askedAt + options.heartbeatMs;
  const beginAt = attempt === null && waiting.size > 0 ? pausedUntil : Infinity;
  const at = Math.min(heartbeatAt, repeatAt, beginAt);
  return { name: at === beginAt ? 'pause' : at === repeatAt ? 'repeat' : 'heartbeat', at };
}

function dispatch(basic: BasicPaxosState, input: Input): void {
  switch (input.kind) {
    case 'timeout':
      onTimeout(basic);
      return;
    case 'receive':
      receive(basic, input.message);
      return;
    case 'propose':
      takeProposals(basic, input.proposals);
      return;
    case 'read':
      refuseReads(basic, input.reads);
      return;
    case 'persisted':
      onPersisted(basic, input.id);
      return;
    case 'applied':
      noteApplied(basic, input.index);
      return;
    case 'machine':
      // A snapshot that arrived too late was not installed, so it covers no pending slots.
      if (heedMachine(basic, input.answer) && basic.restoring) noteSkipped(basic);
      return;
    case 'operator':
      obeyOperator(basic, input.command);
  }
}

/**
 * Handles a timeout. It does nothing before the deadline, which happens if the host's timer fired early or
 * the deadline moved.
 */
function onTimeout(basic: BasicPaxosState): void {
  const { now, options, attempt, heartbeatAt } = basic;
  if (now >= heartbeatAt) {
    basic.heartbeatAt = now + options.heartbeatMs;
    tellChosen(basic);
  }
  // After a heartbeat interval without a reply, assume that the request or the reply was lost.
  if (attempt !== null && now >= attempt.askedAt + options.heartbeatMs) ask(basic, attempt);
}

/** Announces the end of the chosen prefix, so that nodes that missed a decision can catch up. */
function tellChosen(basic: BasicPaxosState): void {
  const { id: from, promise: term, log, out } = basic;
  const { chosenTo } = log;
  if (chosenTo === 0) return;
  for (const to of othersOf(basic))
    out.send.push({ type: 'Heartbeat', from, to, term, body: { chosenTo, round: 0 } });
}

/**
 * Starts catch-up if the sender knows of more chosen slots. No ballot covers all slots, so a heartbeat cannot
 * confirm that locally stored values are chosen.
 */
function handleHeartbeat(basic: BasicPaxosState, { from, body }: Heartbeat): void {
  if (body.chosenTo > basic.log.chosenTo) learnFrom(basic, from);
}

/** Counts the node's own promise and acceptance once they are durable. */
function onPersisted(basic: BasicPaxosState, id: number): void {
  const { slots, ownBallot } = notePersisted(basic, id);
  if (ownBallot > 0) countOwnPromise(basic, ownBallot);
  for (const { ballot } of slots) countAccepted(basic, basic.id, ballot);
}

function refuseReads(basic: BasicPaxosState, reads: readonly ReadRequest[]): void {
  const reason = 'basic Paxos has no leader to confirm a read: read through the log instead';
  for (const { id } of reads) basic.out.replies.push({ kind: 'refused', id, reason });
  refuse(basic, 'read', basic.id, reason);
}

function receive(basic: BasicPaxosState, unread: Message): void {
  const message = readMessage(basic, unread);
  if (message !== undefined) handle(basic, message);
}

function handle(basic: BasicPaxosState, message: PaxosMessage): void {
  switch (message.type) {
    case 'Prepare':
      return handlePrepare(basic, message);
    case 'Promise':
      return handlePromise(basic, message);
    case 'Accept':
      return handleAccept(basic, message);
    case 'Accepted':
      return handleAccepted(basic, message);
    case 'Reject':
      return handleReject(basic, message);
    case 'Heartbeat':
      return handleHeartbeat(basic, message);
    case 'Learn':
      return handleLearn(basic, message);
    case 'Chosen':
      return handleChosen(basic, message);
    case 'InstallSnapshot':
      handleInstallSnapshot(basic, message);
      return;
    case 'InstallSnapshotReply':
      return handleInstallSnapshotReply(basic, message);
    default:
      return refuse(basic, message.type, message.from, 'basic Paxos has no leader');
  }
}
