import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { listBuiltInExercises } from '../../../../src-main/exercises/catalogue/built-in-exercises.precomputed.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { getResourceFolder } from '../../../../src-main/runtime/resources.ts';

it.each(listBuiltInExercises())(
  'the built-in exercise $id passes the checks of a user’s file',
  (exercise) => {
    const file = path.join(getResourceFolder(), 'exercises', `${exercise.id}.yaml`);
    expect(parseExercise(file, readFileSync(file, 'utf8'))).toEqual(exercise);
  },
);
