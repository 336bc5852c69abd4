import { isMember } from '../../consensus/members.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getMembershipStatus, type MembershipStatus } from '../../trace/model/state/members.ts';
import type { ActiveConfiguration, NodeState } from '../../trace/model/state/state.ts';
import { formatCount } from './format.ts';

const STANDINGS: Record<MembershipStatus, string | null> = {
  voter: null,
  joining: 'joining',
  leaving: 'leaving',
  learner: null,
  outsider: 'not a member',
};

/**
 * Returns a label for an unusual membership status: `joining`, `leaving`, `left` or `not a member`. Returns
 * null for ordinary voters and learners, unless they have not started, and therefore have no role that says so.
 */
export function getMembershipLabel(node: NodeState, active: ActiveConfiguration | null): string | null {
  if (isUnstartedMember(node)) return getMembershipStatus(node.configuration.configuration, node.id);
  if (active === null) return null;
  const standing = getMembershipStatus(active.configuration, node.id);
  if (isBeingRemoved(node, active)) return 'leaving';
  if (standing === 'outsider' && node.lastIndex > 0) return 'left';
  return STANDINGS[standing];
}

export function isNonMember(node: NodeState, active: ActiveConfiguration | null): boolean {
  if (active === null || isUnstartedMember(node) || isBeingRemoved(node, active)) return false;
  return !isMember(active.configuration, node.id);
}

/** True if the node still runs as a member, and its removal is not committed, so that a later leader may discard it. */
function isBeingRemoved(
  { id, role, status, configuration: own }: NodeState,
  active: ActiveConfiguration,
): boolean {
  // A leader that removes itself leads until the change is committed.
  const isRunningMember =
    status === 'running' && (role === 'leader' || (own !== null && isMember(own.configuration, id)));
  return isRunningMember && active.committed === false && !isMember(active.configuration, id);
}

/** True for a node that `listShownNodes` added. It has the configuration that lists it, which may not be committed. */
function isUnstartedMember(node: NodeState): node is NodeState & { configuration: ActiveConfiguration } {
  const { id, status, configuration: own } = node;
  return status === 'absent' && own !== null && isMember(own.configuration, id);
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
