/** Generates the JSON Schemas for exercises and packs, which editors use for completion and validation. */
import { jsonSchemaOf } from '../scenarios/language/json-schema.ts';
import { packForm } from './course.ts';
import { exerciseForm } from './exercise.ts';

/** Returns the JSON Schema for exercise files. Rules that span steps are checked only by the parser. */
export function exerciseJsonSchema(): object {
  return {
    ...jsonSchemaOf(exerciseForm),
    title: 'An exercise of Quorum Lab',
    description:
      'A prepared cluster, what is to be brought about in it, and the proof that it can be done; resources/docs/writing-exercises.md explains every word.',
  };
}

export function packJsonSchema(): object {
  return {
    ...jsonSchemaOf(packForm),
    title: 'A pack of exercises for Quorum Lab',
    description:
      'The exercises of a workshop in their order; resources/docs/teaching.md explains every word.',
  };
}
