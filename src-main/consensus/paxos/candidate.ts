/**
 * The proposer's side of phase 1 (Paxos Made Simple §2.2, §3). One Prepare covers all slots that are not yet
 * known to be chosen. Any node can win, even a lagging one: it catches up on chosen values and adopts the
 * values that may have been chosen.
 */
import { normalizeReason, type TransitionReason } from '../reasons.ts';
import type { Entry, LogIndex, NodeId } from '../replica.ts';
import { hasHeardFromLeaderRecently } from './acceptor.ts';
import { getNextBallot, formatBallot } from './ballots.ts';
import { becomeLeader } from './leader.ts';
import { requestCatchUp, storeChosenValues } from './learner.ts';
import { mayVote, recordRejection, sendWhenDurable, explainCannotVote } from './learner-state.ts';
import type { AcceptedEntry, PromiseMessage, RejectMessage } from './messages.ts';
import { withoutBallot } from './safe-value.ts';
import { toAcceptedEntry } from './slots.ts';
import { changeLeader, changeRole, handlePreemption } from './roles.ts';
import { resetElectionTimer, type PaxosState, type ReportedAcceptedValues } from './state.ts';

/**
 * Starts a new ballot. The ballot is persisted before any Prepare is sent, so that it is never reused after a
 * restart.
 *
 * @param isForced True to ask the acceptors to ignore leader stickiness.
 */
export function startBallot(paxos: PaxosState, why: string | TransitionReason, isForced = false): void {
  if (!mayVote(paxos)) {
    recordRejection(paxos, 'campaign', paxos.id, explainCannotVote(paxos));
    paxos.deadline = undefined;
    return;
  }
  const { id, promise, log, configuration } = paxos;
  const { reason } = normalizeReason(why);
  const ballot = getNextBallot(Math.max(paxos.seen, promise), id);
  paxos.out.transitions.push({ kind: 'term', from: promise, to: ballot, reason });
  paxos.promise = ballot;
  paxos.seen = ballot;
  changeRole(paxos, 'candidate', why);
  changeLeader(paxos, null);
  paxos.out.transitions.push({ kind: 'vote', term: ballot, candidate: id, reason });
  resetElectionTimer(paxos);
  paxos.asked = null;
  const body = { from: log.chosenTo + 1, ...(isForced && { forced: true as const }) };
  for (const to of configuration.voters)
    if (to !== id && paxos.rules.sendsPrepare)
      sendWhenDurable(paxos, { type: 'Prepare', from: id, to, term: ballot, body });
  paxos.rules.persistOwnBallot(paxos);
}

/**
 * Counts the candidate's own promise once it is on disk. Unlike the promises of other nodes, it lists no
 * accepted values, because they are already in the candidate's log.
 */
export function countOwnPromise(paxos: PaxosState): void {
  if (paxos.role !== 'candidate') return;
  paxos.reports.set(paxos.id, { entries: new Map(), chosenTo: 0, next: null });
  recordTally(paxos, paxos.id, true);
  tryBecomeLeader(paxos);
}

export function handlePromise(paxos: PaxosState, message: PromiseMessage): void {
  if (paxos.role !== 'candidate') return;
  const { from: acceptor, type, term, body } = message;
  if (!paxos.rules.countsPromise(paxos, message)) {
    recordRejection(
      paxos,
      type,
      acceptor,
      `the promise is for ballot ${formatBallot(term)}, but the current ballot is ${formatBallot(paxos.promise)}`,
    );
    return;
  }
  const report = paxos.reports.get(acceptor) ?? newReport(body.from);
  if (report.next !== body.from) return;
  paxos.reports.set(acceptor, report);
  mergePromisePart(paxos, report, message);
  // Each part of a multi-part promise resets the election timer. Otherwise, a promise that takes longer than
  // the election timeout to transfer would never complete.
  resetElectionTimer(paxos, true);
  if (paxos.role !== 'candidate') return;
  if (report.next === null) {
    recordTally(paxos, acceptor, true);
    tryBecomeLeader(paxos);
    return;
  }
  const next = { from: report.next };
  sendWhenDurable(paxos, { type: 'Prepare', from: paxos.id, to: acceptor, term: paxos.promise, body: next });
}

function newReport(from: LogIndex): ReportedAcceptedValues {
  return { entries: new Map(), chosenTo: 0, next: from };
}

/**
 * Merges one part of a multi-part promise into the values that the acceptor has reported so far. A value
 * counts as chosen only if the same part reports it as chosen. A later part's `chosenTo` does not apply to
 * earlier parts, because the acceptor may have learned a different value for one of their slots in the
 * meantime.
 */
