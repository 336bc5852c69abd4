/**
 * Determines the leader of each term from all logs. If the leader's own log is missing or has a gap, its
 * leadership is inferred from its followers.
 */
import type { NodeId, Term } from '../../consensus/replica.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import { addAnnouncedLeaders, type Announcement } from './announced-leaders.ts';
import { findFollowings, findLeaseFollowings, type Following } from './followings.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import { findOwnLeaderships, type LeadershipPeriod } from './own-leaderships.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import { showsLeading } from '../servers/shared-facts.ts';

/** The longest time that a follower is expected to need to notice that its leader is gone. */
const NOTICED_WITHIN_US = 15_000_000;

/** A leader that wakes from a stall steps down within this time. */
const WAKES_WITHIN_US = 1_000_000;
const STALL_MAX_US = 120_000_000;

interface Cluster {
  readonly members: MemberRegistry;
  readonly size: number;
  /** True if servers lost their state and used terms again, so that only time orders the leaderships. */
  readonly hasRepeatedTerms: boolean;
  /** False if the two nodes may be one server under two names. */
  readonly areDifferent: (one: NodeId, other: NodeId) => boolean;
}

/** True if the servers log their elections without terms, as hashicorp/raft did before version 1. */
export function areTermsUnlogged(serverFacts: readonly ServerFacts[]): boolean {
  const facts = serverFacts.flatMap(({ timedFacts }) => timedFacts.map(({ fact }) => fact));
  return (
    facts.some((fact) => fact.kind === 'role' && fact.to === 'candidate') &&
    !facts.some((fact) => 'term' in fact && (fact.term ?? UNKNOWN_TERM) !== UNKNOWN_TERM)
  );
}

/**
 * Returns all leaderships, sorted by term. One with an unknown term is placed by its time, as all are if terms
 * repeat. If the servers log no terms, the leaderships are numbered from 1 instead.
 */
export function findLeadershipPeriods(
  serverFacts: readonly ServerFacts[],
  announcements: readonly Announcement[],
  { members, size, hasRepeatedTerms, areDifferent }: Cluster,
): LeadershipPeriod[] {
  const followings = [
    ...serverFacts.flatMap((server) => findFollowings(server, members)),
    ...findLeaseFollowings(serverFacts, size, members),
  ];
  const stated = serverFacts.flatMap((server) =>
    adoptFollowersTerms(findOwnLeaderships(server, members), followings).map((period) =>
      dateByFollowers(period, server, followings),
    ),
  );
  const isFresh = (period: LeadershipPeriod, _at: number, all: LeadershipPeriod[]): boolean =>
    !period.isLogged || !mayBeStale(period, all);
  const logged = addReturns(stated, serverFacts).filter(isFresh);
  const refusals = followings.filter(({ isCurrent }) => isCurrent).sort((a, b) => a.namedUs - b.namedUs);
  const inferred = inferFromFollowers(followings, logged).flatMap((found) => {
    const period = prolong(found, refusals);
    const own = serverFacts.find(({ node }) => node === period.leader);
    return own === undefined ? period : fitToOwnLog(period, own);
  });
  const known = [...inferred, ...logged].sort((a, b) => a.fromUs - b.fromUs);
  // `inferFromFollowers` finds only one leader of each term.
  const named = (hasRepeatedTerms ? followings.filter(({ isOngoing }) => !isOngoing) : refusals)
    .filter((following) => !namesRecentLeader(following, known, areDifferent))
    .map(({ leader, namedUs }) => ({
      leader,
      atUs: namedUs,
      isFirstHand: true,
      mayBe: (node: NodeId) => !areDifferent(leader, node),
    }));
  const byTime = addAnnouncedLeaders(known, [...announcements, ...named], serverFacts).filter(isFresh);
  const inOrder = (hasRepeatedTerms ? byTime : sortByTerm(byTime))
    .filter((period, at, all) => !mayBeSame(period, all[at + 1], areDifferent))
    .map((period, at, all) => (period.isLogged ? period : between(period, all[at - 1], all[at + 1])));
  return areTermsUnlogged(serverFacts) ? inOrder.map((period, at) => ({ ...period, term: at + 1 })) : inOrder;
}

