/** Lists the exercises in `resources/exercises`. */
import path from 'node:path';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';
import { exerciseFields, type Exercise } from '../exercise-fields.ts';
import { summarizeExercise, type ListedExercise } from './summarize-exercise.ts';

let exercises: readonly Exercise[] | undefined;

/**
 * Returns the built-in exercises in course order. Their files are read once. A test checks that the fields of each
 * agree with each other, which would double the time here.
 */
export function listBuiltInExercises(): readonly Exercise[] {
  return (exercises ??= listResourceNames('exercises')
    .map((id) => ({
      ...readYamlFile(path.join(getResourceFolder(), 'exercises', `${id}.yaml`), exerciseFields).value,
      id,
    }))
    .sort((a, b) => a.order - b.order || a.id.localeCompare(b.id)));
}

export function summarizeBuiltInExercises(): readonly ListedExercise[] {
  return listBuiltInExercises().map(summarizeExercise);
}
