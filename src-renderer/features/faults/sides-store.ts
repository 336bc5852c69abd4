import { defineStore } from 'pinia';
import { computed } from 'vue';
import type {
  ActiveFault,
  Coverage,
  LinkName,
  NodeId,
  NodeState,
  QuorumRule,
} from '../../../src-main/api/index.ts';
import { blocksLink, canCommit, getClusterConfiguration, readQuorums } from '../../../src-main/api/index.ts';
import { isNonMember } from '../../../src-main/explain/wording/membership.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import type { NodeGroups } from './partitions.ts';
import { findConnectedGroups, isSingleGroup } from './partitions.ts';

/**
 * Returns the links that are drawn as blocked. Links on which messages are merely held are excluded, because
 * the user can still deliver those messages. They are drawn with a queue instead.
 */
export function findBlockedLinks(faults: readonly ActiveFault[]): Set<LinkName> {
  const cuts = faults.filter((fault) => blocksLink(fault) && fault.type !== 'hold');
  return new Set(cuts.flatMap(({ targets }) => targets.filter((target) => target.includes('>'))));
}

/** Returns the running leaders that cannot commit. */
export function findLeadersWithoutQuorum(
  nodes: readonly Pick<NodeState, 'id' | 'role' | 'status' | 'term' | 'configuration'>[],
  faults: readonly ActiveFault[],
  quorum: QuorumRule,
): Set<NodeId> {
  const running = nodes.filter(({ status }) => status === 'running');
  const termIfRunning = (node: NodeId): number | undefined => running.find(({ id }) => id === node)?.term;
  const cluster = { termIfRunning, faults, nodes: nodes.map(({ id }) => id), quorum };
  const leaders = running.filter(({ role }) => role === 'leader');
  return new Set(
    leaders
      .filter(
        ({ id, configuration }) =>
          !canCommit(id, { ...cluster, configuration: configuration?.configuration }),
      )
      .map(({ id }) => id),
  );
}

/**
 * Returns the groups of nodes on each side of the partition. Empty if all nodes can still reach each other, at
 * least indirectly.
 */
export function findPartitionSides(nodes: readonly NodeState[], faults: readonly ActiveFault[]): NodeGroups {
  const inForce = getClusterConfiguration(nodes);
  // No partition lists the links of a node that has not started, so that node would seem to connect the sides.
  const members = nodes
    .filter((node) => node.status !== 'absent' && !isNonMember(node, inForce))
    .map(({ id }) => id);
  const groups = findConnectedGroups(members, findBlockedLinks(faults));
  return isSingleGroup(groups) ? [] : groups;
}

/**
 * Like `findLeadersWithoutQuorum`, with the quorum and the coverage of a run. A hold is no obstacle, because a leader
 * commits through the held messages that are delivered.
 */
export function findCutOffLeaders(
  nodes: readonly NodeState[],
  faults: readonly ActiveFault[],
  options: object,
  coverage: Coverage,
): Set<NodeId> {
  // The faults of an unaligned history may not have been active at the displayed time.
  const active = coverage.alignment === undefined ? faults.filter(({ type }) => type !== 'hold') : [];
  return findLeadersWithoutQuorum(nodes, active, readQuorums(options).commit);
}

/** The sides of the current partition, and the leaders that can no longer commit, at the displayed time. */
export const usePartitionSidesStore = defineStore('sides', () => {
  const displayed = useThrottledClusterStateStore();
  const run = useRunStore();
  const sides = computed(() => findPartitionSides(displayed.nodes, displayed.faults));
  const cutOff = computed(() =>
    findCutOffLeaders(displayed.nodes, displayed.faults, run.info?.options ?? {}, run.coverage),
  );
  return { sides, cutOff };
});
