/**
 * The basic Paxos proposer (Paxos Made Simple §2.2). It proposes its own clients' commands one at a time,
 * each in the first slot that is not known to be chosen. If it must adopt another value in that slot, its own
 * command waits for the next slot.
 */
import type { TransitionReason } from '../reasons.ts';
import { estimateEntrySize } from '../entry-size.ts';
import { invariant } from '../invariant.ts';
import { getNextBallot, formatBallot, getBallotProposer } from '../paxos/ballots.ts';
import { extendChosenPrefix, markSlotChosen } from '../paxos/learner.ts';
import {
  mayVote,
  listOtherMembers,
  recordRejection,
  sendWhenDurable,
  explainCannotVote,
} from '../paxos/learner-state.ts';
import type { AcceptedMessage, AcceptedEntry, PromiseMessage, RejectMessage } from '../paxos/messages.ts';
import { withoutBallot } from '../paxos/safe-value.ts';
import { toAcceptedEntry } from '../paxos/slots.ts';
import type { Entry, LogIndex, Proposal, Term } from '../replica.ts';
import { storeAcceptedValue } from './promises.ts';
import type { BallotAttempt, BasicPaxosState } from './state.ts';

/** The backoff grows to at most this multiple of its initial value. */
const BACKOFF_FACTOR_MAX = 32;

export function handleProposals(basic: BasicPaxosState, proposals: readonly Proposal[]): void {
  for (const proposal of proposals) {
    const { id } = proposal;
    // This is a retry of a command that is already queued.
    if (basic.waiting.has(id)) continue;
    const why = checkProposal(basic, proposal);
    if (why === undefined) {
      basic.waiting.set(id, { proposal, proposed: false });
      basic.waitingBytes += estimateEntrySize(proposal);
    } else {
      recordRejection(basic, 'proposal', basic.id, why);
      basic.out.replies.push({ kind: 'refused', id, reason: why });
    }
  }
}

function checkProposal(basic: BasicPaxosState, proposal: Proposal): string | undefined {
  const { options, waitingBytes } = basic;
  if (!mayVote(basic)) return explainCannotVote(basic);
  const isTooMuch =
    waitingBytes > 0 && waitingBytes + estimateEntrySize(proposal) > options.maxUncommittedBytes;
  return isTooMuch
    ? `pending commands would exceed the limit of ${options.maxUncommittedBytes} characters`
    : undefined;
}

/** Starts a ballot if a command is waiting and the proposer is neither busy nor backing off. */
export function proposeNextCommand(basic: BasicPaxosState): void {
  const { attempt, waiting, now, pausedUntil, log, id, seen, promise } = basic;
  if (attempt !== null || waiting.size === 0 || now < pausedUntil || !mayVote(basic)) return;
  const slot = log.chosenTo + 1;
  const ballot = getNextBallot(Math.max(seen, promise), id);
  const begun = { slot, ballot, promises: new Map(), value: null, accepted: new Set<string>(), askedAt: now };
  basic.attempt = begun;
  basic.seen = ballot;
  const reason = waiting.size === 1 ? '1 command is waiting' : `${waiting.size} commands are waiting`;
  basic.out.transitions.push({ kind: 'ballot', stage: 'begun', slot, ballot, reason });
  sendPrepareOrAccept(basic, begun);
  basic.rules.persistOwnBallot(basic, slot, ballot);
}

/** Repeats an unanswered request. A changed rule would refuse the same ballot again, so a higher one is tried instead. */
export function repeatRequest(basic: BasicPaxosState, attempt: BallotAttempt): void {
  if (attempt.isRefused) end(basic, 'the changed rule refused this ballot');
  else sendPrepareOrAccept(basic, attempt);
}

/** Sends the current phase's request (Prepare or Accept) to every acceptor that has not replied yet. */
function sendPrepareOrAccept(basic: BasicPaxosState, attempt: BallotAttempt): void {
  const { id: from, configuration, options, log, out } = basic;
  const { slot, ballot: term, value, promises, accepted } = attempt;
  attempt.askedAt = basic.now;
  for (const to of configuration.voters) {
    if (to === from) continue;
    if (value === null) {
      const body = { from: slot, to: slot };
      if (basic.rules.sendsPrepare && !promises.has(to))
        sendWhenDurable(basic, { type: 'Prepare', from, to, term, body });
    } else if (!accepted.has(to)) {
      const queue = options.overlapPersistence ? out.send : out.sendAfterPersist;
      const body = { entries: [value], chosenTo: log.chosenTo, round: 0 };
      queue.push({ type: 'Accept', from, to, term, body });
    }
  }
}

