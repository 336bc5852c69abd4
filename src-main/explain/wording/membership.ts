import type {
  ActiveConfiguration,
  MembershipStatus,
  NodeState,
  ProtocolVocabulary,
  Voters,
} from '../../api/index.ts';
import { getMembershipStatus, getVoters, RAFT_VOCABULARY } from '../../api/index.ts';
import { formatCount } from './format.ts';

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

const STANDINGS: Record<MembershipStatus, string | null> = {
  voter: null,
  joining: 'joining',
  leaving: 'leaving',
  learner: null,
  outsider: 'not a member',
};

/**
 * Returns a label for an unusual membership status: `joining`, `leaving`, `left` or `not a member`. Returns
 * null for ordinary voters and learners.
 */
export function getMembershipLabel(node: NodeState, active: ActiveConfiguration | null): string | null {
  if (active === null) return null;
  const standing = getMembershipStatus(active.configuration, node.id);
  if (standing === 'outsider' && node.lastIndex > 0) return 'left';
  return STANDINGS[standing];
}

export function isNonMember(node: NodeState, active: ActiveConfiguration | null): boolean {
  return active !== null && getMembershipStatus(active.configuration, node.id) === 'outsider';
}

/**
 * Describes where a configuration comes from: `entry 14, committed`, `entry 14, not committed yet` or
 * `the start of the cluster`.
 */
export function describeConfigurationOrigin(
  { index, committed }: ActiveConfiguration,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  if (index === null) return 'before the last restart';
  const entry = index === 0 ? 'the start of the cluster' : `${words.entry} ${formatCount(index)}`;
  if (index === 0 || committed === null) return entry;
  return committed ? `${entry}, ${words.committed}` : `${entry}, not ${words.committed} yet`;
}

/** Returns the voters of the cluster's configuration, or all nodes if none was recorded. */
export function getClusterVoters(nodes: readonly NodeState[]): Voters {
  return getVoters(
    getClusterConfiguration(nodes)?.configuration,
    nodes.map(({ id }) => id),
  );
}
