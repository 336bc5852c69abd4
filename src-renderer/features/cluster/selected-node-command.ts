import type { Ability, NodeState } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/**
 * Defines a command that acts on the selected node. The `refuse` callback returns the reason why the command
 * is disabled for that node, or null if it can run. The command is also disabled if the cluster lacks `ability`.
 */
export function createSelectedNodeCommand(
  id: string,
  ability: Ability,
  title: string,
  key: string | undefined,
  refuse: (node: NodeState) => string | null,
  execute: (node: NodeState) => unknown,
): CommandDefinition {
  const cluster = useClusterState();
  const control = useClusterControlStore();
  const selection = useSelectionStore();
  const selected = (): NodeState | null => (selection.nodeId ? cluster.node(selection.nodeId) : null);
  return {
    id,
    title,
    group: 'Cluster',
    keys: key === undefined ? [] : [key],
    actsOnNode: true,
    when: () => {
      if (control.ready !== true) return control.ready;
      const node = selected();
      if (!node) return 'select a node first (keys 1 to 9).';
      return control.lacks(ability) ?? refuse(node) ?? true;
    },
    run: () => {
      const node = selected();
      return node && execute(node);
    },
  };
}