/** Counts the proposer's own promise once it is on disk. */
export function countOwnPromise(basic: BasicPaxosState, ballot: Term): void {
  const { attempt, log, id } = basic;
  if (attempt?.ballot !== ballot || attempt.value !== null) return;
  const held = log.at(attempt.slot);
  attempt.promises.set(id, held === undefined ? null : toAcceptedEntry(held));
  propose(basic, attempt);
}

export function handlePromise(basic: BasicPaxosState, message: PromiseMessage): void {
  const { attempt } = basic;
  const { from: acceptor, type, term: ballot, body } = message;
  if (attempt === null || attempt.value !== null) return;
  if (!basic.rules.countsPromise(attempt, message)) {
    recordRejection(
      basic,
      type,
      acceptor,
      `the promise is for ballot ${formatBallot(ballot)}, but the current ballot is ${formatBallot(attempt.ballot)}`,
    );
    return;
  }
  attempt.promises.set(acceptor, body.entries[0] ?? null);
  propose(basic, attempt);
}

/** Phase 2a: proposes a value once a quorum of acceptors has promised. */
function propose(basic: BasicPaxosState, attempt: BallotAttempt): void {
  const { slot, ballot, promises } = attempt;
  if (basic.rules.sendsPrepare && promises.size < basic.quorums.prepare) return;
  const reported = [...promises.values()].filter((entry) => entry !== null);
  const safe = basic.rules.safeValue(reported);
  const value = safe === undefined ? ownValue(basic, attempt) : withoutBallot(safe);
  if (value === undefined) {
    end(basic, 'its command has already been chosen');
    return;
  }
  attempt.value = value;
  const why = explainValueChoice(basic, attempt, safe);
  basic.out.transitions.push({ kind: 'ballot', stage: 'proposed', slot, ballot, ...why });
  storeAcceptedValue(basic, value, ballot);
  sendPrepareOrAccept(basic, attempt);
}

function ownValue({ waiting }: BasicPaxosState, { slot, ballot }: BallotAttempt): Entry | undefined {
  const [oldest] = waiting.values();
  if (oldest === undefined) return undefined;
  oldest.proposed = true;
  const { id, data } = oldest.proposal;
  return { index: slot, term: ballot, kind: 'command', data, id };
}

function explainValueChoice(
  { rules }: BasicPaxosState,
  { promises }: BallotAttempt,
  safe: AcceptedEntry | undefined,
): TransitionReason {
  if (safe === undefined) {
    // With a planted bug or a changed rule, the proposer may not have asked, or may have ignored a report.
    if (!rules.sendsPrepare || [...promises.values()].some((entry) => entry !== null))
      return { reason: 'its own value', reasonCode: 'own-value' };
    const asked = [...promises.keys()].sort().join(', ');
    return {
      reason: `its own value, because none of ${asked} has accepted a value`,
      reasonCode: 'own-value',
    };
  }
  const reporters = [...promises].filter(([, entry]) => entry?.ballot === safe.ballot).map(([node]) => node);
  return {
    reason: `the value that ${reporters.sort().join(' and ')} accepted in ballot ${formatBallot(safe.ballot)}`,
  };
}

/** Counts an acceptance: the proposer's own once it is on disk, or one reported by another acceptor. */
export function recordAcceptance(basic: BasicPaxosState, node: string, ballot: Term): void {
  const { attempt, log, configuration, quorums } = basic;
  if (attempt?.ballot !== ballot || attempt.value === null || !configuration.voters.includes(node)) return;
  const { slot, accepted } = attempt;
  accepted.add(node);
  if (accepted.size < quorums.accept) return;
  const held = log.at(slot);
  invariant(held?.ballot === ballot, 'a proposer keeps its proposed value until it is preempted');
  const reason = `accepted by ${[...accepted].sort().join(', ')}`;
  basic.out.transitions.push({ kind: 'ballot', stage: 'chosen', slot, ballot, reason });
  basic.attempt = null;
  basic.preemptions = 0;
  markSlotChosen(basic, held);
  extendChosenPrefix(basic);
  const { id: from, promise: term } = basic;
  const body = { entries: [toAcceptedEntry(held)], chosenTo: log.chosenTo };
  for (const to of listOtherMembers(basic)) basic.out.send.push({ type: 'Chosen', from, to, term, body });
}

