/**
 * Answers membership and quorum questions about a cluster configuration. Only replicas count quorums with these
 * functions. Everything that judges or describes them uses `trace/model/quorums.ts`.
 */
import type { Configuration, NodeId } from './replica.ts';

export function isJointConfiguration({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

/**
 * True if the node is a voter. In a joint configuration, it may be a voter of either the old or the new
 * configuration.
 */
export function isVoter({ voters, outgoing }: Configuration, node: NodeId): boolean {
  return voters.includes(node) || outgoing.includes(node);
}

/** True if the node is a voter or a learner. */
export function isMember(configuration: Configuration, node: NodeId): boolean {
  return isVoter(configuration, node) || configuration.learners.includes(node);
}

/** Returns all voters, sorted and without duplicates. */
export function listVoters({
  voters,
  outgoing,
}: Pick<Configuration, 'voters' | 'outgoing'>): readonly NodeId[] {
  return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])].sort();
}

/** Returns all voters and learners, sorted and without duplicates. */
export function listMembers({ voters, outgoing, learners }: Configuration): NodeId[] {
  return [...new Set([...voters, ...outgoing, ...learners])].sort();
}

/** Returns the size of a majority for the given number of voters. */
export function majoritySize(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * True if the nodes selected by `isCounted` form a majority of the voters. A joint configuration needs a
 * majority of both the old and the new voters (Raft §6). An empty configuration has no quorum.
 */
export function isQuorum({ voters, outgoing }: Configuration, isCounted: (node: NodeId) => boolean): boolean {
  return holdsMajority(voters, isCounted) && (outgoing.length === 0 || holdsMajority(outgoing, isCounted));
}

function holdsMajority(half: readonly NodeId[], isCounted: (node: NodeId) => boolean): boolean {
  let count = 0;
  for (const node of half) if (isCounted(node)) count++;
  return count >= majoritySize(half.length);
}
