/** Follows each candidate's requests and their replies through the events of an election. This module does no I/O. */
import type { VoteLogComparison } from '../../../consensus/reasons.ts';
import type { NodeId, Term } from '../../../consensus/replica.ts';
import { hasServerClocks, type Coverage } from '../coverage/coverage.ts';
import { formatEventId } from '../events.ts';
import type { EventId, EventOf, MessageId, Nanoseconds, TraceEvent } from '../events.ts';
import { blocksLink, isMessageHoldingFault } from '../faults/effects.ts';
import { formatLinkName } from '../faults/links.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import type { MessageDetail } from '../queries/rows.ts';
import { reduceClusterState } from '../state/reducer.ts';
import type { ClusterState, NodeState } from '../state/state.ts';
import type { Candidacy, Vote } from './election-rounds.ts';
import { getVoters, listVoterSets, type QuorumRule } from '../quorums.ts';

const REQUESTS: readonly string[] = ROUND_TRIPS.election[0];
const REPLIES: readonly string[] = [...ROUND_TRIPS.election[1], 'Reject'];
/** The tracker needs the `send` and `deliver` events of only these messages. */
export const ATTEMPT_MESSAGE_TYPES: readonly string[] = [...REQUESTS, ...REPLIES, 'TimeoutNow'];

type Absence = 'down' | 'paused' | undefined;

/** What passed between a candidate and one voter. */
export interface Exchange {
  readonly attempt: Attempt;
  readonly voter: NodeId;
  absenceAtRequest: Absence;
  absenceAtEnd?: Absence;
  /** Set if the voter was paused after the candidacy began, and before it replied. */
  wasPaused?: true;
  /** True if a fault blocked the request or the reply. */
  isCut: boolean;
  request?: MessageDetail;
  reply?: MessageDetail;
  /** Set if the request was delivered during the candidacy. */
  isInTime?: true;
  /** The voter's term when it received the request. */
  voterTerm?: Term;
  refusal?: Pick<Vote, 'reasonCode' | 'reason' | 'votedFor' | 'logs'>;
  /** Set if the voter logged that it sent no reply. */
  isIgnored?: true;
  /** The grant that counted. For a PreVote, it can be the answer to an earlier attempt. */
  counted?: MessageDetail;
}

/** The recorded facts about a candidacy. */
export interface Attempt extends Pick<Candidacy, 'node' | 'startedNs' | 'quorums' | 'trigger'> {
  readonly term: Term;
  readonly isPre: boolean;
  readonly exchanges: Map<NodeId, Exchange>;
  /** False while only its requests show the attempt. */
  hasRole: boolean;
  /** True if a request left the candidate during the candidacy. */
  hasSent: boolean;
  wasPaused: boolean;
  settledNs: Nanoseconds;
  end?: { readonly atNs: Nanoseconds; readonly how: 'won' | 'timed-out' | 'preempted' | 'interrupted' };
  /** When the candidate started its next attempt, went down or was paused. */
  abandonedNs?: Nanoseconds;
}

export interface AttemptSource {
  readonly coverage: Coverage;
  /** The quorum that elects a leader. */
  readonly quorum: QuorumRule;
  readonly isVoteRuleChanged?: boolean;
  findMessage(id: MessageId): MessageDetail | null;
  findEvent(id: EventId): TraceEvent | undefined;
}

/** True for the lab's own nodes, which record every decision and every message that they try to send. */
export function recordsDecisions({ timers }: Coverage): boolean {
  return timers === 'full';
}

export class AttemptTracker {
  /** In the order of their starts. */
  readonly attempts: Attempt[] = [];
  readonly #state: ClusterState;
  readonly #source: AttemptSource;
  readonly #latest = new Map<NodeId, Attempt>();
  /** By the id of a request, of its delivery, and of its reply. */
  readonly #exchanges = new Map<EventId, Exchange>();
  /** For each node, the term of the leader that last asked it to take over. */
  readonly #transfers = new Map<NodeId, Term>();
  readonly #votes = new Map<string, NodeId>();

  /** @param state The state before the first event. The tracker changes it. */
  constructor(state: ClusterState, source: AttemptSource) {
    this.#state = state;
    this.#source = source;
    for (const { id, term, votedFor } of state.nodes)
      if (votedFor) this.#votes.set(`${term} ${id}`, votedFor);
  }

