/**
 * Derives clock constraints for servers that do not log their votes, such as those built on hashicorp/raft.
 * It relies on two facts: terms increase one at a time, and a candidate steps down before it accepts entries
 * from the winner.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { Order } from './clock-bounds.ts';
import type { SharedFact, Told } from './log-survey.ts';
import type { Teller } from './leaderships.ts';
import type { Members } from './members.ts';

interface Moment {
  readonly server: number;
  readonly atUs: number;
  /** The resolution of the timestamp. Some loggers truncate to whole seconds. */
  readonly withinUs: number;
}

/** A candidate that stepped down to follower. */
interface GivenUp extends Moment {
  readonly node: NodeId;
  readonly stoodFor: Term;
  /** The term of its next candidacy, or Infinity if there was none. */
  readonly nextTerm: Term;
}

/**
 * A won election, with the time of the candidacy and the time at which each follower first accepted entries.
 */
interface Won extends Moment {
  readonly term: Term;
  readonly stoodUs: number;
  readonly followers: ReadonlyMap<NodeId, Moment>;
}

/**
 * Returns the constraints. They are valid only if every member's log is available, because a missing member
 * could have started any term.
 */
export function silentOrders(tellers: readonly Teller[], members: Members): Order[] {
  const begun = beginnersOf(tellers);
  const won = tellers
    .flatMap((teller, server) => wonBy(teller, server, members))
    .sort((a, b) => a.term - b.term);
  const givenUp = tellers.flatMap(givenUpBy);
  return [...ordersOfTerms(begun), ...givenUp.flatMap((one) => ordersOfGivenUp(one, won, begun))];
}

type Beginners = ReadonlyMap<Term, readonly Moment[]>;

/** Returns each server's first candidacy in each term. */
function beginnersOf(tellers: readonly Teller[]): Beginners {
  const begun = new Map<Term, Moment[]>();
  for (const [server, { told }] of tellers.entries())
    for (const { fact, atUs, withinUs } of told) {
      if (fact.kind !== 'role' || fact.to !== 'candidate' || fact.term === undefined) continue;
      const moments = begun.get(fact.term) ?? [];
      if (!moments.some((moment) => moment.server === server)) moments.push({ server, atUs, withinUs });
      begun.set(fact.term, moments);
    }
  return begun;
}

/** No server can start an election in a term before some server has started the previous term. */
function ordersOfTerms(begun: Beginners): Order[] {
  return [...begun].flatMap(([term, moments]) => {
    const [first, ...rivals] = begun.get(term - 1) ?? [];
    if (first === undefined || rivals.length > 0) return [];
    return moments.filter(({ server }) => server !== first.server).map((next) => orderOf(first, next));
  });
}

/**
 * A loser stepped down after the winner won its term or, as sole candidate, started the next one. It did so
 * before it accepted entries from the winner.
 */
function ordersOfGivenUp(loser: GivenUp, won: readonly Won[], begun: Beginners): Order[] {
  const winner = won.find(({ term }) => term >= loser.stoodFor && term < loser.nextTerm);
  if (winner === undefined || winner.server === loser.server) return [];
  const orders: Order[] = [];
  const taken = winner.followers.get(loser.node);
  if (taken !== undefined) orders.push(orderOf(loser, taken));
  const isAlone = begun.get(winner.term)?.length === 1;
  if (winner.term === loser.stoodFor) orders.push(orderOf(winner, loser));
  else if (winner.term === loser.stoodFor + 1 && isAlone)
    orders.push(orderOf({ ...winner, atUs: winner.stoodUs }, loser));
  return orders;
}

function wonBy({ told }: Teller, server: number, members: Members): Won[] {
  const won: Won[] = [];
  let stood: { term: Term; atUs: number } | undefined;
  let followers = new Map<NodeId, Moment>();
  for (const { fact, atUs, withinUs } of told) {
    if (fact.kind === 'follower') {
      const follower = members.nodeOf(fact.follower);
      if (!followers.has(follower)) followers.set(follower, { server, atUs, withinUs });
    }
    if (fact.kind !== 'role') continue;
    followers = new Map();
    if (fact.to === 'candidate' && fact.term !== undefined) stood = { term: fact.term, atUs };
    if (fact.to === 'leader' && stood !== undefined)
      won.push({ server, atUs, withinUs, term: stood.term, stoodUs: stood.atUs, followers });
  }
  return won;
}

function givenUpBy({ node, told }: Teller, server: number): GivenUp[] {
  const roles = told.filter(
    (one): one is Told<Extract<SharedFact, { kind: 'role' }>> => one.fact.kind === 'role',
  );
  return roles.flatMap(({ fact, atUs, withinUs }, at) => {
    const before = roles[at - 1]?.fact;
    if (fact.to !== 'follower' || before?.to !== 'candidate' || before.term === undefined) return [];
    const next = roles.slice(at, at + LOOKED_AHEAD).find((one) => one.fact.to === 'candidate');
    return [{ node, server, atUs, withinUs, stoodFor: before.term, nextTerm: next?.fact.term ?? Infinity }];
  });
}

/** The number of later role changes to search. */
const LOOKED_AHEAD = 10;

function orderOf(cause: Moment, effect: Moment): Order {
  return {
    from: cause.server,
    to: effect.server,
    causeUs: cause.atUs,
    effectUs: effect.atUs + effect.withinUs,
  };
}
