/** Generates the JSON Schema for scenarios, which editors use for completion and validation. */
import { z } from 'zod';
import { DURATION_PATTERN, durationInputSchema } from '../../../src-main/scenarios/language/durations.ts';
import { listProfileNames } from '../../../src-main/scenarios/profile.ts';
import { scenarioSchema } from '../../../src-main/scenarios/scenario.ts';
import { SIZE_PATTERN, sizeInputSchema } from '../../../src-main/scenarios/size.ts';
import {
  stepDelayInputSchema,
  pauseInputSchema,
  fractionInputSchema,
} from '../../../src-main/scenarios/language/amounts.ts';
import { CONDITION_EXAMPLES, conditionInputSchema } from '../../../src-main/scenarios/language/condition.ts';
import { linkSelectorInputSchema } from '../../../src-main/scenarios/language/links.ts';
import {
  EXERCISE_CONDITION_EXAMPLES,
  exerciseConditionInputSchema,
} from '../../../src-main/exercises/checkpoints.ts';
import { SYSTEMS } from '../../../src-main/systems/systems.ts';

/** Patterns and examples for string formats that cannot be derived from the zod types. */
const TEXTS: readonly (readonly [schema: z.core.$ZodType, says: object])[] = [
  [durationInputSchema, { type: 'string', pattern: DURATION_PATTERN, examples: ['250ms', '2s'] }],
  [sizeInputSchema, { type: 'string', pattern: SIZE_PATTERN, examples: ['750 MB', '2 GB'] }],
  [
    stepDelayInputSchema,
    {
      type: 'string',
      description: 'How long to wait: a duration, a range to pick from at random, or a number of heartbeats.',
      examples: ['2s', '1s to 2s', '2 to 3 heartbeats'],
    },
  ],
  [
    pauseInputSchema,
    {
      type: 'string',
      description:
        'A client’s think time before each request: a duration, or a range to pick from at random.',
      examples: ['10ms', '2ms to 12ms'],
    },
  ],
  [
    fractionInputSchema,
    {
      anyOf: [{ type: 'string', pattern: String.raw`^\d+(\.\d+)?\s*%$` }, { type: 'number' }],
      examples: ['10%', 0.1],
    },
  ],
  [
    conditionInputSchema,
    { type: 'string', description: 'A condition phrase.', examples: CONDITION_EXAMPLES },
  ],
  [
    exerciseConditionInputSchema,
    { type: 'string', description: 'A condition phrase.', examples: EXERCISE_CONDITION_EXAMPLES },
  ],
  [
    linkSelectorInputSchema,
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
      // `logs` implies the number of nodes.
      if (jsonSchema.properties?.['logs'] && jsonSchema.required?.includes('nodes')) {
        delete jsonSchema.required;
        jsonSchema.anyOf = [{ required: ['nodes'] }, { required: ['logs'] }];
      }
      if (path.at(-1) === 'system') jsonSchema.examples = SYSTEMS.map(({ id }) => id);
      if (path.at(-1) === 'profile') jsonSchema['enum'] = listProfileNames();
    },
  });
}

/**
 * Returns the JSON Schema for scenario files. Rules that span fields, such as which nodes exist at a step,
 * are checked only by the parser.
 */
export function buildScenarioJsonSchema(): object {
  return {
    ...toJsonSchema(scenarioSchema),
    title: 'Quorum Lab scenario',
    description:
      'The steps of a run and its expected outcome. See resources/docs/scenarios.md for every field.',
  };
}
