/** Loads the user's own exercises, and gives each revision an id, so that results never mix. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import {
  chooseUserDocument,
  importUserDocument,
  listUserDocuments,
  type UserDocument,
} from '../runtime/user-documents.ts';
import { FileError, readText } from '../scenarios/text-file.ts';
import { readYaml } from '../scenarios/yaml-file.ts';
import { omitDerivedFields, type Exercise, type ExerciseFields } from './exercise-fields.ts';
import { exerciseSchema } from './exercise.ts';

const NAME_CHARS_MAX = 55;
const REVISION_CHARS = 8;

/** One of the user's files, with either its exercise or the reason why it is invalid. */
interface UserExercise extends UserDocument {
  readonly exercise: Exercise | undefined;
  readonly problem: string | null;
}

export function listUserExercises(): UserExercise[] {
  return listUserDocuments('exercise').map((document) => {
    try {
      return { ...document, exercise: readUserExercise(document), problem: null };
    } catch (error) {
      return { ...document, exercise: undefined, problem: (error as Error).message };
    }
  });
}

/** Finds a file by its name, its file name, or the id of any of its revisions. */
export function findUserExercise(wanted: string): UserDocument | undefined {
  const documents = listUserDocuments('exercise');
  const stem = new RegExp(`^(.+)-[0-9a-f]{${REVISION_CHARS}}$`).exec(wanted)?.[1];
  return (
    documents.find(({ name, file }) => name === wanted || path.basename(file) === wanted) ??
    documents.find(({ name }) => shortenName(name) === stem)
  );
}

/** Throws a `FileError` with the line and column if the file is invalid. */
export function readUserExercise({ name, file }: UserDocument): Exercise {
  return withRevisionId(name, readYaml(path.basename(file), readText(file), exerciseSchema).value);
}

/** Stores an exercise that came with a pack. Throws if its name is taken, because the pack would get the wrong one. */
export function importUserExercise(fileName: string, text: string): void {
  const { name, file } = chooseUserDocument('exercise', fileName, () => true);
  if (!existsSync(file)) importUserDocument('exercise', fileName, text);
  else if (readText(file) !== text)
    throw new FileError(
      `${fileName} differs from your exercise "${name}". Delete or rename one of them, and try again.`,
    );
}

/** Gives the exercise an id such as `lost-leader-3fa9c210`, which is the same on every computer. */
export function withRevisionId(name: string, fields: ExerciseFields): Exercise {
  return { ...fields, id: `${shortenName(name)}-${hashRevision(fields)}` };
}

/** Hashes the task and the questions. The title, the hints and the explanation do not affect a grade. */
export function hashRevision(fields: ExerciseFields): string {
  const { setup, bugs, tools, oneAtATime, offers, questions, never, quiz } = fields;
  const objectives = fields.objectives.map(({ hints: _, ...objective }) => objective);
  const graded = { setup, bugs, tools, oneAtATime, offers, questions, objectives, never, quiz };
  return hash(JSON.stringify(graded, toCanonical));
}

/** Leaves out what a later release may change: parsed conditions, derived fields, empty lists and the order of fields. */
function toCanonical(key: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value;
  if (typeof value !== 'object' || value === null) return omitDerivedFields(key, value);
  if ('sentence' in value && typeof value.sentence === 'string') return value.sentence;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function shortenName(name: string): string {
  return name.length <= NAME_CHARS_MAX ? name : name.slice(0, NAME_CHARS_MAX - REVISION_CHARS) + hash(name);
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, REVISION_CHARS);
}
