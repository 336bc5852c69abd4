/** Finds the periods in which a server followed a leader, according to its own log. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import type { CrossServerFact, TimestampedLogFact } from '../servers/shared-facts.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

export interface Following {
  readonly leader: NodeId;
  readonly term: Term | undefined;
  /** True if the term is inferred from the election that the follower started when it lost the leader. */
  readonly isTermAssumed: boolean;
  /** The time of the line that names the leader. */
  readonly namedUs: number;
  /** The time by which the server followed this leader. */
  readonly sinceUs: number;
  /** True if the period may have started before the first line of the follower's log. */
  readonly isOngoing: boolean;
  readonly untilUs: number | undefined;
  /** True if the server refused a vote at `namedUs`, because it still heard from this leader. */
  readonly isCurrent?: boolean;
}

/** The number of later facts to search for the end of a period. */
const LOOKAHEAD_MAX = 200;

export function findFollowings(
  { node, firstUs, shows, timedFacts }: ServerFacts,
  members: MemberRegistry,
): Following[] {
  const found: Following[] = [];
  // True while the server may have followed one leader since before its first line.
  let isUnchanged = shows !== 'warnings';
  let hasNamedLeader = false;
  for (const [at, { fact, atUs }] of timedFacts.entries()) {
    if (fact.kind === 'start' || fact.kind === 'role') isUnchanged = false;
    if (fact.kind !== 'leader') continue;
    // A former leader that an earlier line named is already known from that line.
    if (fact.former !== undefined && !hasNamedLeader)
      found.push({
        leader: members.nodeOf(fact.former.member),
        term: fact.former.term,
        isTermAssumed: false,
        namedUs: atUs,
        sinceUs: firstUs,
        isOngoing: true,
        untilUs: atUs,
      });
    hasNamedLeader = true;
    if (fact.leader === undefined) continue;
    const lost = timedFacts.slice(at + 1, at + 1 + LOOKAHEAD_MAX).find(({ fact: next }) => isEndOf(next));
    // A line without a term is logged when the leader is lost, or long after the leader became known. After a
    // role change, nothing shows when that leader was elected.
    const isLate = fact.term === undefined;
    found.push({
      leader: members.nodeOf(fact.leader),
      term: fact.term ?? inferTermFromNextElection(timedFacts, at),
      isTermAssumed: isLate,
      namedUs: atUs,
      sinceUs: isLate && isUnchanged ? firstUs : atUs,
      isOngoing: isLate && isUnchanged,
      untilUs: lost?.atUs,
      isCurrent: fact.isCurrent === true,
    });
  }
  return found.filter(({ leader }) => leader !== node);
}

/**
 * Finds the leaders that etcd's refused votes imply. A member that refuses because of its leader's lease logs only its
 * own vote, which may be for a loser. If a majority voted alike, that candidate is the leader.
 */
export function findLeaseFollowings(
  servers: readonly ServerFacts[],
  size: number,
  members: MemberRegistry,
): Following[] {
  const refusals = servers.flatMap(({ node, timedFacts }) =>
    timedFacts.flatMap(({ fact, atUs }) =>
      fact.kind === 'cast' && fact.lease?.votedFor !== undefined
        ? { node, leader: members.nodeOf(fact.lease.votedFor), term: fact.lease.term, atUs }
        : [],
    ),
  );
  refusals.sort((a, b) => a.atUs - b.atUs);
  return [...Map.groupBy(refusals, ({ leader, term }) => `${leader} ${term}`).values()].flatMap((alike) => {
    // A candidate votes for itself.
    if (
      !alike[0] ||
      new Set(alike.flatMap(({ node, leader }) => [node, leader])).size < getQuorumSize(size, MAJORITY)
    )
      return [];
    const { leader, term, atUs } = alike[0];
    return {
      leader,
      term,
      isTermAssumed: false,
      namedUs: atUs,
      sinceUs: atUs,
      isOngoing: true,
      untilUs: undefined,
    };
  });
}

function isEndOf(next: CrossServerFact): boolean {
  return next.kind === 'leader' || next.kind === 'start' || (next.kind === 'role' && next.to !== 'follower');
}

/**
 * Infers the term of the leader that a fact names, if the same line reports its loss and an election follows.
 * In any other case the follower may have changed terms in between without logging it.
 */
export function inferTermFromNextElection(
  timedFacts: readonly TimestampedLogFact<CrossServerFact>[],
  at: number,
): Term | undefined {
  const [named, lost, next] = [timedFacts[at], timedFacts[at + 1], timedFacts[at + 2]?.fact];
  if (lost?.fact.kind !== 'leader' || lost.fact.leader !== undefined || lost.atUs !== named?.atUs)
    return undefined;
  if (next?.kind !== 'role' || next.term === undefined) return undefined;
  return next.to === 'candidate' ? next.term - 1 : next.term;
}
