/** Completes the nodes of a cluster's state with what the configuration says about them. */
import { isVoter } from '../../consensus/members.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { getClusterConfiguration } from '../../trace/model/state/members.ts';
import { absentNode, compareNodeIds } from '../../trace/model/state/reducer.ts';
import { isNodeDown, type NodeState } from '../../trace/model/state/state.ts';
import { isNonMember } from './membership.ts';

/**
 * Returns the nodes as a picture or a table shows them. A member that has never started has recorded no event, so it
 * is added. A new node records the role `learner` until it has received a configuration. If it was added as a voter,
 * the others already count its vote, so it is shown as a follower.
 */
export function listShownNodes(nodes: readonly NodeState[], { faults }: Coverage): NodeState[] {
  const active = getClusterConfiguration(nodes);
  const shown = nodes.map((node): NodeState => {
    const isUnconfigured = node.role === 'learner' && node.configuration?.configuration.voters.length === 0;
    return isUnconfigured && active !== null && isVoter(active.configuration, node.id)
      ? { ...node, role: 'follower' }
      : node;
  });
  // In an external trace, a member without events may be running, and only its log is missing.
  if (faults !== 'full') return shown;
  for (const node of nodes) {
    const { configuration } = node;
    if (configuration === null || isNodeDown(node) || isNonMember(node, active)) continue;
    // A follower that lags may still list a member that has been removed.
    if (configuration !== active && (configuration.index ?? Infinity) < (active?.index ?? 0)) continue;
    const { voters, outgoing, learners } = configuration.configuration;
    for (const id of [...voters, ...outgoing, ...learners])
      if (!shown.some((other) => other.id === id)) shown.push({ ...absentNode(id), configuration });
  }
  return shown.length > nodes.length ? shown.sort((a, b) => compareNodeIds(a.id, b.id)) : shown;
}
