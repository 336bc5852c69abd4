/** Decides which commands the menu of a node offers. */
import { isNodeDown } from '../../../../src-main/api/index.ts';
import type { NodeState } from '../../../../src-main/api/index.ts';
import { getCommandAvailability, isCommandHidden } from '../../../commands/registry.ts';
import { NODE_OPERATIONS } from '../../faults/node-operations.ts';

interface NodeAction {
  readonly command: string;
  readonly label: string;
}

/** Returns the commands that suit the node's state, whether or not this run allows them. */
function listUsualActions(
  node: Pick<NodeState, 'id' | 'status' | 'role'>,
  isSeparated: boolean,
): NodeAction[] {
  if (node.status === 'absent') return [];
  const network = isSeparated
    ? { command: 'fault.reconnect', label: 'Reconnect' }
    : { command: 'fault.isolate', label: 'Isolate' };
  if (isNodeDown(node))
    return [
      { command: 'cluster.restart', label: 'Restart' },
      ...(node.status === 'failed' ? [{ command: 'cluster.replace', label: 'Replace the disk' }] : []),
      ...(isSeparated ? [network] : []),
    ];
  return [
    { command: 'cluster.write-to', label: `Write to ${node.id}…` },
    { command: 'cluster.read-from', label: `Read from ${node.id}…` },
    { command: 'cluster.kill', label: 'Kill' },
    { command: 'cluster.pause', label: node.status === 'paused' ? 'Resume' : 'Pause' },
    network,
    ...(node.role === 'learner' ? [{ command: 'cluster.promote', label: 'Promote' }] : []),
    { command: 'cluster.force-new-cluster', label: 'Force a new cluster' },
  ];
}

/**
 * Returns the commands for the selected node that can run now. An exercise allows few commands, so its menu also
 * lists those that are otherwise under "More faults". With given logs, only "Time out" starts an election.
 */
export function listNodeActions(
  node: Pick<NodeState, 'id' | 'status' | 'role'>,
  {
    isSeparated,
    isExercise,
    hasGivenLogs = false,
  }: { isSeparated: boolean; isExercise: boolean; hasGivenLogs?: boolean },
): NodeAction[] {
  const usual = listUsualActions(node, isSeparated);
  const others = NODE_OPERATIONS.filter(
    ({ command }) =>
      (isExercise || (hasGivenLogs && command === 'cluster.campaign')) &&
      !usual.some((action) => action.command === command) &&
      // Beside Kill, restarting a running node would only distract.
      (command !== 'cluster.restart' || isCommandHidden('cluster.kill')),
  );
  return [...usual, ...others].filter(({ command }) => getCommandAvailability(command) === true);
}
