/** Explains how a kill, a pause or a partition differs from the one that the step asks for. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatList } from '../../text/words.ts';
import type { AttemptState } from '../attempt.ts';
import { getActionName, listActionTargets, type ExerciseCheckpoint } from '../checkpoints.ts';
import type { Exercise } from '../exercise-fields.ts';
import { describeSides, describeTargets, isSolvedByIsolating } from '../instructions.ts';
import { findSeparateSides } from '../match-action.ts';
import type { PerformedAction } from '../recorded-actions.ts';

/** @param attempt The state before the action takes effect. */
export function describeWrongTarget(
  action: PerformedAction,
  wanted: ExerciseCheckpoint,
  exercise: Exercise,
  attempt: AttemptState,
): string {
  return `${describeAction(action, attempt)}, but this step asks you to ${describeWanted(wanted, exercise, attempt)}.`;
}

function describeAction({ act, nodes, links = [] }: PerformedAction, attempt: AttemptState): string {
  const list = (ids: readonly NodeId[]): string => formatList(ids.map((id) => describeNode(id, attempt)));
  if (act !== 'partition') return `You ${act === 'kill' ? 'killed' : 'paused'} ${list(nodes)}`;
  const sides = findSeparateSides(links, attempt);
  if (sides === undefined)
    return nodes.length === 2
      ? `You cut the link between ${list(nodes)}`
      : 'Your partition leaves some links between its sides';
  return sides.length === 1
    ? `You cut off ${list(sides.flat())}`
    : `You made ${sides.length} groups without a majority`;
}

function describeNode(id: NodeId, { state, leader }: AttemptState): string {
  const role = state.nodes.find((node) => node.id === id)?.role;
  return `${id} (${id === leader ? 'the leader' : role === 'leader' ? 'an old leader' : `a ${role}`})`;
}

function describeWanted(wanted: ExerciseCheckpoint, exercise: Exercise, { named }: AttemptState): string {
  const { did } = wanted;
  const targets = listActionTargets(wanted);
  const nodes = describeTargets(targets, named);
  if (getActionName(wanted) !== 'partition') return `${getActionName(wanted)} ${nodes}`;
  const isolate = `isolate only ${nodes.replace(/^a /, 'one ')}`;
  if (typeof did === 'object' && Array.isArray(did.partition))
    return targets.length === 1 ? isolate : `cut off ${describeSides(did.partition, named)}`;
  return isSolvedByIsolating(exercise) ? isolate : `cut a link of ${nodes}`;
}