/** A healthy leader is silent, so its followers may name it long before its own first line. */
function dateByFollowers(
  period: LeadershipPeriod,
  { timedFacts }: ServerFacts,
  followings: readonly Following[],
): LeadershipPeriod {
  const { leader, term, fromUs, isOngoing } = period;
  if (!isOngoing || timedFacts.some(({ fact, atUs }) => fact.kind === 'role' && atUs < fromUs)) return period;
  const earlier = followings.filter(({ namedUs }) => namedUs < fromUs);
  return earlier.every(
    (one) => one.leader === leader && (term === UNKNOWN_TERM || (one.term ?? term) === term),
  )
    ? { ...period, fromUs: earlier.reduce((us, { sinceUs }) => Math.min(us, sinceUs), fromUs) }
    : period;
}

/** At level WARN, a server that leads again after another one shows neither its step-down nor its election. */
function addReturns(
  periods: readonly LeadershipPeriod[],
  servers: readonly ServerFacts[],
): LeadershipPeriod[] {
  const all = periods.toSorted((a, b) => a.fromUs - b.fromUs);
  const signs = servers
    .filter(({ shows }) => shows === 'warnings')
    .flatMap(({ node, timedFacts }) =>
      timedFacts.flatMap(({ fact, atUs }) => (showsLeading(fact) ? { node, atUs } : [])),
    );
  for (const { node, atUs } of signs.sort((a, b) => a.atUs - b.atUs)) {
    const at = all.findLastIndex(({ fromUs }) => fromUs <= atUs);
    const own = all.findLast(({ leader, fromUs }) => leader === node && fromUs <= atUs);
    if (own && own !== all[at] && atUs + WAKES_WITHIN_US < (own.toUs ?? Infinity))
      all.splice(at + 1, 0, { ...own, fromUs: atUs, term: UNKNOWN_TERM, isTermAssumed: true });
  }
  return all;
}

/** A leader that one follower has lost still leads while others refuse votes in its name. */
function prolong({ toUs, ...period }: LeadershipPeriod, refusals: readonly Following[]): LeadershipPeriod {
  for (const { leader, namedUs, untilUs } of refusals) {
    if (namedUs < period.fromUs) continue;
    if (leader !== period.leader) break;
    toUs = later(toUs, untilUs);
  }
  return { ...period, ...until(toUs) };
}

/** True if the server may not have noticed yet that the leader that it names is gone. `periods` is in time order. */
function namesRecentLeader(
  { leader, namedUs }: Following,
  periods: readonly LeadershipPeriod[],
  areDifferent: Cluster['areDifferent'],
): boolean {
  return periods.some(
    (one, at) =>
      one.fromUs <= namedUs &&
      namedUs <= Math.min(one.toUs ?? Infinity, periods[at + 1]?.fromUs ?? Infinity) + NOTICED_WITHIN_US &&
      (one.leader === leader || !areDifferent(one.leader, leader)),
  );
}

/** Gives each of a server's leaderships whose term it did not log the term in which a follower named it. */
function adoptFollowersTerms(
  periods: readonly LeadershipPeriod[],
  followings: readonly Following[],
): LeadershipPeriod[] {
  return periods.map((period, at) => {
    if (period.term !== UNKNOWN_TERM) return period;
    const endUs = Math.min(
      (period.toUs ?? Infinity) + NOTICED_WITHIN_US,
      periods[at + 1]?.fromUs ?? Infinity,
    );
    const [first] = followings
      .filter(
        ({ leader, namedUs }) => leader === period.leader && namedUs >= period.fromUs && namedUs <= endUs,
      )
      .filter(({ term }) => term !== undefined && !periods.some((other) => other.term === term))
      .sort((a, b) => a.namedUs - b.namedUs);
    return { ...period, term: first?.term ?? UNKNOWN_TERM };
  });
}

/**
 * True if a server shows that it leads only when it steps down, soon after another leader has appeared. It may
 * have just woken from a stall in which it was replaced, so it is no proof that the other leader was lost.
 */
function mayBeStale(period: LeadershipPeriod, all: readonly LeadershipPeriod[]): boolean {
  const { leader, term, fromUs, toUs = Infinity, isOngoing } = period;
  if (!isOngoing || term !== UNKNOWN_TERM || toUs - fromUs > WAKES_WITHIN_US) return false;
  return all.some(
    (other) =>
      other.leader !== leader &&
      other.fromUs < fromUs &&
      fromUs < (other.toUs ?? Infinity) &&
      (!other.isOngoing || fromUs - other.fromUs < STALL_MAX_US),
  );
}

