/** Describes cluster membership. */
import { isMember, isVoter } from '../../../consensus/members.ts';
import type { Configuration, LogIndex, NodeId } from '../../../consensus/replica.ts';
import type { ActiveConfiguration, NodeState } from './state.ts';
import { formsBothQuorums, getVoters, readQuorums, type Voters } from '../quorums.ts';

/**
 * A node's status in a configuration. In a joint configuration, a `joining` node is only among the new voters
 * and a `leaving` node is only among the old ones. An `outsider` has not been added yet or has been removed.
 */
export type MembershipStatus = 'voter' | 'joining' | 'leaving' | 'learner' | 'outsider';

/** The description of an empty configuration. */
export const NO_MEMBERS_TEXT = 'no members';

export function getMembershipStatus(
  { voters, outgoing, learners }: Configuration,
  node: NodeId,
): MembershipStatus {
  if (voters.includes(node)) return outgoing.length === 0 || outgoing.includes(node) ? 'voter' : 'joining';
  if (outgoing.includes(node)) return 'leaving';
  return learners.includes(node) ? 'learner' : 'outsider';
}

/**
 * Returns the cluster's active configuration, as far as it can be determined. This is the configuration of
 * the leader with the highest term, even if it has crashed. Without a leader, it is the latest configuration
 * that any node knows to be committed.
 */
export function getClusterConfiguration(nodes: readonly NodeState[]): ActiveConfiguration | null {
  let leader: NodeState | null = null;
  let newest: ActiveConfiguration | null = null;
  for (const node of nodes) {
    const known = node.configuration;
    if (known === null || known.configuration.voters.length === 0) continue;
    if (node.role === 'leader' && node.status !== 'stopped' && (leader === null || node.term > leader.term))
      leader = node;
    if (newest === null || rank(known) > rank(newest)) newest = known;
  }
  return leader?.configuration ?? newest;
}

/**
 * Returns a sort key for a configuration. Committed configurations rank above uncommitted ones, and then a
 * higher log index ranks higher.
 */
function rank({ index, committed }: ActiveConfiguration): number {
  return (committed === false ? 0 : Number.MAX_SAFE_INTEGER / 2) + (index ?? 0);
}

/** Returns the voters as `node` knows them, or else those of the cluster. All nodes vote if none were recorded. */
export function getClusterVoters(nodes: readonly NodeState[], node?: NodeId): Voters {
  const known = nodes.find(({ id }) => id === node)?.configuration ?? getClusterConfiguration(nodes);
  return getVoters(
    known?.configuration,
    nodes.map(({ id }) => id),
  );
}

/** True if a running voter has a quorum of running nodes in its active configuration. Links do not matter. */
export function hasRunningQuorum(
  nodes: readonly NodeState[],
  options: object,
  isUp: (node: NodeId) => boolean,
): boolean {
  return nodes.some(
    ({ id, configuration: active }) =>
      isUp(id) &&
      active !== null &&
      isVoter(active.configuration, id) &&
      formsBothQuorums(active.configuration, readQuorums(options), isUp),
  );
}

/** Returns the highest commit index, ignoring the nodes that a forced new cluster removed, which may be ahead of it. */
export function getHighestCommitIndex(nodes: readonly NodeState[]): LogIndex {
  const isLeftBehind = ({ id, configuration: active }: NodeState): boolean =>
    active?.committed === false &&
    active.configuration.voters.length === 1 &&
    !isMember(active.configuration, id);
  return Math.max(0, ...nodes.filter((node) => !isLeftBehind(node)).map(({ commit }) => commit));
}

/** Formats a configuration as `n1 n2 n3` or, while it is joint, as `n1 n2 n3 → n2 n3 n4, learner n5`. */
export function describeMembers({ voters, outgoing, learners, learnersNext }: Configuration): string {
  if (voters.length === 0 && outgoing.length === 0 && learners.length === 0) return NO_MEMBERS_TEXT;
  const half = voters.join(' ');
  const halves = outgoing.length === 0 ? half : `${outgoing.join(' ')} → ${half}`;
  const listening = [...learners, ...learnersNext];
  if (listening.length === 0) return halves;
  return `${halves}, ${listening.length === 1 ? 'learner' : 'learners'} ${listening.join(' ')}`;
}

/** Describes the data of a `configuration` entry. Returns undefined for any other data. */
export function describeConfigurationEntry(data: string): string | undefined {
  if (!data.startsWith('{"voters":')) return undefined;
  try {
    const given = JSON.parse(data) as Partial<Configuration>;
    const { voters, outgoing, learners, learnersNext } = given;
    if (![voters, outgoing, learners, learnersNext].every(Array.isArray)) return undefined;
    return `members ${describeMembers(given as Configuration)}`;
  } catch {
    return undefined;
  }
}
