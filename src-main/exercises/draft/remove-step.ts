/** Removes a step from a draft, and finds the later steps that a removal has made impossible. */
import type { Draft, DraftNode, DraftObjective } from './draft.ts';
import { findKeptFaults } from './find-kept-faults.ts';

/**
 * Returns the draft without the objective at index `at`. If that objective chose a node, the next objective that uses
 * the node chooses it by the same role, so that every alias stays defined.
 */
export function removeStep(draft: Draft, at: number): Draft {
  const removed = draft.objectives[at];
  const undefinedNodes = new Map<string, DraftNode>();
  for (const node of removed?.sides.flat() ?? [])
    if ('role' in node) undefinedNodes.set(node.name, node);
    else if (removed?.kind === 'add')
      undefinedNodes.set(node.name, { name: node.name, role: 'healthy-node' });
  const objectives = draft.objectives.slice(0, at);
  for (const objective of draft.objectives.slice(at + 1)) {
    const { sides, isReplacement } = objective;
    objectives.push({
      ...objective,
      sides: sides.map((side) => side.map((node) => undefinedNodes.get(node.name) ?? node)),
      isReplacement: isReplacement === true && findKeptFaults(objectives)?.cutOff !== undefined,
    });
    for (const { name } of sides.flat()) undefinedNodes.delete(name);
  }
  return { ...draft, objectives };
}

/** Returns a problem for each step that a student cannot do, because it needs a fault that is not active. */
export function listImpossibleSteps({ objectives }: Draft): string[] {
  return objectives.flatMap((objective, at) => {
    const action = describeImpossibleAction(objective, objectives.slice(0, at));
    return action === undefined ? [] : `Step ${at + 1} ${action}. Remove step ${at + 1}.`;
  });
}

function describeImpossibleAction(
  { kind, sides }: DraftObjective,
  earlier: Draft['objectives'],
): string | undefined {
  const faults = findKeptFaults(earlier);
  const node = sides[0]?.[0]?.name ?? '';
  if (kind === 'restart' && !faults?.down?.includes(node)) return 'restarts a node that is not down';
  if (kind === 'resume' && !faults?.paused?.includes(node)) return 'resumes a node that is not paused';
  if (kind === 'reconnect' && !faults?.cutOff) return 'heals a partition, but no node is cut off';
  return kind === 'heal' && !faults ? 'heals all faults, but none is active' : undefined;
}
