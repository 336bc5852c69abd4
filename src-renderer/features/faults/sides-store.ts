import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { ActiveFault, LinkName, NodeId, NodeState } from '../../../src-main/api/index.ts';
import { canCommit, MAJORITIES, quorumsIn, stopsLink } from '../../../src-main/api/index.ts';
import { configurationOf, isOutsider } from '../../wording/membership.ts';
import { useDisplayedStore } from '../../stores/displayed.ts';
import { useRunStore } from '../../stores/run.ts';
import type { Groups } from './partitions.ts';
import { groupsLeft, isWhole } from './partitions.ts';

/**
 * Returns the links that are drawn as blocked. A hold is drawn as a queue instead, because the user can
 * deliver its messages.
 */
export function stoppedLinks(faults: readonly ActiveFault[]): Set<LinkName> {
  const cuts = faults.filter((fault) => stopsLink(fault) && fault.type !== 'hold');
  return new Set(cuts.flatMap(({ targets }) => targets.filter((target) => target.includes('>'))));
}

/** Returns the running leaders that cannot commit. */
export function cutOffLeaders(
  nodes: readonly Pick<NodeState, 'id' | 'role' | 'status' | 'term' | 'configuration'>[],
  faults: readonly ActiveFault[],
  quorum: number,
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

/** The sides of the current partition, and the leaders that can no longer commit, at the displayed time. */
export const useSidesStore = defineStore('sides', () => {
  const displayed = useDisplayedStore();
  const run = useRunStore();
  const stopped = computed(() => stoppedLinks(displayed.faults));
  const inForce = computed(() => configurationOf(displayed.nodes));
  /** Empty if every node can still reach every other node, at least indirectly. */
  const sides = computed<Groups>(() => {
    const members = displayed.nodes.filter((node) => !isOutsider(node, inForce.value));
    const groups = groupsLeft(
      members.map(({ id }) => id),
      stopped.value,
    );
    return isWhole(groups) ? [] : groups;
  });
  const cutOff = computed(() => {
    const { accept } = run.info ? quorumsIn(run.info.options) : MAJORITIES;
    return cutOffLeaders(displayed.nodes, displayed.faults, accept);
  });
  return { sides, cutOff };
});
