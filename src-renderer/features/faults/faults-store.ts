import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import {
  findFaultCatalogueEntry,
  findFaultConflict,
  getClusterVoters,
  isNodeDown,
  listAllLinks,
  readQuorums,
} from '../../../src-main/api/index.ts';
import type {
  ActiveFault,
  Fault,
  FaultId,
  FaultType,
  LinkName,
  NodeId,
} from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { isClusterFrozen } from '../../../src-main/explain/wording/faults.ts';
import { toInjectedFault } from './draft.ts';
import type { PartitionPlan, DropTarget, NodeGroups, PartitionedCluster } from './partitions.ts';
import {
  getLinksCutByPartitions,
  createPartitionFromGroups,
  createIsolation,
  findConnectedGroups,
  findIsolation,
  formatPartitionGroups,
  isSingleGroup,
  moveNodeToGroup,
} from './partitions.ts';

/** A node that the user is dragging to another side of a network partition. */
interface DraggedNode {
  node: NodeId;
  /** The drop target under the pointer, or null if there is none. */
  over: DropTarget | null;
}

/**
 * Holds the active faults, the state of the fault dialogs, and the groups into which the network is currently
 * partitioned.
 */
export const useFaultsStore = defineStore('faults', () => {
  const announcer = useAnnouncer();
  const control = useClusterControlStore();
  const run = useRunStore();
  const cluster = useClusterState();
  const selection = useSelectionStore();

  const active = computed<readonly ActiveFault[]>(() => cluster.state?.faults ?? []);
  const acting = computed(() => active.value.flatMap((fault) => toInjectedFault(fault) ?? []));
  /** The ids of all nodes that have been started, in order. */
  const nodes = computed<NodeId[]>(() =>
    cluster.nodes.filter(({ status }) => status !== 'absent').map(({ id }) => id),
  );
  const down = computed<NodeId[]>(() => cluster.nodes.filter(isNodeDown).map(({ id }) => id));

  const partitioned = computed<PartitionedCluster>(() => ({
    nodes: nodes.value,
    voters: getClusterVoters(cluster.nodes),
    down: down.value,
    leader: cluster.leader?.id,
    quorums: readQuorums(run.info?.options ?? {}),
  }));

  // The state of the injection dialog: whether it is open, the fault type and its targets.
  const dialogOpen = ref(false);
  const dialogType = ref<FaultType | null>(null);
  const dialogTargets = shallowRef<readonly string[]>([]);
  const partitionOpen = ref(false);

  /**
   * Opens the injection dialog for a fault type, or for choosing one if `type` is null. The current selection
   * becomes the target if it suits the fault.
   */
  function ask(type: FaultType | null): void {
    dialogType.value = type;
    dialogTargets.value = suggestedTargets(type);
    dialogOpen.value = true;
  }

  function suggestedTargets(type: FaultType | null): readonly string[] {
    const entry = type === null ? undefined : findFaultCatalogueEntry(type);
    const node = selection.nodeId;
    if (entry?.scope === 'node') return node ? [node] : [];
    if (selection.links.length > 0) return selection.links;
    return node && entry ? listAllLinks(nodes.value).filter((link) => link.split('>').includes(node)) : [];
  }

  /** Returns the reason why a fault conflicts with the active faults, or undefined if it does not. */
  function conflict(fault: Fault): string | undefined {
    return findFaultConflict(fault, acting.value);
  }

  /** Injects a fault. Rejects with the backend's error message on failure. */
  async function inject(fault: Fault, forMs?: number): Promise<FaultId | undefined> {
    const length = forMs === undefined ? {} : { forMs };
    const result = await control.execute({ kind: 'inject', fault, ...length }, 'asker');
    return result.fault;
  }

  async function end(fault: FaultId): Promise<void> {
    await control.execute({ kind: 'end-fault', fault });
  }

  /** True in step-by-step mode, in which all clocks are stopped and messages are delivered one at a time. */
  const frozen = computed(() => isClusterFrozen(cluster.nodes, active.value));
  /** True if a step with no held message runs the clocks, because the system cannot be told to time out. */
  const stepRunsClocks = computed(
    () => frozen.value && run.system !== undefined && control.lacks('campaign') !== null,
  );
  async function setFrozen(on: boolean): Promise<void> {
    await control.execute({ kind: 'stepping', on });
  }

  const cut = computed<Set<LinkName>>(() => getLinksCutByPartitions(active.value));
  /** The groups into which partitions currently divide the nodes. A single group if there is no partition. */
  const groups = computed<NodeGroups>(() => findConnectedGroups(nodes.value, cut.value));

  /**
   * Replaces the current partition. The new one starts before the old ones end, so that no message slips
   * through in between.
   */
  async function divide(next: PartitionPlan): Promise<void> {
    const before = active.value.filter(({ type }) => type === 'partition').map(({ id }) => id);
    if (next.links.length > 0)
      await inject({ type: 'partition', links: next.links, shape: next.shape.slice(0, 80) });
    for (const id of before) await control.execute({ kind: 'end-fault', fault: id });
    control.announceChange(
      next.links.length > 0 ? `The network is partitioned: ${next.shape}.` : 'All nodes are reconnected.',
    );
  }

  /** Cuts off one node. Active partitions continue, so a node that was isolated earlier stays isolated. */
  async function isolate(node: NodeId): Promise<void> {
    await inject({ type: 'partition', ...createIsolation(node, nodes.value) });
    control.announceChange(`${node} is isolated.`);
  }

  /** An isolated node is never the largest group, even if every other node is alone too. */
  const largestGroup = computed(
    () =>
      groups.value
        .filter((group) => !group.every((node) => findIsolation(node, active.value)))
        .toSorted((a, b) => b.length - a.length)[0] ?? [],
  );

  /** True if a partition keeps the node from the largest group. */
  function isSeparated(node: NodeId): boolean {
    return nodes.value.includes(node) && !largestGroup.value.includes(node);
  }

  /** Ends a node's own isolation. Any other node moves into the largest group, which may end the partition. */
  async function reconnect(node: NodeId): Promise<void> {
    const isolation = findIsolation(node, active.value);
    const [member] = largestGroup.value;
    if (isolation) {
      await end(isolation.id);
      control.announceChange(`The isolation of ${node} has ended.`);
    } else if (member !== undefined)
      await divide(toPlan(moveNodeToGroup(groups.value, node, { kind: 'group', with: member })));
  }

  function toPlan(next: NodeGroups): PartitionPlan {
    return isSingleGroup(next) ? { links: [], shape: '' } : createPartitionFromGroups(next, nodes.value);
  }

  const dragged = ref<DraggedNode | null>(null);
  /**
   * The groups into which the network would be partitioned if the dragged node were dropped now, or null if
   * nothing would change.
   */
  const groupsAfter = computed<NodeGroups | null>(() => {
    const drag = dragged.value;
    if (!drag?.over) return null;
    const after = moveNodeToGroup(groups.value, drag.node, drag.over);
    return formatPartitionGroups(after) === formatPartitionGroups(groups.value) ? null : after;
  });
  const cutAfter = computed<PartitionPlan | null>(() => groupsAfter.value && toPlan(groupsAfter.value));

  /** Drops the dragged node, and applies the new partition if it differs from the current one. */
  async function drop(): Promise<void> {
    const next = cutAfter.value;
    const { node, over } = dragged.value ?? {};
    dragged.value = null;
    if (node !== undefined && over === null)
      announcer.announce(`No partition was created. Drop ${node} on empty space or on another node.`);
    if (next) await divide(next).catch((cause: unknown) => control.show(cause));
  }

  return {
    active,
    acting,
    nodes,
    down,
    partitioned,
    dialogOpen,
    dialogType,
    dialogTargets,
    partitionOpen,
    ask,
    conflict,
    inject,
    end,
    frozen,
    stepRunsClocks,
    setFrozen,
    cut,
    groups,
    divide,
    isolate,
    isSeparated,
    reconnect,
    dragged,
    groupsAfter,
    cutAfter,
    drop,
  };
});
