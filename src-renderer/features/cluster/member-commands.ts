import { getClusterConfiguration, hasRunningQuorum, isVoter } from '../../../src-main/api/index.ts';
import type { NodeId, NodeState } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { isNonMember } from '../../../src-main/explain/wording/membership.ts';
import { createSelectedNodeCommand } from './selected-node-command.ts';

const NAMES: readonly NodeId[] = Array.from({ length: 9 }, (_, at) => `n${at + 1}`);

/**
 * Returns the commands for membership changes (add, promote, remove, replace, and force a new cluster) and for copying a
 * node's disk.
 */
export function createMembershipCommands(): CommandDefinition[] {
  const cluster = useClusterState();
  const control = useClusterControlStore();
  const run = useRunStore();
  const selection = useSelectionStore();

  const configuration = () => getClusterConfiguration(cluster.nodes);
  /** Returns the first node name that is unused or whose node has been removed. */
  function freeName(): NodeId | undefined {
    return NAMES.find((name) => {
      const node = cluster.node(name);
      return node === null || node.status === 'absent' || isNonMember(node, configuration());
    });
  }
  const hasVote = (node: NodeState): boolean => {
    const inForce = configuration();
    return inForce === null || isVoter(inForce.configuration, node.id);
  };
  return [
    {
      id: 'cluster.add',
      title: 'Add a node as a learner',
      group: 'Cluster',
      keys: ['Alt+N'],
      when: () => {
        if (control.ready !== true) return control.ready;
        const lack = control.lacks('add-node');
        if (lack !== null) return lack;
        if (!cluster.leader) return 'the cluster has no leader.';
        return freeName() === undefined ? 'the cluster already has the maximum of nine nodes.' : true;
      },
      run: async () => {
        const node = freeName();
        if (node === undefined) return;
        await control.execute({ kind: 'add-node', node, as: 'learner' });
        selection.select('node', node);
      },
    },
    createSelectedNodeCommand(
      'cluster.promote',
      'promote',
      'Promote the selected learner',
      'Alt+V',
      (node) => (hasVote(node) ? `${node.id} is already a voter.` : null),
      ({ id: node }) => control.execute({ kind: 'promote', node }),
    ),
    createSelectedNodeCommand(
      'cluster.remove',
      'remove-node',
      'Remove the selected node from the cluster and stop it',
      'Alt+M',
      (node) => (isNonMember(node, configuration()) ? `${node.id} is not a member of the cluster.` : null),
      ({ id: node }) => control.execute({ kind: 'remove-node', node }),
    ),
    createSelectedNodeCommand(
      'cluster.copy-disk',
      'copy-disk',
      'Back up the selected node’s disk to restore it later',
      'Alt+S',
      (node) => (node.status === 'running' ? null : `${node.id} is not running.`),
      ({ id: node }) => control.execute({ kind: 'copy-disk', node }),
    ),
    createSelectedNodeCommand(
      'cluster.replace',
      'replace-node',
      'Replace the selected node’s disk and rejoin it as a learner',
      'Alt+J',
      (node) => (isNonMember(node, configuration()) ? `${node.id} is not a member of the cluster.` : null),
      ({ id: node }) => control.execute({ kind: 'replace-node', node }),
    ),
    createSelectedNodeCommand(
      'cluster.force-new-cluster',
      'force-new-cluster',
      'Force the selected node to form a new cluster',
      undefined,
      (node) => {
        if (node.status !== 'running') return `${node.id} is not running.`;
        const isUp = (id: NodeId): boolean => cluster.node(id)?.status === 'running';
        return hasRunningQuorum(cluster.nodes, run.info?.options ?? {}, isUp)
          ? 'a quorum of the voters is still running.'
          : null;
      },
      ({ id: node }) => control.execute({ kind: 'force-new-cluster', node }),
    ),
  ];
}
