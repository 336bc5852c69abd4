/** Courses: exercises in an order. The lab has one; a teacher hands out others, each as one file. */
import { z } from 'zod';
import { withLimits } from '../trace/model/limit-words.ts';
import { durationSchema } from '../scenarios/language/durations.ts';
import { readText } from '../scenarios/text-file.ts';
import { readYaml } from '../scenarios/yaml-file.ts';
import { formatNamed } from '../trace/model/file-formats.ts';
import {
  exerciseForm,
  exerciseSchema,
  nameOf,
  parseExercise,
  shippedExercises,
  type Exercise,
} from './exercise.ts';

export interface Course {
  readonly title: string;
  /** Of the whole course, where that is said. */
  readonly minutes: number | null;
  /** Only so long after the beginning of an exercise the lab shows how it is done. */
  readonly showAfterMs: number;
  readonly exercises: readonly Exercise[];
}

const title = z.string().trim().min(1).max(80);

function packRead(exercise: z.ZodType) {
  return z.strictObject({
    format: z.literal('quorum-lab/pack', 'a pack begins with "format: quorum-lab/pack"'),
    version: z.literal(1, 'this version of Quorum Lab reads packs of version 1'),
    title,
    minutes: z.int(withLimits('whole minutes')).min(1).max(600).optional(),
    showAfter: durationSchema.optional(),
    exercises: z
      .array(z.union([z.string(), exercise], 'the name of an exercise, or an exercise written out whole'))
      .min(1, 'at least one exercise')
      .max(100),
  });
}

/** The form of the file, for editors. */
export const packForm: z.ZodType = packRead(exerciseForm);

const packSchema = packRead(exerciseSchema).transform((pack, context): Course => {
  const shipped = shippedExercises();
  const exercises: Exercise[] = [];
  for (const [at, given] of pack.exercises.entries()) {
    const say = (message: string): void => {
      context.addIssue({ code: 'custom', path: ['exercises', at], message });
    };
    const own = given as Omit<Exercise, 'id'>;
    const found =
      typeof given === 'string'
        ? shipped.find(({ id }) => id === given)
        : toldApart({ ...own, id: nameOf(own.title) }, shipped);
    if (found === undefined)
      say(`there is no exercise "${String(given)}"; there are ${shipped.map(({ id }) => id).join(', ')}`);
    else if (exercises.some(({ id }) => id === found.id)) say(`the exercise "${found.id}" is there twice`);
    else exercises.push(found);
  }
  const { minutes = null, showAfter: showAfterMs = 0 } = pack;
  return { title: pack.title, minutes, showAfterMs, exercises };
});

/** A copy that was changed is another exercise than the lab's of the same name, and so are its results. */
function toldApart(exercise: Exercise, shipped: readonly Exercise[]): Exercise {
  const same = shipped.find(({ id }) => id === exercise.id);
  if (same === undefined || JSON.stringify(same) === JSON.stringify(exercise)) return exercise;
  return { ...exercise, id: `${exercise.id}-own` };
}

/** Of a pack, or of a single exercise. Throws a `FileError` with file, line and column. */
export function parseCourse(file: string, text: string): Course {
  if (formatNamed(text) === 'quorum-lab/pack') return readYaml(file, text, packSchema).value;
  const exercise = toldApart(parseExercise(file, text), shippedExercises());
  return { title: exercise.title, minutes: null, showAfterMs: 0, exercises: [exercise] };
}

/** Throws a `FileError` with file, line and column. */
export function readCourse(file: string): Course {
  return parseCourse(file, readText(file));
}

/** The one that comes with the lab. */
export function shippedCourse(): Course {
  return { title: 'Consensus, step by step', minutes: null, showAfterMs: 0, exercises: shippedExercises() };
}
