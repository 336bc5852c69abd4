/**
 * Matches log lines from two servers that describe the same interaction: a vote requested and cast, a vote
 * cast and counted, or a leader elected and followed.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { Order } from './clock-bounds.ts';
import type { Fact } from './facts.ts';
import { termBefore, type Teller } from './leaderships.ts';
import type { Members } from './members.ts';
import { silentOrders } from './silent-orders.ts';

/** A key for an action of one server that is visible in another server's log. */
export type Cause = string;

/**
 * Returns the key of a vote request. `term` is the candidate's current term; a pre-vote is for the next one.
 */
function requestOf(candidate: NodeId, voter: NodeId, term: Term, isPre: boolean): Cause {
  return `${isPre ? term + 1 : term} ${candidate} ${isPre ? 'sounds out' : 'asks'} ${voter}`;
}

/** Returns the key of a vote reply. */
export function answerOf(voter: NodeId, candidate: NodeId, term: Term, isPre: boolean): Cause {
  return `${isPre ? term + 1 : term} ${voter} ${isPre ? 'promises' : 'answers'} ${candidate}`;
}

/**
 * True for a rejected PreVote. The voter logs its own term, which may differ from the term of the request.
 */
function isVague({ pre, granted }: Extract<Fact, { kind: 'cast' }>): boolean {
  return pre && !granted;
}

/**
 * Returns the key of a fact that must precede related lines in other logs.
 *
 * @param stoodFor The term to use if a leader's line does not give one.
 */
export function causeIn(fact: Fact, self: NodeId, members: Members, stoodFor?: Term): Cause | undefined {
  switch (fact.kind) {
    case 'ask':
      return requestOf(self, members.nodeOf(fact.to), fact.term, fact.pre);
    case 'cast':
      return fact.term === undefined || isVague(fact)
        ? undefined
        : answerOf(self, members.nodeOf(fact.candidate), fact.term, fact.pre);
    case 'role': {
      const term = fact.term ?? stoodFor;
      return fact.to === 'leader' && term !== undefined ? `${term} ${self} leads` : undefined;
    }
    default:
      return undefined;
  }
}

/** Returns the key of the cause that another server must have logged before this fact. */
export function effectIn(fact: Fact, self: NodeId, members: Members): Cause | undefined {
  switch (fact.kind) {
    case 'cast':
      return fact.term === undefined || isVague(fact)
        ? undefined
        : requestOf(members.nodeOf(fact.candidate), self, fact.term, fact.pre);
    case 'answer': {
      const voter = members.nodeOf(fact.voter);
      return voter === self ? undefined : answerOf(voter, self, fact.term, fact.pre);
    }
    case 'leader': {
      if (fact.leader === undefined || fact.term === undefined) return undefined;
      const leader = members.nodeOf(fact.leader);
      return leader === self ? undefined : `${fact.term} ${leader} leads`;
    }
    default:
      return undefined;
  }
}

/** Returns the vote replies that candidates received, whether or not the voters logged them. */
export function countedAnswers(tellers: readonly Teller[], members: Members): Set<Cause> {
  const counted = new Set<Cause>();
  for (const { node, told } of tellers)
    for (const { fact } of told) {
      if (fact.kind !== 'answer') continue;
      counted.add(answerOf(members.nodeOf(fact.voter), node, fact.term, fact.pre));
    }
  return counted;
}

/** Where and when a cause was logged. */
export interface Placed {
  /** The index of the server. */
  readonly server: number;
  /** The time of the first occurrence. */
  readonly atUs: number;
  /** The number of occurrences. A pre-candidate can repeat its request for the same term. */
  times: number;
}

/** Collects the causes in all servers' logs. */
export function causesOf(tellers: readonly Teller[], members: Members): Map<Cause, Placed> {
  const causes = new Map<Cause, Placed>();
  for (const [server, { node, told }] of tellers.entries()) {
    let stoodFor: Term | undefined;
    for (const { fact, atUs } of told) {
      if (fact.kind === 'role' && fact.to === 'candidate') stoodFor = fact.term;
      const cause = causeIn(fact, node, members, stoodFor);
      if (cause === undefined) continue;
      const known = causes.get(cause);
      if (known === undefined) causes.set(cause, { server, atUs, times: 1 });
      else known.times++;
    }
  }
  return causes;
}

/**
 * Derives the causal constraints that the servers' clocks must satisfy.
 *
 * @param isWhole True if every member's log is available.
 */
export function ordersOf(
  tellers: readonly Teller[],
  causes: ReadonlyMap<Cause, Placed>,
  members: Members,
  isWhole: boolean,
): Order[] {
  const orders = tellers.flatMap(({ node, told }, to) =>
    told.flatMap(({ fact: said, atUs, withinUs }, at): Order[] => {
      const isVagueLeader = said.kind === 'leader' && said.term === undefined;
      const fact = isVagueLeader ? { ...said, term: termBefore(told, at) } : said;
      // The terms of PreVotes are not logged precisely enough to align clocks.
      if ('pre' in fact && fact.pre) return [];
      const effect = effectIn(fact, node, members);
      const cause = effect === undefined ? undefined : causes.get(effect);
      if (cause === undefined) return [];
      return [{ from: cause.server, to, causeUs: cause.atUs, effectUs: atUs + withinUs }];
    }),
  );
  return isWhole ? [...orders, ...silentOrders(tellers, members)] : orders;
}