/** Returns the leaderships that only followers logged. */
function inferFromFollowers(
  followings: readonly Following[],
  logged: readonly LeadershipPeriod[],
): LeadershipPeriod[] {
  const loggedTerms = new Set(logged.map(({ term }) => term));
  const byTerm = new Map<Term, LeadershipPeriod>();
  for (const following of followings) {
    const { leader, term } = following;
    if (term === undefined || term === UNKNOWN_TERM || loggedTerms.has(term)) continue;
    const period = toPeriod(following);
    const known = byTerm.get(term) ?? period;
    if (known.leader !== leader) continue;
    const { toUs, ...earlier } = known.fromUs <= period.fromUs ? known : period;
    byTerm.set(term, {
      ...earlier,
      isTermAssumed: known.isTermAssumed && period.isTermAssumed,
      // The leadership lasted as long as any server followed it.
      ...until(toUs && later(known.toUs, period.toUs)),
    });
  }
  // Without a term, a leader is certain to be a new one only if it is the first that the logs mention.
  const known = [...logged, ...byTerm.values()];
  const [first] = followings.toSorted((a, b) => a.namedUs - b.namedUs);
  if (first === undefined || first.term !== undefined) return [...byTerm.values()];
  const { leader, namedUs } = first;
  const isNew = known.every((period) => period.leader !== leader && period.fromUs >= namedUs);
  return isNew ? [toPeriod(first), ...byTerm.values()] : [...byTerm.values()];
}

function toPeriod({ leader, term, isTermAssumed, isOngoing, sinceUs, untilUs }: Following): LeadershipPeriod {
  return {
    leader,
    term: term ?? UNKNOWN_TERM,
    fromUs: sinceUs,
    ...until(untilUs),
    isLogged: false,
    isOngoing,
    isTermAssumed: isTermAssumed || term === undefined,
  };
}

/**
 * Shortens an inferred leadership to the time in which the leader's own log does not show another role. Returns
 * nothing if that log shows that it had ended before the logs begin.
 */
function fitToOwnLog(period: LeadershipPeriod, { timedFacts }: ServerFacts): LeadershipPeriod | [] {
  const changes = timedFacts.filter(({ fact }) => fact.kind === 'role' || fact.kind === 'start');
  const at = changes.findLastIndex(({ fact, atUs }) => {
    if (!('term' in fact) || fact.term === undefined || period.term === UNKNOWN_TERM)
      return atUs < Math.max(period.fromUs, (period.toUs ?? -Infinity) - NOTICED_WITHIN_US);
    return fact.term < period.term || (fact.term === period.term && 'to' in fact && fact.to === 'candidate');
  });
  const [before, after] = [changes[at], changes[at + 1]];
  // A leader steps down before it becomes a candidate, and a follower can be seconds behind.
  const next = after?.fact;
  const isLongOver = next?.kind === 'role' && next.to === 'candidate' && (next.term ?? 0) > period.term + 1;
  if (before === undefined && period.isOngoing && period.term !== UNKNOWN_TERM && isLongOver) return [];
  // If the log ends during the election, the server became leader after all that it logged about it.
  const lastStepUs = (before && (after === undefined ? timedFacts.at(-1) : before))?.atUs ?? -Infinity;
  // One microsecond later, the leader's own line has already been applied. A candidacy is not its step-down, which
  // must have come earlier.
  const hadSteppedDown = next?.kind === 'role' && next.to.endsWith('candidate');
  const toUs = Math.min(period.toUs ?? Infinity, (after?.atUs ?? Infinity) + Number(!hadSteppedDown));
  const fromUs = Math.min(Math.max(period.fromUs, lastStepUs + 1), after?.atUs ?? Infinity);
  return {
    ...period,
    fromUs,
    ...until(toUs === Infinity ? undefined : Math.max(toUs, fromUs)),
    isOngoing: period.isOngoing && before === undefined,
  };
}

function sortByTerm(periods: readonly LeadershipPeriod[]): LeadershipPeriod[] {
  let highest = UNKNOWN_TERM;
  return periods
    .toSorted((a, b) => a.fromUs - b.fromUs)
    .map((period) => {
      highest = Math.max(highest, period.term);
      return { period, rank: period.term === UNKNOWN_TERM ? highest : period.term };
    })
    .sort((a, b) => a.rank - b.rank)
    .map(({ period }) => period);
}

/** True if an inferred leadership may be the one in which its leader's log begins, in an unknown term. */
function mayBeSame(
  { leader, isLogged, toUs }: LeadershipPeriod,
  next: LeadershipPeriod | undefined,
  areDifferent: Cluster['areDifferent'],
): boolean {
  if (isLogged || !next?.isOngoing || next.term !== UNKNOWN_TERM) return false;
  // A leader that no follower has lost may be the next one under another name.
  return next.leader === leader || (toUs === undefined && !areDifferent(leader, next.leader));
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
