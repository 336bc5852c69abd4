/**
 * Derives clock constraints for servers that do not log their votes, such as those built on hashicorp/raft.
 * It relies on two facts: terms increase one at a time, and a candidate steps down before it accepts entries
 * from the winner.
 */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { ClockConstraint } from '../clocks/clock-bounds.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import type { CrossServerFact, TimestampedLogFact } from '../servers/shared-facts.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';

interface ServerTimestamp {
  readonly server: number;
  readonly atUs: number;
  /** The resolution of the timestamp. Some loggers truncate to whole seconds. */
  readonly withinUs: number;
}

/** A candidate that stepped down to follower. */
interface LostElection extends ServerTimestamp {
  readonly node: NodeId;
  readonly stoodFor: Term;
  /** The term of its next candidacy, or Infinity if there was none. */
  readonly nextTerm: Term;
}

/**
 * A won election, with the time of the candidacy and the time at which each follower first accepted entries.
 */
interface WonElection extends ServerTimestamp {
  readonly term: Term;
  readonly stoodUs: number;
  readonly followers: ReadonlyMap<NodeId, ServerTimestamp>;
}

/**
 * Derives clock constraints from the order of terms. They are valid only if every member's log is available,
 * because a missing member could have started any term.
 */
export function deriveClockConstraintsFromTerms(
  serverFacts: readonly ServerFacts[],
  members: MemberRegistry,
): ClockConstraint[] {
  const begun = collectCandidacies(serverFacts);
  const won = serverFacts
    .flatMap((oneServer, server) => wonBy(oneServer, server, members))
    .sort((a, b) => a.term - b.term);
  const skipsPreVotes = serverFacts.some(winsWithoutPreVote);
  // In the systems that log their votes, a candidate also steps down when a majority rejects it.
  const givenUp = serverFacts.flatMap((one, server) =>
    one.shows === 'leaders' ? [] : lostElectionsOf(one, server, skipsPreVotes),
  );
  return [
    ...ordersOfTerms(begun, findFirstWatchedTerm(serverFacts)),
    ...givenUp.flatMap((one) => constraintsOfLostElection(one, won, begun)),
  ];
}

type CandidaciesByTerm = ReadonlyMap<Term, readonly ServerTimestamp[]>;

/** Returns each server's first candidacy in each term. */
function collectCandidacies(serverFacts: readonly ServerFacts[]): CandidaciesByTerm {
  const begun = new Map<Term, ServerTimestamp[]>();
  for (const [server, { timedFacts }] of serverFacts.entries())
    for (const { fact, atUs, withinUs } of timedFacts) {
      if (fact.kind !== 'role' || fact.to !== 'candidate' || fact.term === undefined) continue;
      const moments = begun.get(fact.term) ?? [];
      if (!moments.some((moment) => moment.server === server)) moments.push({ server, atUs, withinUs });
      begun.set(fact.term, moments);
    }
  return begun;
}

/** A log that begins with a candidacy may lack the candidacies of earlier terms. */
function findFirstWatchedTerm(serverFacts: readonly ServerFacts[]): Term {
  const firstTerms = serverFacts.map(({ timedFacts }) => {
    const first = timedFacts.find(({ fact }) => ['role', 'start', 'leader'].includes(fact.kind))?.fact;
    return first?.kind === 'role' && first.to === 'candidate' ? (first.term ?? 0) : 0;
  });
  return Math.max(...firstTerms);
}

/** No server can start an election in a term before some server has started the previous term. */
function ordersOfTerms(begun: CandidaciesByTerm, firstWatched: Term): ClockConstraint[] {
  return [...begun].flatMap(([term, moments]) => {
    const [first, ...rivals] = begun.get(term - 1) ?? [];
    if (first === undefined || rivals.length > 0 || term - 1 < firstWatched) return [];
    return moments.filter(({ server }) => server !== first.server).map((next) => orderOf(first, next));
  });
}

/**
 * Returns the clock constraints for a candidate that lost. It stepped down after the winner won that term (or
 * started the next term as its only candidate), and before it accepted entries from the winner.
 */
function constraintsOfLostElection(
  loser: LostElection,
  won: readonly WonElection[],
  begun: CandidaciesByTerm,
): ClockConstraint[] {
  const winner = won.find(({ term }) => term >= loser.stoodFor && term < loser.nextTerm);
  if (winner === undefined || winner.server === loser.server) return [];
  const orders: ClockConstraint[] = [];
  const taken = winner.followers.get(loser.node);
  if (taken !== undefined) orders.push(orderOf(loser, taken));
  const isAlone = begun.get(winner.term)?.length === 1;
  if (winner.term === loser.stoodFor) orders.push(orderOf(winner, loser));
  else if (winner.term === loser.stoodFor + 1 && isAlone)
    orders.push(orderOf({ ...winner, atUs: winner.stoodUs }, loser));
  return orders;
}

function wonBy({ timedFacts }: ServerFacts, server: number, members: MemberRegistry): WonElection[] {
  const won: WonElection[] = [];
  let candidacy: { term: Term; atUs: number } | undefined;
  let followers = new Map<NodeId, ServerTimestamp>();
  for (const { fact, atUs, withinUs } of timedFacts) {
    if (fact.kind === 'follower') {
      const follower = members.nodeOf(fact.follower);
      if (!followers.has(follower)) followers.set(follower, { server, atUs, withinUs });
    }
    if (fact.kind !== 'role') continue;
    followers = new Map();
    if (fact.to === 'candidate' && fact.term !== undefined) candidacy = { term: fact.term, atUs };
    if (fact.to === 'leader' && candidacy !== undefined)
      won.push({ server, atUs, withinUs, term: candidacy.term, stoodUs: candidacy.atUs, followers });
  }
  return won;
}

/** True if the server won an election that it started after a timeout, with no pre-vote in between. */
function winsWithoutPreVote({ timedFacts }: ServerFacts): boolean {
  const steps = timedFacts.flatMap(({ fact }) =>
    fact.kind === 'role' || fact.kind === 'leader' ? [fact] : [],
  );
  return steps.some((fact, at) => {
    const [before, after] = [steps[at - 1], steps[at + 1]];
    const isTimeout = before?.kind === 'leader' ? before.leader === undefined : before?.to === 'candidate';
    return isTimeout && 'mayBePre' in fact && after?.kind === 'role' && after.to === 'leader';
  });
}

/** @param skipsPreVotes True if a candidacy that may be a pre-vote is known to be a real one. */
function lostElectionsOf(
  { node, timedFacts }: ServerFacts,
  server: number,
  skipsPreVotes: boolean,
): LostElection[] {
  const roles = timedFacts.filter(
    (one): one is TimestampedLogFact<Extract<CrossServerFact, { kind: 'role' }>> => one.fact.kind === 'role',
  );
  return roles.flatMap(({ fact, atUs, withinUs }, at) => {
    const before = roles[at - 1]?.fact;
    if (fact.to !== 'follower' || before?.to !== 'candidate' || before.term === undefined) return [];
    if (before.mayBePre === true && !skipsPreVotes) return [];
    const next = roles.slice(at, at + LOOKAHEAD_MAX).find((one) => one.fact.to === 'candidate');
    return [{ node, server, atUs, withinUs, stoodFor: before.term, nextTerm: next?.fact.term ?? Infinity }];
  });
}

/** The number of later role changes to search. */
const LOOKAHEAD_MAX = 10;

function orderOf(cause: ServerTimestamp, effect: ServerTimestamp): ClockConstraint {
  return {
    from: cause.server,
    to: effect.server,
    causeUs: cause.atUs,
    effectUs: effect.atUs + effect.withinUs,
  };
}
