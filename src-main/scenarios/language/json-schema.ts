/** Generates the JSON Schema for scenarios, which editors use for completion and validation. */
import { z } from 'zod';
import { DURATION_PATTERN, durationInput } from './durations.ts';
import { profileNames } from '../profile.ts';
import { scenarioSchema } from '../scenario.ts';
import { SIZE_PATTERN, sizeInput } from '../size.ts';
import { stepDelayInput, fractionInput } from './amounts.ts';
import { CONDITION_EXAMPLES, conditionInput } from './condition.ts';
import { linkSelectorInput } from './links.ts';

/** Patterns and examples for string formats that cannot be derived from the zod types. */
const TEXTS: readonly (readonly [schema: z.core.$ZodType, says: object])[] = [
  [durationInput, { type: 'string', pattern: DURATION_PATTERN, examples: ['250ms', '2s'] }],
  [sizeInput, { type: 'string', pattern: SIZE_PATTERN, examples: ['750 MB', '2 GB'] }],
  [
    stepDelayInput,
    {
      type: 'string',
      description: 'How long to wait: a duration, a range to pick from at random, or a number of heartbeats.',
      examples: ['2s', '1s to 2s', '2 to 3 heartbeats'],
    },
  ],
  [
    fractionInput,
    {
      anyOf: [{ type: 'string', pattern: String.raw`^\d+(\.\d+)?\s*%$` }, { type: 'number' }],
      examples: ['10%', 0.1],
    },
  ],
  [conditionInput, { type: 'string', description: 'A condition phrase.', examples: CONDITION_EXAMPLES }],
  [
    linkSelectorInput,
    {
      type: 'string',
      description: 'Directed links between nodes.',
      examples: ['all', 'from leader', 'to n2', 'of n3', 'between n1 and n2', 'n1>n2'],
    },
  ],
];

/** Converts a zod schema to JSON Schema. Used for every file format that builds on the scenario language. */
export function toJsonSchema(schema: z.ZodType): object {
  return z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema, path }) => {
      const details = TEXTS.find(([text]) => text === zodSchema)?.[1];
      if (details !== undefined) {
        delete jsonSchema.type;
        delete jsonSchema.anyOf;
        Object.assign(jsonSchema, details);
      }
      if (path.at(-1) === 'profile') jsonSchema['enum'] = profileNames();
    },
  });
}

/**
 * Returns the JSON Schema for scenario files. Rules that span fields, such as which nodes exist at a step,
 * are checked only by the parser.
 */
export function scenarioJsonSchema(): object {
  return {
    ...toJsonSchema(scenarioSchema),
    title: 'Quorum Lab scenario',
    description:
      'The steps of a run and its expected outcome. See resources/docs/scenarios.md for every field.',
  };
}
