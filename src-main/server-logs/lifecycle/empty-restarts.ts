/**
 * Finds a majority of etcd members that started again with empty data folders. With their old settings they get their
 * old ids, and can elect a leader that has none of the cluster's data.
 */
import type { Term } from '../../consensus/replica.ts';
import { BOOTSTRAP_TERM } from '../../trace/model/elections/logged-leaderless.ts';
import { hasWarning } from '../facts/facts.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import { collectCrossServerFacts, mayBeFiltered, type ServerWithLogs } from '../servers/servers.ts';
import type { TimestampedLogFact } from '../servers/shared-facts.ts';
import { isEmptyStart, type Milestone, type Revision } from './milestones.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** Two members log their connection, or one election, within this time. Their clocks are not aligned yet. */
const SAME_EVENT_US = 2_000_000;

/** A start in which a member created the cluster, instead of joining it. */
interface Bootstrap {
  readonly server: ServerWithLogs;
  readonly at: Milestone;
  /** The term of the data that the member had before, or 0. */
  readonly lostTerm: Term;
  /** The term of its first leader afterwards, or Infinity if it took no part in that election. */
  readonly electedTerm: Term;
  /** When the member first had a leader afterwards. */
  readonly ledUs: number;
}

export function findEmptyRestarts(servers: readonly ServerWithLogs[], members: MemberRegistry): Revision[] {
  const all = servers.flatMap(listBootstraps).sort((a, b) => a.at.atUs - b.at.atUs);
  const index = all.findIndex((first) => {
    const together = all.filter(
      ({ at, ledUs }) => at.atUs <= first.ledUs + SAME_EVENT_US && ledUs >= first.at.atUs,
    );
    const emptied = [...new Set(together.map(({ server }) => server))];
    const others = servers.filter((one) => !emptied.includes(one));
    const dataTerm = Math.max(first.lostTerm, ...others.map((one) => findBroughtTerm(one, emptied, members)));
    const voters = countVoters(first);
    // Some logs may be missing, but only a majority that has forgotten a term can hold its election again.
    return (
      voters > 1 &&
      dataTerm > BOOTSTRAP_TERM &&
      (emptied.length >= getQuorumSize(voters, MAJORITY) || first.electedTerm <= dataTerm)
    );
  });
  const warning = { kind: 'complaint', about: 'empty-restart' } as const;
  return index < 0 ? [] : all.slice(index).map(({ at }) => ({ at, warning }));
}

/** A member that creates a cluster enters term 1. One that was added stays in term 0 until it hears from the leader. */
function listBootstraps(server: ServerWithLogs): Bootstrap[] {
  const facts = collectCrossServerFacts(server);
  const starts = server.logs.flatMap(({ milestones }) => milestones.filter(isEmptyStart));
  return starts.flatMap((at) => {
    const index = facts.findIndex(({ fact, atUs }) => fact.kind === 'start' && atUs === at.atUs);
    const next = facts[index + 1]?.fact;
    if (index < 0 || next?.kind !== 'role' || next.to !== 'follower' || next.term !== BOOTSTRAP_TERM)
      return [];
    const later = facts.slice(index);
    const led = later.find(({ fact }) => fact.kind === 'leader');
    const term = led ? findDataTerm([led]) : Infinity;
    const hasVoted = later.some(
      ({ fact }) =>
        (fact.kind === 'cast' || fact.kind === 'answer') && fact.granted && !fact.pre && fact.term === term,
    );
    const lostTerm = findDataTerm(facts.slice(0, index));
    return { server, at, lostTerm, electedTerm: hasVoted ? term : Infinity, ledUs: led?.atUs ?? Infinity };
  });
}

/** Returns the size of the cluster that the member created, which may differ from the one before or after. */
function countVoters({ server, at, ledUs }: Bootstrap): number {
  return server.logs
    .flatMap(({ milestones }) => milestones.filter(({ atUs }) => at.atUs <= atUs && atUs <= ledUs))
    .reduce((most, { fact }) => Math.max(most, fact.kind === 'members' ? fact.members.voters.length : 0), 0);
}

/** Returns the highest term of which the server has entries, as far as these facts show. */
function findDataTerm(facts: readonly TimestampedLogFact[]): Term {
  return facts.reduce((highest, { fact }) => {
    const last = fact.kind === 'start' || fact.kind === 'ask' ? fact.last : undefined;
    return Math.max(highest, (fact.kind === 'leader' && fact.leader ? fact.term : last?.term) ?? 0);
  }, 0);
}

/** Returns the term of the data that a server had before the empty members first heard from it, or 0. */
function findBroughtTerm(
  server: ServerWithLogs,
  emptied: readonly ServerWithLogs[],
  members: MemberRegistry,
): Term {
  const listContactsUs = ({ logs }: ServerWithLogs, { node }: ServerWithLogs): number[] =>
    logs
      .flatMap(({ contacts }) => contacts)
      .flatMap(({ peer, outcome, atUs }) =>
        outcome === 'heard' && members.nodeOf(peer) === node ? atUs : [],
      );
  const metUs = Math.min(...emptied.map((one) => listContactsUs(one, server)[0] ?? Infinity));
  const ownUs = emptied
    .flatMap((one) => listContactsUs(server, one))
    .filter((us) => Math.abs(us - metUs) < SAME_EVENT_US);
  // A filter may have removed an earlier contact.
  if (ownUs.length === 0 || emptied.some(mayBeFiltered)) return 0;
  return findDataTerm(collectCrossServerFacts(server).filter(({ atUs }) => atUs < Math.min(...ownUs)));
}

export function hasEmptyRestart(servers: readonly ServerWithLogs[]): boolean {
  const milestones = servers.flatMap(({ logs }) => logs.flatMap((log) => log.milestones));
  return milestones.some(({ fact }) => hasWarning([fact], 'empty-restart'));
}
