/**
 * Determines the leader of each term from all logs. If the leader's own log is missing or has a gap, its
 * leadership is inferred from its followers.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { CrossServerFact, TimestampedLogFact } from './log-survey.ts';
import type { MemberRegistry } from './member-registry.ts';

/**
 * The election-related facts from one server's log, in order, with timestamps corrected for clock offsets.
 */
export interface ServerFacts {
  readonly node: NodeId;
  readonly timedFacts: readonly TimestampedLogFact<CrossServerFact>[];
}

export interface LeadershipPeriod {
  readonly leader: NodeId;
  readonly term: Term;
  readonly fromUs: number;
  /** Absent if no log shows that the leadership ended. */
  readonly toUs?: number;
  /** True if the leader's own log records this leadership. */
  readonly isLogged: boolean;
  /** True if no line gives the term, so it is guessed from a follower's next candidacy. */
  readonly isTermAssumed: boolean;
}

/** A period in which a server followed a leader. */
interface Following {
  readonly leader: NodeId;
  readonly term: Term | undefined;
  readonly isTermAssumed: boolean;
  /** The earliest time at which the period may have started. */
  readonly sinceUs: number;
  readonly untilUs: number | undefined;
}

/** Returns all leaderships, sorted by term. */
export function findLeadershipPeriods(
  serverFacts: readonly ServerFacts[],
  members: MemberRegistry,
): LeadershipPeriod[] {
  const timedFacts = serverFacts.flatMap(ownLeaderships);
  const terms = new Map(timedFacts.map((leadership) => [leadership.term, leadership]));
  const followings = serverFacts.flatMap((oneServer) => followingsOf(oneServer, members));
  for (const { leader, term, isTermAssumed, sinceUs, untilUs } of followings) {
    if (term === undefined) continue;
    const known = terms.get(term);
    if (known === undefined)
      terms.set(term, { leader, term, fromUs: sinceUs, ...until(untilUs), isLogged: false, isTermAssumed });
    else if (!known.isLogged && known.leader === leader)
      terms.set(term, {
        ...known,
        isTermAssumed: known.isTermAssumed && isTermAssumed,
        fromUs: Math.min(known.fromUs, sinceUs),
        // The leadership lasted as long as any server followed it.
        ...until(later(known.toUs, untilUs)),
      });
  }
  const inOrder = [...terms.values()].sort((a, b) => a.term - b.term);
  return inOrder.map((leadership, at) =>
    leadership.isLogged ? leadership : between(leadership, inOrder[at - 1], inOrder[at + 1]),
  );
}

function ownLeaderships({ node, timedFacts }: ServerFacts): LeadershipPeriod[] {
  const found: LeadershipPeriod[] = [];
  let candidateTerm: Term | undefined;
  let leads: LeadershipPeriod | undefined;
  for (const { fact, atUs } of timedFacts) {
    if (fact.kind !== 'role' && fact.kind !== 'start') continue;
    if (leads !== undefined) found.push({ ...leads, toUs: atUs });
    leads = undefined;
    if (fact.kind === 'start') continue;
    if (fact.to === 'candidate') candidateTerm = fact.term;
    const term = fact.term ?? candidateTerm;
    if (fact.to === 'leader' && term !== undefined)
      leads = { leader: node, term, fromUs: atUs, isLogged: true, isTermAssumed: false };
  }
  return leads === undefined ? found : [...found, leads];
}

function followingsOf({ node, timedFacts }: ServerFacts, members: MemberRegistry): Following[] {
  const found: Following[] = [];
  let quietSinceUs: number | undefined;
  for (const [at, { fact, atUs }] of timedFacts.entries()) {
    if (fact.kind === 'start' || fact.kind === 'role') quietSinceUs = atUs;
    if (fact.kind !== 'leader' || fact.leader === undefined) continue;
    const leader = members.nodeOf(fact.leader);
    if (leader === node) continue;
    const lost = timedFacts.slice(at + 1, at + 1 + LOOKAHEAD_MAX).find(({ fact: next }) => isEndOf(next));
    // A line without a term is logged when the leader is lost, or long after the leader became known, so its
    // timestamp is not the start of the period.
    const term = fact.term ?? inferTermFromNextElection(timedFacts, at);
    const sinceUs = fact.term === undefined ? (quietSinceUs ?? atUs) : atUs;
    found.push({ leader, term, isTermAssumed: fact.term === undefined, sinceUs, untilUs: lost?.atUs });
  }
  return found;
}

/**
 * The number of later facts to search for the server's next election. Any election that is relevant follows
 * soon.
 */
const LOOKAHEAD_MAX = 200;

function isEndOf(next: CrossServerFact): boolean {
  return next.kind === 'leader' || next.kind === 'start' || (next.kind === 'role' && next.to !== 'follower');
}

/** Infers the term of a fact from the server's next candidacy, which is one term higher. */
export function inferTermFromNextElection(
  timedFacts: readonly TimestampedLogFact<CrossServerFact>[],
  at: number,
): Term | undefined {
  for (const { fact } of timedFacts.slice(at + 1, at + 1 + LOOKAHEAD_MAX)) {
    if (fact.kind === 'start' || (fact.kind === 'leader' && fact.leader !== undefined)) return undefined;
    if (fact.kind === 'role' && fact.to === 'candidate')
      return fact.term === undefined ? undefined : fact.term - 1;
  }
  return undefined;
}

/** Clamps an inferred leadership so that it does not overlap the neighbouring terms. */
function between(
  found: LeadershipPeriod,
  before: LeadershipPeriod | undefined,
  after: LeadershipPeriod | undefined,
): LeadershipPeriod {
  const fromUs = Math.max(found.fromUs, (before?.fromUs ?? -Infinity) + 1);
  const toUs = Math.min(found.toUs ?? Infinity, after?.fromUs ?? Infinity);
  return { ...found, fromUs, ...until(toUs === Infinity ? undefined : Math.max(toUs, fromUs)) };
}

function later(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? undefined : Math.max(one, other);
}

function until(toUs: number | undefined): { toUs?: number } {
  return toUs === undefined ? {} : { toUs };
}