  /** Returns the candidate that a node voted for in a term. */
  findVote(voter: NodeId, term: Term): NodeId | undefined {
    return this.#votes.get(`${term} ${voter}`);
  }

  feed(event: TraceEvent): void {
    reduceClusterState(this.#state, event);
    // Another system takes part in elections before the lab sees that it is ready.
    const node = this.#findNode(event.source);
    if (node?.status === 'starting' && (event.kind === 'send' || event.kind === 'role'))
      node.status = 'running';
    switch (event.kind) {
      case 'role':
        return this.#changeRole(event);
      case 'send':
        if (REQUESTS.includes(event.type)) this.#sendRequest(event);
        else this.feedReply(event);
        return;
      case 'deliver':
        return this.#deliver(event);
      case 'refuse':
        return this.#refuse(event);
      case 'vote':
        this.#votes.set(`${event.term} ${event.source}`, event.candidate);
        return;
      case 'process-exited':
      case 'process-paused':
        return this.#halt(event);
      default:
    }
  }

  /** Processes the sending of a reply. It may be later than the election. */
  feedReply(event: EventOf<'send'>): void {
    const reply = REPLIES.includes(event.type) ? this.#source.findMessage(formatEventId(event)) : null;
    const exchange = reply && (this.#exchanges.get(event.cause ?? '') ?? this.#matchReply(reply));
    if (!exchange) return;
    this.#exchanges.set(reply.id, exchange);
    this.#touch(exchange.attempt, event.atNs);
    // A duplicated request is answered twice.
    if (!exchange.reply?.deliveredNs) exchange.reply = reply;
    exchange.isCut = this.#isCut(reply.from, reply.to, [reply.type]);
    if (reply.granted !== false || exchange.refusal || recordsDecisions(this.#source.coverage)) return;
    const logs = this.#compareLogs(exchange);
    if (reply.term > exchange.attempt.term) exchange.refusal = { reasonCode: 'higher-term' };
    else exchange.refusal = logs ? { reasonCode: 'log-behind', logs } : {};
  }

  /** Call this after the last event. An election ends all other candidacies. */
  finish(electedNs: Nanoseconds | null): void {
    for (const attempt of this.#latest.values()) {
      if (electedNs !== null) this.#end(attempt, electedNs, 'preempted');
      else if (!attempt.end) this.#noteAbsences(attempt);
    }
  }

  #changeRole(event: EventOf<'role'>): void {
    const { source, to, term, atNs } = event;
    const latest = this.#latest.get(source);
    if (to !== 'candidate' && to !== 'pre-candidate') {
      if (latest) this.#end(latest, atNs, to === 'leader' && term === latest.term ? 'won' : 'preempted');
      return;
    }
    const isPre = to === 'pre-candidate';
    const sought = term + Number(isPre);
    // Another system may log its candidacy after its first request was seen.
    const isKnown = latest?.term === sought && latest.isPre === isPre && !latest.hasRole && !latest.end;
    (isKnown ? latest : this.#start(source, sought, isPre, atNs, this.#findTrigger(event))).hasRole = true;
  }

  #findTrigger({ source, from, to, term, reasonCode, cause }: EventOf<'role'>): Candidacy['trigger'] {
    // The role events of another system have no cause, and their reasons are only inferred.
    if (!recordsDecisions(this.#source.coverage))
      return from === 'follower' && to === 'candidate' && this.#transfers.get(source) === term - 1
        ? 'transfer'
        : undefined;
    if (reasonCode === 'election-timeout') return 'timeout';
    const event = cause === undefined ? undefined : this.#source.findEvent(cause);
    if (event?.kind === 'operator') return 'operator';
    return event?.kind === 'deliver' && event.type === 'TimeoutNow' ? 'transfer' : undefined;
  }

  #start(
    node: NodeId,
    term: Term,
    isPre: boolean,
    atNs: Nanoseconds,
    trigger?: Candidacy['trigger'],
  ): Attempt {
    const previous = this.#latest.get(node);
    if (previous) {
      const hasPassed = previous.isPre && !isPre && previous.term === term && trigger !== 'transfer';
      this.#end(previous, atNs, hasPassed ? 'won' : 'timed-out');
      previous.abandonedNs ??= atNs;
    }
    const voters = getVoters(
      this.#findNode(node)?.configuration?.configuration,
      this.#state.nodes.map(({ id }) => id),
    );
    const attempt: Attempt = {
      node,
      term,
      isPre,
      startedNs: atNs,
      settledNs: atNs,
      ...(trigger && { trigger }),
      quorums: listVoterSets(voters, this.#source.quorum),
      exchanges: new Map(),
      hasRole: false,
      hasSent: false,
      wasPaused: false,
    };
    for (const voter of [...voters.voters, ...voters.outgoing])
      attempt.exchanges.set(voter, {
        attempt,
        voter,
        absenceAtRequest: this.#getAbsence(voter),
        isCut: this.#isCut(node, voter, REQUESTS),
      });
    this.#latest.set(node, attempt);
    this.attempts.push(attempt);
    return attempt;
  }

  #end(attempt: Attempt, atNs: Nanoseconds, how: NonNullable<Attempt['end']>['how']): void {
    if (attempt.end) return;
    attempt.end = { atNs, how };
    if (how === 'won') attempt.settledNs = atNs;
    this.#noteAbsences(attempt);
  }

  #noteAbsences({ exchanges }: Attempt): void {
    for (const exchange of exchanges.values()) exchange.absenceAtEnd = this.#getAbsence(exchange.voter);
  }

  #halt({ kind, node, atNs }: EventOf<'process-exited' | 'process-paused'>): void {
    for (const { exchanges, end } of this.#latest.values()) {
      const exchange = exchanges.get(node);
      if (exchange && !end && !exchange.reply && kind === 'process-paused') exchange.wasPaused = true;
    }
    const attempt = this.#latest.get(node);
    if (!attempt) return;
    attempt.abandonedNs ??= atNs;
    if (kind === 'process-exited') this.#end(attempt, atNs, 'interrupted');
    else if (!attempt.end) attempt.wasPaused = true;
  }

  #touch(attempt: Attempt, atNs: Nanoseconds): void {
    if (!attempt.end) attempt.settledNs = atNs;
  }

  #sendRequest(event: EventOf<'send'>): void {
    const { source, to, type, term, atNs } = event;
    const isPre = type === 'PreVote';
    let attempt = this.attempts.findLast(
      (one) => one.node === source && one.term === term && one.isPre === isPre,
    );
    const isNew = !attempt || (isPre && attempt.exchanges.get(to)?.request !== undefined);
    if (isNew && isPre && !recordsDecisions(this.#source.coverage))
      attempt = this.#start(source, term, isPre, atNs);
    const exchange = attempt?.exchanges.get(to);
    const request = this.#source.findMessage(formatEventId(event));
    if (!attempt || !exchange || !request) return;
    this.#exchanges.set(request.id, exchange);
    if (attempt.end && exchange.request) return;
    this.#touch(attempt, atNs);
    attempt.hasSent ||= !attempt.end;
    // Each part of a long promise has its own request.
    if (type === 'Prepare') {
      delete exchange.reply;
      delete exchange.isInTime;
    }
    exchange.request = request;
    exchange.absenceAtRequest = this.#getAbsence(to);
    exchange.isCut = this.#isCut(source, to, [type]);
  }

  #deliver(event: EventOf<'deliver'>): void {
    const { source, from, type, term, message, atNs } = event;
    if (type === 'TimeoutNow') this.#transfers.set(source, term);
    const exchange = this.#exchanges.get(message) ?? this.#matchLoggedRequest(event);
    if (exchange) this.#touch(exchange.attempt, atNs);
    if (REQUESTS.includes(type)) {
      if (!exchange) return;
      this.#exchanges.set(message, exchange).set(formatEventId(event), exchange);
      exchange.voterTerm ??= this.#findNode(source)?.term ?? 0;
      if (!exchange.attempt.end) exchange.isInTime = true;
      return;
    }
    const attempt = this.#latest.get(source);
    if (attempt?.term !== term || attempt.end || attempt.isPre !== (type === 'PreVoteReply')) return;
    const reply = this.#source.findMessage(message);
    const current = attempt.exchanges.get(from);
    if (current && reply?.granted === true && !('next' in reply.body)) current.counted ??= reply;
  }

  #refuse({ source, cause, reason, reasonCode, logs: recorded }: EventOf<'refuse'>): void {
    const exchange = this.#exchanges.get(cause ?? '');
    const voter = this.#findNode(source);
    if (!exchange || !voter || exchange.refusal || exchange.reply) return;
    const { node, term, isPre } = exchange.attempt;
    const { votedFor } = voter;
    // A copy of a request that the voter has granted changes nothing.
    if (!isPre && this.findVote(source, term) === node && exchange.request?.type !== 'Prepare') return;
    // Under a changed rule, a newer log is no reason to refuse.
    const { isVoteRuleChanged = false } = this.#source;
    const logs = isVoteRuleChanged ? undefined : (recorded ?? this.#compareLogs(exchange));
    const facts = { reason, ...(logs && { logs }) };
    const hasVoted = voter.term === term && votedFor !== null && votedFor !== node;
    if (reasonCode === 'ignored') [exchange.refusal, exchange.isIgnored] = [facts, true];
    else if (isVoteRuleChanged && (reasonCode === 'log-behind' || reasonCode === 'changed-rule'))
      exchange.refusal = { reasonCode: 'changed-rule', ...facts };
    else if (reasonCode === 'log-behind') exchange.refusal = { reasonCode, ...facts };
    else if (voter.term > term || (hasVoted && isPre))
      exchange.refusal = { reasonCode: 'higher-term', ...facts };
    else exchange.refusal = hasVoted ? { reasonCode: 'voted-for-rival', votedFor, ...facts } : facts;
  }

  /** Finds the request for a reply of a system that does not link the two. Only a refusal can have another term. */
  #matchReply({ from, to, type, term, granted }: MessageDetail): Exchange | undefined {
    if (recordsDecisions(this.#source.coverage)) return undefined;
    const waits = ({ node, isPre, exchanges }: Attempt): boolean =>
      node === to &&
      isPre === (type === 'PreVoteReply') &&
      exchanges.get(from)?.voterTerm !== undefined &&
      !exchanges.get(from)?.reply;
    const attempt =
      this.attempts.findLast((one) => one.term === term && waits(one)) ??
      (granted === true ? undefined : this.attempts.findLast(waits));
    return attempt?.exchanges.get(from);
  }

  /** Finds the exchange for a request that only the voter logged. */
  #matchLoggedRequest({ source, from, type, term }: EventOf<'deliver'>): Exchange | undefined {
    if (!hasServerClocks(this.#source.coverage) || !REQUESTS.includes(type)) return undefined;
    return this.attempts
      .findLast((one) => one.node === from && one.term === term && one.isPre === (type === 'PreVote'))
      ?.exchanges.get(source);
  }

  /** Returns the ends of both logs if the voter's is known to be newer (Raft §5.4.1). */
  #compareLogs({ request, voter }: Exchange): VoteLogComparison | undefined {
    // Server logs do not show how a Raft log changes.
    if (hasServerClocks(this.#source.coverage)) return undefined;
    const { lastLogIndex: index, lastLogTerm: term } = (request?.body ?? {}) as Record<string, unknown>;
    const own = this.#findNode(voter)?.log.at(-1);
    if (!own || typeof index !== 'number' || typeof term !== 'number' || (term <= 0 && index > 0))
      return undefined;
    const isNewer = own.term > term || (own.term === term && own.last > index);
    return isNewer ? { candidate: { index, term }, voter: { index: own.last, term: own.term } } : undefined;
  }

  #findNode(node: NodeId): NodeState | undefined {
    return this.#state.nodes.find(({ id }) => id === node);
  }

  #getAbsence(node: NodeId): Absence {
    const status = this.#findNode(node)?.status ?? 'absent';
    if (status === 'running' || (status === 'absent' && this.#source.coverage.faults !== 'full'))
      return undefined;
    return status === 'paused' ? 'paused' : 'down';
  }

  #isCut(from: NodeId, to: NodeId, types: readonly string[]): boolean {
    const link = formatLinkName(from, to);
    return this.#state.faults.some(
      (fault) =>
        fault.targets.includes(link) && blocksLink(fault, types) && !isMessageHoldingFault(fault.type),
    );
  }
}
