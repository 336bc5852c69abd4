import { readSystem } from '../scenarios/system-setup.ts';
import type { Exercise } from './exercise-fields.ts';
import { getExerciseSystem } from './exercise-system.ts';

/** Returns the reason why the exercise cannot run on this machine, or null if it can. */
export async function explainUnavailableExercise(
  exercise: Pick<Exercise, 'setup' | 'problem'>,
): Promise<string | null> {
  if (exercise.problem !== undefined) return exercise.problem;
  const system = readSystem(getExerciseSystem(exercise));
  if (system.needsProgram === true) return 'An exercise cannot run your own program.';
  const found = await system.find?.();
  return found !== undefined && 'missing' in found
    ? `This exercise needs ${system.name}: ${found.missing}`
    : null;
}
