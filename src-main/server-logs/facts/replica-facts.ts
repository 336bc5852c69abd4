/**
 * Adapts the facts of etcd's Raft messages to servers that run many Raft groups. Such a server has one replica
 * in each of its groups, and a replica's id is meaningful only within that group.
 */
import type { LogFact, MemberRef } from './facts.ts';

/**
 * Attributes the facts of a Raft message to a group. The writer's `self` fact becomes a `replica` fact.
 *
 * @param toRef Converts a replica id, as it appears in the facts, to a reference that no server id can equal.
 */
export function scopeToGroup(
  facts: readonly LogFact[],
  group: string,
  toRef: (id: string) => MemberRef,
): LogFact[] {
  const rename = (id: string): MemberRef => (id === '' ? id : toRef(id));
  return facts.map((fact) =>
    fact.kind === 'self' ? { kind: 'replica', group, member: rename(fact.member) } : renameIn(fact, rename),
  );
}

function renameIn(fact: LogFact, rename: (id: string) => MemberRef): LogFact {
  const inText = (text: string): string =>
    text.replace(/\{(\w+)\}/g, (_ref, id: string) => `{${rename(id)}}`);
  switch (fact.kind) {
    case 'because':
      return {
        ...fact,
        reason: inText(fact.reason),
        ...(fact.transferredBy && { transferredBy: rename(fact.transferredBy) }),
      };
    case 'ask':
    case 'transfer':
      return { ...fact, to: rename(fact.to) };
    case 'cast':
      return {
        ...fact,
        candidate: rename(fact.candidate),
        reason: inText(fact.reason),
        ...(fact.lease?.votedFor && { lease: { ...fact.lease, votedFor: rename(fact.lease.votedFor) } }),
      };
    case 'answer':
      return { ...fact, voter: rename(fact.voter) };
    case 'complaint':
      return fact.peer === undefined ? fact : { ...fact, peer: rename(fact.peer) };
    case 'status':
      return fact.outrankedBy === undefined ? fact : { ...fact, outrankedBy: rename(fact.outrankedBy) };
    case 'leader': {
      const { leader, former } = fact;
      return {
        ...fact,
        leader: leader && rename(leader),
        ...(former && { former: { ...former, member: rename(former.member) } }),
      };
    }
    case 'members': {
      const members = { ...fact.members };
      for (const list of ['voters', 'outgoing', 'learners', 'learnersNext'] as const)
        members[list] = members[list].map(rename);
      return { ...fact, members };
    }
    default:
      return fact;
  }
}
