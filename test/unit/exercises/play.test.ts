import { expect, it } from 'vitest';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { listAttemptScripts, runSimulatedAttempt } from '../../../src-main/exercises/scripted-attempt.ts';
import { createRecordingAttemptRunner } from '../../../src-main/exercises/recorded-attempt.ts';
import { FileError } from '../../../src-main/scenarios/text-file.ts';
import { EXERCISE_TEXT } from './exercise-fixtures.ts';

it('gives the same grade with and without a trace to a solution that acts at the instant of an election', async () => {
  const exercise = parseExercise('a-test.yaml', EXERCISE_TEXT);
  const [solution] = listAttemptScripts(exercise, 'simulation');
  const recorded = await createRecordingAttemptRunner('simulation')(exercise, solution, 1);
  expect(recorded).toMatchObject({ solved: true, failure: null });
  expect(recorded).toMatchObject(await runSimulatedAttempt(exercise, solution, 1));
});

it('refuses to simulate an exercise that needs real processes', async () => {
  const exercise = loadBuiltInExercise('machine-that-forgot');
  const playing = createRecordingAttemptRunner('simulation')(
    exercise,
    listAttemptScripts(exercise, 'simulation')[0],
    1,
  );
  await expect(playing).rejects.toThrow(FileError);
  await expect(playing).rejects.toThrow('engines: [process]');
});
