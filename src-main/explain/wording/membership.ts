import type {
  ActiveConfiguration,
  MembershipStatus,
  NodeState,
  ProtocolVocabulary,
} from '../../api/index.ts';
import { getMembershipStatus, RAFT_VOCABULARY } from '../../api/index.ts';
import { formatCount } from './format.ts';

export { getClusterConfiguration, getClusterVoters } from '../../api/index.ts';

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
