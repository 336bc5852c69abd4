/** Decides which of the window's commands an exercise allows. The lab enforces the same list of tools. */
import type { ExerciseAttempt } from '../../../src-main/api/index.ts';
import type { CommandDefinition, CommandRestriction } from '../../commands/registry.ts';

/** The exercise tool that each command needs. The command of a fault needs the tool of the same name. */
const TOOLS: Readonly<Record<string, string>> = {
  'cluster.kill': 'kill',
  'cluster.restart': 'restart',
  'cluster.pause': 'pause',
  'cluster.campaign': 'campaign',
  'cluster.transfer': 'transfer',
  'cluster.heal': 'heal',
  'cluster.add': 'add',
  'cluster.promote': 'promote',
  'cluster.remove': 'remove',
  'cluster.replace': 'replace',
  'cluster.force-new-cluster': 'force-new-cluster',
  'fault.divide': 'partition',
  'fault.isolate': 'partition',
  'fault.reconnect': 'heal',
  'held.deliver-all': 'release',
  'held.drop-all': 'release',
};
/** Commands that only pause or step the cluster, which every exercise allows. */
const ALWAYS_ALLOWED: readonly string[] = ['held.freeze', 'held.step', 'cluster.stop-at-finding'];

function toolOf(id: string): string {
  return TOOLS[id] ?? (id.startsWith('workload.') ? 'workload' : id.replace(/^fault\./, ''));
}

/**
 * Returns why a live attempt does not allow a command, or null if it does.
 *
 * @param mustPredict True while a prediction is waiting for an answer.
 */
export function getExerciseRestriction(
  { id, group, needsLab }: Pick<CommandDefinition, 'id' | 'group' | 'needsLab'>,
  { tools, oneAtATime }: Pick<ExerciseAttempt, 'tools' | 'oneAtATime'>,
  mustPredict: boolean,
): CommandRestriction | null {
  if ((group !== 'Cluster' && group !== 'Faults') || needsLab === false) return null;
  const tool = toolOf(id);
  if (!ALWAYS_ALLOWED.includes(id) && !tools.includes(tool))
    return { reason: 'this action is not part of the exercise.', isHidden: true };
  if (oneAtATime && tool === 'release')
    return { reason: 'in this exercise, deliver one message at a time.', isHidden: true };
  return mustPredict ? { reason: 'answer the question first.', isHidden: false } : null;
}