function mergePromisePart(
  paxos: PaxosState,
  report: ReportedAcceptedValues,
  { from: acceptor, body }: PromiseMessage,
): void {
  const { entries, chosenTo, next = null } = body;
  report.next = next;
  report.chosenTo = Math.max(report.chosenTo, chosenTo);
  for (const entry of entries) if (entry.index > chosenTo) report.entries.set(entry.index, entry);
  const chosen = entries.filter(({ index }) => index <= chosenTo);
  if (chosen.length > 0) storeChosenValues(paxos, chosen, acceptor);
}

function recordTally(paxos: PaxosState, voter: NodeId, granted: boolean): void {
  const votes = completeReports(paxos).length;
  const needed = countNeededPromises(paxos);
  paxos.out.transitions.push({ kind: 'tally', term: paxos.promise, voter, granted, votes, needed });
}

function countNeededPromises({ rules, quorums }: PaxosState): number {
  return rules.sendsPrepare ? quorums.prepare : 1;
}

function completeReports({ reports }: PaxosState): [NodeId, ReportedAcceptedValues][] {
  return [...reports].filter(([, { next }]) => next === null);
}

/**
 * Makes the candidate the leader once it has a quorum of complete promises and has caught up on every slot
 * that they report as chosen.
 */
export function tryBecomeLeader(paxos: PaxosState): void {
  const complete = completeReports(paxos);
  if (paxos.role !== 'candidate' || complete.length < countNeededPromises(paxos)) return;
  const { log } = paxos;
  let mostAdvanced: NodeId | undefined;
  let chosenTo = log.chosenTo;
  for (const [acceptor, report] of complete) {
    if (report.chosenTo <= chosenTo) continue;
    chosenTo = report.chosenTo;
    mostAdvanced = acceptor;
  }
  if (mostAdvanced !== undefined) requestCatchUp(paxos, mostAdvanced);
  else
    becomeLeader(
      paxos,
      openValues(paxos, complete),
      `promises from ${complete
        .map(([id]) => id)
        .sort()
        .join(', ')}`,
    );
}

/**
 * Returns the value to propose in each undecided slot: the one with the highest ballot, or a no-op if no
 * acceptor reported one.
 */
function openValues(paxos: PaxosState, complete: readonly [NodeId, ReportedAcceptedValues][]): Entry[] {
  const { log, promise: ballot } = paxos;
  let last = log.lastIndex;
  for (const [, { entries }] of complete) for (const index of entries.keys()) last = Math.max(last, index);
  const values: Entry[] = [];
  for (let index = log.chosenTo + 1; index <= last; index++) {
    const own = log.at(index);
    if (own?.chosen === true) continue;
    const reported: AcceptedEntry[] = [];
    for (const [, { entries }] of complete) {
      const entry = entries.get(index);
      if (entry !== undefined) reported.push(entry);
    }
    if (own !== undefined) reported.push(toAcceptedEntry(own));
    const safe = paxos.rules.safeValue(reported);
    values.push(safe === undefined ? { index, term: ballot, kind: 'no-op', data: '' } : withoutBallot(safe));
  }
  return values;
}

export function handleReject(paxos: PaxosState, { from, term, body }: RejectMessage): void {
  const { what, promised, reason } = body;
  if (term !== paxos.promise || (paxos.role !== 'candidate' && paxos.role !== 'leader')) return;
  recordRejection(paxos, what, from, reason);
  if (promised > paxos.promise)
    handlePreemption(paxos, promised, `${from} has promised the higher ballot ${formatBallot(promised)}`);
  else if (paxos.role === 'candidate') recordTally(paxos, from, false);
}

/**
 * Starts a ballot on an operator's request, without waiting for the election timer. Paxos has no leadership transfer,
 * so this ballot overrides leader stickiness. Otherwise, an operator could not replace a healthy leader.
 */
export function handleCampaignCommand(paxos: PaxosState): void {
  const refusal =
    paxos.role === 'leader'
      ? `${paxos.id} is already the leader of ballot ${formatBallot(paxos.promise)}`
      : getLeaseRefusalReason(paxos);
  if (refusal !== undefined) {
    recordRejection(paxos, 'campaign', paxos.id, refusal);
    return;
  }
  paxos.leaderHeardAt = -Infinity;
  startBallot(paxos, 'an operator requested a new ballot', paxos.options.checkQuorum);
}

/**
 * Returns the reason why an operator command must not make this node abandon its leader, or undefined if it
 * may. The leader's lease may rely on this node's support (Raft dissertation §6.4.1).
 */
export function getLeaseRefusalReason(paxos: PaxosState): string | undefined {
  const { options, id, now, leaderHeardAt } = paxos;
  if (options.reads !== 'lease' || !hasHeardFromLeaderRecently(paxos)) return undefined;
  return `the leader's lease may depend on ${id}, which heard from it ${Math.round(now - leaderHeardAt)} ms ago; wait ${options.electionTimeoutMs.min} ms`;
}