export function handleAccepted(basic: BasicPaxosState, { from, term }: AcceptedMessage): void {
  recordAcceptance(basic, from, term);
}

export function handleReject(basic: BasicPaxosState, { from, term, body }: RejectMessage): void {
  const { attempt } = basic;
  if (attempt?.ballot !== term) return;
  const { what, promised, reason } = body;
  basic.seen = Math.max(basic.seen, promised);
  if (body.byRule) attempt.isRefused = true;
  if (promised > term)
    backOff(
      basic,
      attempt,
      promised,
      `${from} has promised a higher ballot to ${getBallotProposer(promised) ?? 'another node'}`,
    );
  else recordRejection(basic, what, from, reason);
}

/**
 * Called when the local acceptor promises or accepts `ballot` in a slot. This preempts any local attempt
 * there with a lower ballot.
 */
export function preemptLowerBallot(
  basic: BasicPaxosState,
  slot: LogIndex,
  ballot: Term,
  reason: string,
): void {
  const { attempt } = basic;
  if (attempt?.slot === slot && attempt.ballot < ballot) backOff(basic, attempt, ballot, reason);
}

/**
 * Abandons a preempted ballot. The proposer retries after a random exponential backoff, which gives a
 * competing proposer time to finish (Paxos Made Simple §2.4).
 */
function backOff(basic: BasicPaxosState, { slot, ballot }: BallotAttempt, by: Term, reason: string): void {
  const { options, random, preemptions, now } = basic;
  const pauseMs = options.backOffMs * Math.min(BACKOFF_FACTOR_MAX, 2 ** preemptions) * random();
  basic.attempt = null;
  basic.preemptions++;
  basic.pausedUntil = now + pauseMs;
  basic.out.transitions.push({ kind: 'ballot', stage: 'outbid', slot, ballot, by, pauseMs, reason });
}

/**
 * Called when more slots after index `from` are known to be chosen. Removes the commands chosen in those
 * slots from the queue.
 */
export function dequeueChosenCommands(basic: BasicPaxosState, from: LogIndex): void {
  const { log, waiting } = basic;
  for (let index = from + 1; index <= log.chosenTo && waiting.size > 0; index++) {
    const { id } = log.entryAt(index);
    if (id !== undefined) drop(basic, id);
  }
  endIfChosen(basic);
}

/**
 * Called when a snapshot is installed. A snapshot does not list the commands that it covers, so any command
 * that was already proposed now has an unknown outcome.
 */
export function onSnapshotInstalled(basic: BasicPaxosState): void {
  for (const [id, { proposed }] of basic.waiting) {
    if (!proposed) continue;
    drop(basic, id);
    const reason = 'the command was proposed, but its slot is now covered by a snapshot';
    basic.out.replies.push({ kind: 'uncertain', id, reason });
  }
  endIfChosen(basic);
}

function drop(basic: BasicPaxosState, id: string): void {
  const { waiting } = basic;
  const known = waiting.get(id);
  if (known === undefined) return;
  waiting.delete(id);
  basic.waitingBytes -= estimateEntrySize(known.proposal);
}

function endIfChosen(basic: BasicPaxosState): void {
  const { attempt, log } = basic;
  if (attempt !== null && attempt.slot <= log.chosenTo)
    end(basic, `slot ${attempt.slot} has already been chosen`);
}

function end(basic: BasicPaxosState, reason: string): void {
  const { attempt } = basic;
  if (attempt === null) return;
  const { slot, ballot } = attempt;
  basic.attempt = null;
  basic.out.transitions.push({ kind: 'ballot', stage: 'ended', slot, ballot, reason });
}
