/** Gives an exercise from a user's file or pack the id that follows from its content. */
import { createHash } from 'node:crypto';
import { isEarlierBuiltInExercise } from '../earlier-copies.ts';
import { omitDerivedFields, type Exercise, type ExerciseFields } from '../exercise-fields.ts';
import { toExerciseId } from '../exercise.ts';
import { listBuiltInExercises } from '../catalogue/built-in-exercises.precomputed.ts';
import { REVISION_CHARS } from '../model/exercise-id.ts';

const TITLE_CHARS_MAX = 55;

/**
 * Returns the exercise with an id such as `lost-leader-3fa9c210`, which is the same in every file and on every
 * computer. For an unchanged copy of a built-in exercise of any release, returns today's built-in exercise.
 *
 * @param name The id of the file's name or, for an exercise that is written inline in a pack, of its title.
 */
export function identifyExercise(name: string, fields: ExerciseFields): Exercise {
  const id = `${toExerciseId(fields.title).slice(0, TITLE_CHARS_MAX)}-${hashRevision(fields)}`;
  const builtIn = findOriginal(fields);
  return builtIn === undefined
    ? { ...fields, id, formerIds: [name, `${name}-own`] }
    : { ...builtIn, formerIds: [name, id] };
}

/** Returns the built-in exercise of which `fields` are an unchanged copy. */
function findOriginal(fields: ExerciseFields): Exercise | undefined {
  return listBuiltInExercises().find((builtIn) => {
    const copy = { ...fields, id: builtIn.id };
    return JSON.stringify(copy) === JSON.stringify(builtIn) || isEarlierBuiltInExercise(copy);
  });
}

/** Hashes the task and the questions. The title, the hints and the explanation do not affect a grade. */
export function hashRevision(fields: ExerciseFields): string {
  const { setup, bugs, tools, oneAtATime, offers, questions, never, quiz } = fields;
  const objectives = fields.objectives.map(({ hints: _, ...objective }) => objective);
  const graded = { setup, bugs, tools, oneAtATime, offers, questions, objectives, never, quiz };
  return createHash('sha256')
    .update(JSON.stringify(graded, toCanonical))
    .digest('hex')
    .slice(0, REVISION_CHARS);
}

/** Leaves out what a later release may change: parsed conditions, derived fields, empty lists and the order of fields. */
function toCanonical(key: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value;
  if (typeof value !== 'object' || value === null) return omitDerivedFields(key, value);
  if ('sentence' in value && typeof value.sentence === 'string') return value.sentence;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
