/**
 * `quorum-lab exercise list`. The parser is imported on demand, because loading it takes longer than listing the
 * built-in exercises.
 */
import { explainUnavailableExercise } from '../exercises/availability.ts';
import { summarizeBuiltInExercises } from '../exercises/catalogue/built-in-exercises.precomputed.ts';
import type { ListedExercise } from '../exercises/catalogue/summarize-exercise.ts';
import type { Exercise } from '../exercises/exercise-fields.ts';
import { listUserDocuments } from '../runtime/user-documents.ts';
import { print, printJson, printWarning } from './output.ts';
import { formatTextTable } from './table.ts';

export async function listExercises({ pack, json }: { pack?: string; json?: true }): Promise<void> {
  const listed =
    pack === undefined
      ? [...summarizeBuiltInExercises(), ...(await listOwn())]
      : await summarize((await import('../exercises/course.ts')).readCourse(pack).exercises);
  const exercises = await Promise.all(
    listed.map(async (exercise) => {
      const { setup: _setup, problem: _problem, ...fields } = exercise;
      const reason = await explainUnavailableExercise(exercise);
      return { ...fields, available: reason === null, reason };
    }),
  );
  if (json) return printJson<'exercise list'>({ exercises });
  print(
    formatTextTable([
      ['exercise', 'minutes', 'title'],
      ...exercises.map(({ id, minutes, title, available }) => [
        id,
        minutes,
        available ? title : `${title} (unavailable)`,
      ]),
    ]),
  );
  for (const { id, reason } of exercises) if (reason !== null) print(`\n${id}: ${reason}`);
}

/** Returns the user's valid exercises, and warns about the others. */
async function listOwn(): Promise<ListedExercise[]> {
  if (listUserDocuments('exercise').length === 0) return [];
  const files = (await import('../exercises/user-exercises.ts')).listUserExercises();
  for (const { problem } of files) if (problem !== null) printWarning(problem);
  return summarize(files.flatMap(({ name, exercise }) => (exercise ? [{ ...exercise, id: name }] : [])));
}

async function summarize(exercises: readonly Exercise[]): Promise<ListedExercise[]> {
  const { summarizeExercise } = await import('../exercises/catalogue/summarize-exercise.ts');
  return exercises.map(summarizeExercise);
}
