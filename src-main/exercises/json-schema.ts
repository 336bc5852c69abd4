/** Generates the JSON Schemas for exercises and packs, which editors use for completion and validation. */
import { jsonSchemaOf } from '../scenarios/language/json-schema.ts';
import { packForm } from './course.ts';
import { exerciseForm } from './exercise.ts';

/** Returns the JSON Schema for exercise files. Rules that span steps are checked only by the parser. */
export function exerciseJsonSchema(): object {
  return {
    ...jsonSchemaOf(exerciseForm),
    title: 'Quorum Lab exercise',
    description:
      'A prepared cluster, the objectives to achieve in it, and a solution. See resources/docs/writing-exercises.md for every field.',
  };
}

export function packJsonSchema(): object {
  return {
    ...jsonSchemaOf(packForm),
    title: 'Quorum Lab exercise pack',
    description: 'The ordered exercises of a workshop. See resources/docs/teaching.md for every field.',
  };
}
