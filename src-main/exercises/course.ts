/**
 * Loads courses, which are ordered lists of exercises. One course is built in; teachers can distribute others
 * as single files.
 */
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { createRangeErrorOptions } from '../text/limit-errors.ts';
import { durationSchema } from '../scenarios/language/durations.ts';
import { chooseUserDocument, listUserDocuments } from '../runtime/user-documents.ts';
import { FileError, readText } from '../scenarios/text-file.ts';
import { getYamlFieldLocation, readYaml } from '../scenarios/yaml-file.ts';
import { readIntendedFormat } from '../text/file-formats.ts';
import { suggestOrList } from '../text/nearest-name.ts';
import { exerciseSchema, findCulpritFlaw, packedExerciseSchema, toExerciseId } from './exercise.ts';
import { listBuiltInExercises } from './catalogue/built-in-exercises.precomputed.ts';
import { exerciseFileSchema, type Exercise, type ExerciseFields } from './exercise-fields.ts';
import { identifyExercise } from './identity/identify-exercise.ts';
import { findUserExercise, readUserExercise } from './user-exercises.ts';
import { describeUnknownWord, reportFlaw, type Flaw } from '../scenarios/problems/flaw.ts';

export interface Course {
  readonly title: string;
  /** The duration of the whole course, if specified. */
  readonly minutes: number | null;
  /** How long after the start of an exercise the "Show the solution" button becomes available. */
  readonly showAfterMs: number;
  readonly exercises: readonly Exercise[];
}

const title = z.string().trim().min(1).max(80);

function buildPackSchema<Fields>(exercise: z.ZodType<Fields>) {
  return z.strictObject({
    format: z.literal('quorum-lab/pack', 'a pack must start with "format: quorum-lab/pack"'),
    version: z.literal(1, 'this version of Quorum Lab supports only version 1 packs'),
    title,
    minutes: z.int(createRangeErrorOptions('a whole number of minutes')).min(1).max(600).optional(),
    showAfter: durationSchema.optional(),
    exercises: z
      .array(
        z.union([z.string(), exercise], 'expected the name of an exercise or a complete inline exercise'),
      )
      .min(1, 'at least one exercise is required')
      .max(100),
    /** Copies of the author's own exercises, by the names that `exercises` uses for them. */
    files: z
      .record(
        z
          .string()
          .regex(/^[a-z0-9-]{1,64}$/, 'expected a name made of lowercase letters, digits and hyphens'),
        exercise,
      )
      .optional(),
  });
}

/**
 * The schema for an exercise pack (a course in a single file), without transforms. Used to generate the JSON
 * Schema.
 */
export const exercisePackFileSchema: z.ZodType = buildPackSchema(exerciseFileSchema);

const packSchema = buildPackSchema(packedExerciseSchema);

