import type { Exercise } from '../exercise-fields.ts';
import { buildSetupScenario } from '../exercise-scenario.ts';

/** What a list shows of an exercise, and what decides whether it is available. */
export type ListedExercise = Pick<
  Exercise,
  'id' | 'order' | 'title' | 'minutes' | 'group' | 'goal' | 'engines' | 'setup' | 'problem'
> & { readonly nodes: number };

export function summarizeExercise(exercise: Exercise): ListedExercise {
  const { id, order, title, minutes, group, goal, engines, setup, problem } = exercise;
  const { nodes } = buildSetupScenario(exercise).cluster;
  return {
    id,
    order,
    title,
    minutes,
    group,
    goal,
    nodes,
    engines,
    ...(setup && { setup }),
    ...(problem !== undefined && { problem }),
  };
}
