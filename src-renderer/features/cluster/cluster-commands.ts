import { isVoter, isNodeDown } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useClusterControlStore } from '../../stores/control.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { createSelectedNodeCommand } from './selected-node-command.ts';
import { WORKLOAD_PRESETS } from './workloads.ts';

const ALIVE = new Set(['starting', 'running', 'paused']);

/**
 * Returns the commands that control a running cluster. They act on the selected node or on the whole cluster.
 */
export function createClusterCommands(): CommandDefinition[] {
  const run = useRunStore();
  const state = useClusterState();
  const selection = useSelectionStore();
  const control = useClusterControlStore();
  const checks = useChecksStore();

  const selectCommands = Array.from({ length: 10 }, (_, at): CommandDefinition => {
    const id = `n${at}`;
    return {
      id: `node.select-${at}`,
      title: `Select ${id}`,
      group: 'Cluster',
      // In the Timeline and in Compare, 0 shows the whole run.
      keys: at === 0 ? ['0', '`'] : [String(at)],
      needsLab: false,
      when: () => run.nodes.includes(id),
      run: () => selection.select('node', id),
    };
  });

  /** Wraps a command so that it is hidden in basic Paxos, which has no leader. */
  const requireLeaderBased = (command: CommandDefinition): CommandDefinition => ({
    ...command,
    when: () => run.words.isLed && (command.when?.() ?? true),
  });

  return [
    createSelectedNodeCommand(
      'cluster.kill',
      'kill',
      'Kill the selected node',
      'K',
      (node) => (ALIVE.has(node.status) ? null : `${node.id} is not running.`),
      (node) => control.execute({ kind: 'kill', node: node.id }),
    ),
    createSelectedNodeCommand(
      'cluster.pause',
      'pause',
      'Pause or resume the selected node',
      'P',
      (node) => {
        if (node.status === 'paused') return null;
        return node.status === 'running' ? null : `${node.id} is not running.`;
      },
      (node) => control.execute({ kind: node.status === 'paused' ? 'resume' : 'pause', node: node.id }),
    ),
    createSelectedNodeCommand(
      'cluster.restart',
      'restart',
      'Restart the selected node',
      'R',
      (node) => (node.status === 'absent' ? `${node.id} has not been started yet.` : null),
      (node) => control.execute({ kind: 'restart', node: node.id }),
    ),
    requireLeaderBased(
      createSelectedNodeCommand(
        'cluster.campaign',
        'campaign',
        'Start an election on the selected node',
        'T',
        (node) => {
          if (node.status !== 'running') return `${node.id} is not running.`;
          if (node.role === 'leader') return `${node.id} is already the leader.`;
          return node.role === 'learner'
            ? `${node.id} is not a voter, so it cannot start an election.`
            : null;
        },
        (node) => control.execute({ kind: 'campaign', node: node.id }),
      ),
    ),
    requireLeaderBased(
      createSelectedNodeCommand(
        'cluster.transfer',
        'transfer',
        'Transfer leadership to the selected node',
        'M',
        (node) => {
          if (node.status !== 'running') return `${node.id} is not running.`;
          if (node.role === 'leader') return `${node.id} is already the leader.`;
          if (!state.leader) return 'the cluster has no leader.';
          const inForce = state.leader.configuration?.configuration;
          return inForce && !isVoter(inForce, node.id) ? `${node.id} is not a voter.` : null;
        },
        (node) => control.execute({ kind: 'transfer', node: node.id }),
      ),
    ),
    createSelectedNodeCommand(
      'cluster.snapshot',
      'snapshot',
      'Save a snapshot on the selected node and compact its log',
      'S',
      (node) => {
        if (node.status !== 'running') return `${node.id} is not running.`;
        if (node.applied === 0) return `${node.id} has not applied anything yet.`;
        return node.snapshot && node.applied <= node.snapshot.index
          ? `${node.id} has not applied anything since its snapshot at ${run.words.entry} ${node.snapshot.index}.`
          : null;
      },
      (node) => control.execute({ kind: 'snapshot', node: node.id }),
    ),
    {
      id: 'cluster.heal',
      title: 'Heal all: end all faults, and resume or restart nodes',
      group: 'Cluster',
      keys: ['H'],
      when: () => {
        if (control.ready !== true) return control.ready;
        const broken = state.nodes.some((node) => node.status === 'paused' || isNodeDown(node));
        return broken || (state.state?.faults.length ?? 0) > 0
          ? true
          : 'all nodes are up and no fault is active.';
      },
      run: () => control.execute({ kind: 'heal' }),
    },
    {
      id: 'cluster.stop-at-finding',
      title: 'Toggle freezing the cluster at the next violation',
      group: 'Cluster',
      keys: [],
      when: () => {
        if (control.ready !== true) return control.ready;
        return checks.live === null
          ? 'live checks are off for this run.'
          : (control.lacks('stop-at-finding') ?? true);
      },
      run: () => control.execute({ kind: 'stop-at-finding', on: checks.live?.stopsAtFinding !== true }),
    },
    ...WORKLOAD_PRESETS.map(({ id, title, workload }): CommandDefinition => ({
      id: `workload.${id}`,
      title,
      group: 'Cluster',
      keys: [],
      when: () => control.ready,
      run: () => control.execute({ kind: 'workload', ...workload }),
    })),
    ...selectCommands,
    {
      id: 'node.deselect',
      title: 'Clear selection',
      group: 'Cluster',
      keys: ['Escape'],
      needsLab: false,
      when: () => selection.item !== null,
      run: () => selection.clear(),
    },
  ];
}