/** Resolves the exercises of a pack. `locate` returns the file and line of a field. */
function toCourse(
  pack: z.infer<typeof packSchema>,
  context: z.RefinementCtx,
  locate: (path: readonly PropertyKey[]) => string,
): Course {
  const shipped = listBuiltInExercises();
  const exercises: Exercise[] = [];
  const names = pack.exercises.map((given) =>
    typeof given === 'string' ? given : toExerciseId(given.title),
  );
  for (const [at, given] of pack.exercises.entries()) {
    const report = (flaw: Flaw): void => reportFlaw(context, { ...flaw, path: ['exercises', at] });
    try {
      const found =
        typeof given === 'string'
          ? resolveName(given, new Map(Object.entries(pack.files ?? {})), shipped)
          : identifyExercise(toExerciseId(given.title), given);
      if ('message' in found) report(found);
      else if (exercises.some(({ id }) => id === found.id)) {
        // Two files with the same content are one exercise, which keeps its first position.
        if (names.indexOf(names[at] ?? '') < at)
          report({ message: `the exercise "${names[at]}" is listed twice` });
      } else {
        const flaw = findCulpritFlaw(found);
        const path = typeof given === 'string' ? ['files', given] : ['exercises', at];
        exercises.push({
          ...found,
          ...(flaw && { problem: `${locate([...path, ...flaw.path])}: ${flaw.message}.` }),
        });
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      report({ message: `your exercise "${String(given)}" has an error`, details: error.message });
    }
  }
  const { minutes = null, showAfter: showAfterMs = 0 } = pack;
  return { title: pack.title, minutes, showAfterMs, exercises };
}

/** Looks for an exercise in the pack's `files`, then among the built-in ones, and then in the data folder. */
function resolveName(
  name: string,
  files: ReadonlyMap<string, ExerciseFields>,
  shipped: readonly Exercise[],
): Exercise | Flaw {
  const included = files.get(name);
  if (included !== undefined) return identifyExercise(name, included);
  const builtIn = shipped.find(({ id }) => id === name);
  if (builtIn !== undefined) return builtIn;
  const document =
    findUserExercise(name) ?? findUserExercise(chooseUserDocument('exercise', name, () => true).name);
  if (document !== undefined) return readUserExercise(document);
  const known = [
    ...files.keys(),
    ...shipped.map(({ id }) => id),
    ...listUserDocuments('exercise').map((one) => one.name),
  ];
  return describeUnknownWord('exercise', name, known);
}

interface PackOutline {
  readonly title: string;
  readonly showAfterMinutes: number;
  /** The names of built-in exercises and of the user's own, in order. */
  readonly exercises: readonly string[];
}

/** Returns a pack file that includes the user's own exercises. Throws a `FileError` if it would not open. */
export function serializePack({ title, showAfterMinutes, exercises }: PackOutline): {
  file: string;
  text: string;
} {
  const files = listUserDocuments('exercise')
    .filter(({ name }) => exercises.includes(name))
    .map(({ name, file }): [string, unknown] => [
      name,
      parse(readYaml(name, readText(file), exerciseSchema).text),
    ]);
  const pack = {
    format: 'quorum-lab/pack',
    version: 1,
    title,
    ...(showAfterMinutes > 0 && { showAfter: `${showAfterMinutes}m` }),
    exercises,
    ...(files.length > 0 && { files: Object.fromEntries(files) }),
  };
  const file = `${toExerciseId(title)}.pack.yaml`;
  const text = stringify(pack, { aliasDuplicateObjects: false });
  parseCourse(file, text);
  return { file, text };
}

/**
 * Parses an exercise pack or a single exercise as a course. Throws a `FileError` with the file, line and
 * column.
 */
export function parseCourse(file: string, text: string): Course {
  if (readIntendedFormat(text) === 'quorum-lab/pack') {
    const schema = packSchema.transform((pack, context) =>
      toCourse(pack, context, (path) => getYamlFieldLocation(file, text, path)),
    );
    return readYaml(file, text, schema).value;
  }
  const exercise = identifyExercise(toExerciseId(file), readYaml(file, text, exerciseSchema).value);
  return { title: exercise.title, minutes: null, showAfterMs: 0, exercises: [exercise] };
}

/**
 * Reads an exercise pack or a single exercise from a file. Throws a `FileError` with the file, line and
 * column.
 */
export function readCourse(file: string): Course {
  return parseCourse(file, readText(file));
}

/** Returns the built-in course. */
export function loadBuiltInCourse(): Course {
  return {
    title: 'Consensus, step by step',
    minutes: null,
    showAfterMs: 0,
    exercises: listBuiltInExercises(),
  };
}

/** Returns a built-in exercise. Throws {@link FileError} if the name is unknown. */
export function loadBuiltInExercise(name: string): Exercise {
  const all = listBuiltInExercises();
  const found = all.find(({ id }) => id === name);
  if (found !== undefined) return found;
  const names = all.map(({ id }) => id);
  throw new FileError(`Unknown exercise "${name}". ${suggestOrList(name, names, 'exercises')}`);
}
