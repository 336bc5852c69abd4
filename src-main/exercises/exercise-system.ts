import type { Exercise } from './exercise-fields.ts';

/** Returns the id of the system that the exercise names, if any. */
export function getExerciseSystem({ setup }: Pick<Exercise, 'setup'>): string | undefined {
  return ((setup?.cluster ?? {}) as { system?: string }).system;
}
