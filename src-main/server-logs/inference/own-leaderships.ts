/** Finds the periods in which a server was leader, according to its own log. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import { showsLeading, type CrossServerFact, type TimestampedLogFact } from '../servers/shared-facts.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import { reportsLostLeadership } from './unlogged-step-downs.ts';

export interface LeadershipPeriod {
  readonly leader: NodeId;
  /** `UNKNOWN_TERM` if it is neither logged, inferred nor counted. */
  readonly term: Term;
  readonly fromUs: number;
  /** Absent if no log shows that the leadership ended. */
  readonly toUs?: number;
  /** True if the leader's own log records this leadership. */
  readonly isLogged: boolean;
  /** True if the logs begin after the election or do not show it. `fromUs` is then the time of a first sign. */
  readonly isOngoing: boolean;
  /** True if no line states the term. */
  readonly isTermAssumed: boolean;
}

/**
 * The longest time from a candidacy to the win. A candidate logs a new candidacy after each election timeout,
 * so a later win belongs to an election whose lines are missing.
 */
const CANDIDACY_MAX_US = 30_000_000;

/** The goroutines of a leader may still log for this long after it has stepped down. */
const TRAILING_LINES_US = 1_000_000;

function namesItself(fact: CrossServerFact, node: NodeId, members: MemberRegistry): boolean {
  return fact.kind === 'leader' && fact.leader !== undefined && members.nodeOf(fact.leader) === node;
}

export function findOwnLeaderships(server: ServerFacts, members: MemberRegistry): LeadershipPeriod[] {
  const found: LeadershipPeriod[] = [];
  let stated: { term: Term | undefined; atUs: number } | undefined;
  let leads = server.shows !== 'warnings' ? findOngoingLeadership(server, members) : undefined;
  let endedUs = -Infinity;
  if (leads?.toUs !== undefined) {
    found.push(leads);
    leads = undefined;
  }
  for (const { fact, atUs } of server.timedFacts) {
    if (fact.kind === 'status' && fact.term !== undefined) stated = { term: fact.term, atUs };
    // At level WARN, a leadership shows only in the warnings of a leader, and may end with a follower's warning.
    const isSign = showsLeading(fact) || namesItself(fact, server.node, members);
    if (server.shows === 'warnings' && isSign && atUs - endedUs > TRAILING_LINES_US)
      leads ??= {
        ...createPeriod(server.node, 'term' in fact ? fact.term : undefined, atUs),
        isOngoing: true,
      };
    const follows = server.shows === 'warnings' && fact.kind === 'leader' && fact.leader === undefined;
    if (fact.kind !== 'role' && fact.kind !== 'start' && !follows) continue;
    // A follower that times out has no trailing lines, and may win at once.
    if (leads !== undefined || !follows) endedUs = atUs;
    const role = fact.kind === 'role' ? fact.to : undefined;
    const term = fact.term ?? (stated && atUs - stated.atUs <= CANDIDACY_MAX_US ? stated.term : undefined);
    stated = role === 'candidate' ? { term: fact.term, atUs } : undefined;
    // Some products report a leadership again after the Raft library has.
    if (role === 'leader' && leads !== undefined && (term ?? leads.term) === leads.term) continue;
    if (leads !== undefined) found.push({ ...leads, toUs: atUs });
    leads = role === 'leader' ? createPeriod(server.node, term, atUs) : undefined;
  }
  return leads === undefined ? found : [...found, leads];
}

/** Returns the leadership in which the log begins, if it does. */
function findOngoingLeadership(
  { node, firstUs, timedFacts, mayBeFiltered }: ServerFacts,
  members: MemberRegistry,
): LeadershipPeriod | undefined {
  const end = timedFacts.findIndex(
    ({ fact }) => fact.kind === 'role' || fact.kind === 'start' || (fact.kind === 'leader' && fact.former),
  );
  const ending = timedFacts[end];
  const before = (ending === undefined ? timedFacts : timedFacts.slice(0, end)).map(({ fact }) => fact);
  // etcd names its former leader in the line after a role change.
  const former = [ending, timedFacts[end + 1]]
    .map(getFormerLeader)
    .find((one) => one !== undefined && members.nodeOf(one.member) === node);
  const isSign = (fact: CrossServerFact): boolean => showsLeading(fact) || namesItself(fact, node, members);
  const signs = before.filter(isSign);
  // Consul, Nomad and Vault report the loss just after the role change.
  const isLossReported =
    ending?.fact.kind === 'role' &&
    ending.fact.to === 'follower' &&
    timedFacts
      .slice(end + 1, end + 4)
      .some(({ fact, atUs }) => reportsLostLeadership(fact) && atUs - ending.atUs <= TRAILING_LINES_US);
  if (former === undefined && signs.length === 0 && !isLossReported) return undefined;
  const stated = [...signs, ...before.filter(({ kind }) => kind === 'status')]
    .map((fact) => ('term' in fact ? fact.term : undefined))
    .find(Boolean);
  // A leader that was deposed states its term first. One that steps down by itself stays in its term.
  const last = before.at(-1);
  const staysInTerm =
    ending?.fact.kind === 'role' && ending.fact.to === 'follower' && last && showsLeading(last);
  const term = former?.term ?? stated ?? (staysInTerm ? ending.fact.term : undefined);
  // A filter that left no role change may have removed the election, at any time before the first sign.
  const mayHideElection = mayBeFiltered && signs.length > 0 && ending?.fact.kind !== 'role';
  const firstSign = mayHideElection ? timedFacts.find(({ fact }) => isSign(fact)) : undefined;
  return {
    ...createPeriod(node, term, firstSign?.atUs ?? firstUs),
    isOngoing: true,
    ...(ending === undefined ? {} : { toUs: ending.atUs }),
  };
}

function getFormerLeader(
  timed: TimestampedLogFact<CrossServerFact> | undefined,
): Extract<CrossServerFact, { kind: 'leader' }>['former'] {
  return timed?.fact.kind === 'leader' ? timed.fact.former : undefined;
}

function createPeriod(leader: NodeId, term: Term | undefined, fromUs: number): LeadershipPeriod {
  return {
    leader,
    term: term ?? UNKNOWN_TERM,
    fromUs,
    isLogged: true,
    isOngoing: false,
    isTermAssumed: term === undefined,
  };
}
