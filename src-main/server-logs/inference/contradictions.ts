/**
 * Finds the terms for which the logs name two leaders without proving that one cluster elected both. They are
 * reported in a note, and the checks do not use them as evidence.
 */
import type { NodeId, Term } from '../../consensus/replica.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import { BOOTSTRAP_TERM } from '../../trace/model/elections/logged-leaderless.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import { findFollowings } from './followings.ts';
import type { ImportNote } from '../import-notes.ts';
import { hasEmptyRestart } from '../lifecycle/empty-restarts.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import { findOwnLeaderships } from './own-leaderships.ts';
import type { ServerWithLogs } from '../servers/servers.ts';

export interface Contradiction extends ImportNote {
  readonly term: Term;
}

/** A statement in the log of `witness` that a member led a term. */
interface Claim {
  readonly leader: NodeId;
  readonly term: Term;
  readonly isTermAssumed: boolean;
  readonly atUs: number;
  readonly witness: ServerFacts;
}

/** Two claims that are further apart than this may be about different lifetimes of a cluster. */
const UNCOVERED_MAX_US = 60_000_000;

export function findContradictions(
  serverFacts: readonly ServerFacts[],
  servers: readonly ServerWithLogs[],
  members: MemberRegistry,
): Contradiction[] {
  const groups = groupByMentions(servers, members);
  const wasEmptied = hasEmptyRestart(servers);
  const byTerm = new Map<Term, Claim[]>();
  for (const claim of serverFacts.flatMap((witness) => collectClaims(witness, members))) {
    const known = byTerm.get(claim.term) ?? [];
    const repeats = ({ leader, witness, isTermAssumed }: Claim): boolean =>
      leader === claim.leader && witness === claim.witness && isTermAssumed === claim.isTermAssumed;
    if (!known.some(repeats)) byTerm.set(claim.term, [...known, claim]);
  }
  return [...byTerm].flatMap(([term, claims]): Contradiction[] => {
    const inOrder = claims.toSorted((a, b) => a.atUs - b.atUs);
    const conflicts = inOrder.flatMap((one, at) =>
      inOrder
        .slice(at + 1)
        .filter((other) => other.leader !== one.leader)
        .map((other) => ({
          one,
          other,
          doubt: findDoubt(one, other, serverFacts, groups, members, wasEmptied),
        })),
    );
    const [first] = conflicts;
    if (first === undefined || conflicts.some(({ doubt }) => doubt === undefined)) return [];
    const { one, other, doubt } = first;
    const text = `The logs contradict each other: both ${members.displayNameOf(one.leader)} and ${members.displayNameOf(other.leader)} appear as leader of term ${term}. This does not prove a violation, because ${doubt}.`;
    return [{ term, text, fromUs: other.atUs, toUs: other.atUs }];
  });
}

function collectClaims(witness: ServerFacts, members: MemberRegistry): Claim[] {
  return [
    ...findOwnLeaderships(witness, members).map((period) => ({ ...period, atUs: period.fromUs })),
    ...findFollowings(witness, members).map((following) => ({ ...following, atUs: following.namedUs })),
  ].flatMap(({ leader, term = UNKNOWN_TERM, isTermAssumed, atUs }) =>
    term === UNKNOWN_TERM ? [] : [{ leader, term, isTermAssumed, atUs, witness }],
  );
}

/** Returns a clause that explains two claims without a violation, or undefined if nothing does. */
function findDoubt(
  one: Claim,
  other: Claim,
  serverFacts: readonly ServerFacts[],
  groups: ReadonlyMap<NodeId, ReadonlySet<NodeId>>,
  { displayNameOf }: MemberRegistry,
  wasEmptied: boolean,
): string | undefined {
  const assumed = [one, other].find(({ isTermAssumed }) => isTermAssumed);
  if (assumed !== undefined) return `no line states the term of ${displayNameOf(assumed.leader)}`;
  const [group, otherGroup] = [groups.get(one.witness.node), groups.get(other.witness.node)];
  if (group !== undefined && otherGroup !== undefined && group !== otherGroup)
    return 'their logs have no node in common and may belong to different clusters';
  const findEmptyStart = ({ timedFacts }: ServerFacts): number | undefined =>
    timedFacts.find(
      ({ fact, atUs }) =>
        fact.kind === 'start' &&
        (fact.term ?? Infinity) <= BOOTSTRAP_TERM &&
        atUs > one.atUs &&
        atUs <= other.atUs,
    )?.atUs;
  // A server that keeps its state from one claim to the other shows that the cluster was not recreated,
  // unless most of the others lost theirs.
  const continues = (server: ServerFacts): boolean =>
    server.firstUs <= one.atUs && server.lastUs >= other.atUs && findEmptyStart(server) === undefined;
  if (!wasEmptied && serverFacts.some(continues)) return undefined;
  for (const server of serverFacts) {
    const emptyUs = findEmptyStart(server);
    if (emptyUs !== undefined)
      return `${displayNameOf(server.node)} starts with an empty disk or a restored snapshot at ${formatUtcTime(emptyUs)}, so the cluster may have been recreated`;
  }
  return other.atUs - one.atUs > UNCOVERED_MAX_US
    ? `no log covers the whole time since ${formatUtcTime(one.atUs)}, in which the cluster may have been recreated`
    : undefined;
}

/** Groups the members that the logs connect. A server whose log mentions no member is in no group. */
function groupByMentions(
  servers: readonly ServerWithLogs[],
  members: MemberRegistry,
): Map<NodeId, ReadonlySet<NodeId>> {
  const groups = new Map<NodeId, ReadonlySet<NodeId>>();
  for (const { node, logs } of servers) {
    const mentioned = logs.flatMap(({ met }) => [...met].map((ref) => members.nodeOf(ref)));
    const isConfigured = logs.some(({ hasConfiguration }) => hasConfiguration);
    if (!isConfigured && mentioned.every((one) => one === node)) continue;
    const group = new Set([node, ...mentioned].flatMap((one) => [one, ...(groups.get(one) ?? [])]));
    for (const one of group) groups.set(one, group);
  }
  return groups;
}
