/** The schema of an experiment file, before its parameter grid is expanded into scenarios. */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../text/limit-errors.ts';
import { ENGINES } from '../../scenarios/evaluate-scenario.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { TRIALS_MAX } from '../model/results.ts';
import { ScalarWithSource } from '../../scenarios/preserve-source-text.ts';
import { splitVoteModelSchema } from './expected-splits.ts';

export const measureNameSchema = z.enum(
  [...MEASURES_BY_ID.keys()],
  `the measure must be one of ${[...MEASURES_BY_ID.keys()].join(', ')}`,
);

export const DEFAULT_QUANTILES: readonly number[] = [10, 50, 90, 99];

const trialsForm = z.union(
  [
    z.int().min(1, 'must be at least 1').max(TRIALS_MAX),
    z
      .strictObject({
        atLeast: z.int().min(5, 'must be at least 5').max(TRIALS_MAX).default(30),
        atMost: z.int().min(5, 'must be at least 5').max(TRIALS_MAX),
        /**
         * The relative precision at which to stop running trials. They stop once both ends of the confidence
         * interval for the primary measure's median are within this fraction of the median.
         */
        medianWithin: z.number(createRangeErrorOptions('a fraction such as 0.05')).gt(0).lt(1),
      })
      .refine(({ atLeast, atMost }) => atLeast <= atMost, {
        path: ['atLeast'],
        error: 'atLeast must not be greater than atMost',
      }),
  ],
  {
    error: 'expected a number such as 100, or a mapping such as { atMost: 1000, medianWithin: 0.05 }',
  },
);

const LABEL =
  'a list may contain only strings, numbers and booleans; for structured values, use a mapping that names each value';
const label = z.union([z.string(), z.number(), z.boolean()], { error: LABEL });
/**
 * The schema for one value of a parameter in an experiment's grid. A value such as `007` becomes a string or
 * a number, depending on the field it is substituted into.
 */
export const gridValueSchema = z.union(
  [label, z.instanceof(ScalarWithSource, { error: LABEL }).refine(({ value }) => value !== null)],
  {
    error: LABEL,
  },
);
const gridForm = z
  .record(
    z
      .string()
      .regex(
        /^[a-z][A-Za-z0-9]*$/,
        'a parameter name must be alphanumeric and start with a lowercase letter, such as "nodes"',
      ),
    z.union(
      [
        z.array(gridValueSchema).min(1, 'this parameter has no values, so the grid is empty'),
        z.record(z.string(), z.unknown()).refine((values) => Object.keys(values).length > 0, {
          error: 'this parameter has no values, so the grid is empty',
        }),
      ],
      { error: 'expected a list such as [3, 5, 7], or a mapping that names each value' },
    ),
    'expected a mapping of parameters, such as { nodes: [3, 5, 7] }',
  )
  .refine((grid) => Object.keys(grid).length > 0, {
    error: 'the grid is empty; add a parameter with its values, or remove the grid',
  });

const anyRecord = z.record(z.string(), z.unknown());

export const experimentFieldsSchema = z.strictObject({
  format: z.literal('quorum-lab/experiment', 'an experiment must start with "format: quorum-lab/experiment"'),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 experiments'),
  title: z.string().trim().min(1).max(120),
  description: z.string().default(''),
  /** The name of a built-in scenario, a path relative to this file, an inline scenario, or a parameter that holds one. */
  scenario: z.union([z.string().min(1), anyRecord], {
    error:
      'expected the name of a built-in scenario, a file such as ./my.yaml, or a mapping with cluster and steps',
  }),
  /** Overrides that are deep-merged into the scenario. */
  with: anyRecord.optional(),
  grid: gridForm.optional(),
  /** The number of trials per grid point (parameter combination). */
  trials: trialsForm.default(100),
  /** The seed of the first trial. Trial n uses `seed + n - 1`, whatever the parameter values. */
  seed: z
    .int(createRangeErrorOptions('an integer seed'))
    .min(0)
    .max(2 ** 48)
    .default(1),
  engine: z.enum(ENGINES, `the engine must be ${ENGINES.join(' or ')}`).default('simulation'),
  /** The measures to report. The first one is the primary measure. */
  measures: z.array(measureNameSchema).min(1, 'at least one measure is required').max(MEASURES_BY_ID.size),
  /** The nouns by which the results call parameters and measures, such as `{ fsync: disk sync time }`. */
  names: z
    .record(
      z.string(),
      z
        .string('expected a noun, such as "disk sync time"')
        .trim()
        .regex(/^\P{Cc}{1,40}$/u, 'a name must be one line of 1 to 40 characters'),
      'expected a mapping such as { fsync: disk sync time }',
    )
    .default({}),
  /** Whether every trial checks the safety rules. By default, only trials with many Raft groups do not. */
  checkRules: z.boolean('expected true or false').optional(),
  /** The quantiles to report, in percent. */
  quantiles: z
    .array(z.number().gt(0, 'must be greater than 0').lt(100, 'must be less than 100'))
    .min(1)
    .max(20)
    .default([...DEFAULT_QUANTILES]),
  traces: z.enum(['all', 'none', 'outliers'], 'expected all, none or outliers').default('outliers'),
  /**
   * Where the nodes store their data when running as real processes. `memory` removes real disk latency from
   * the results, which suits experiments that inject their own delays.
   */
  disks: z.enum(['real', 'memory'], 'expected real or memory').default('real'),
  /**
   * Parameter values that are only meaningful in the simulation. When the experiment runs on real processes,
   * it skips the parameter combinations that use one of these values.
   */
  onlySimulated: z.record(z.string(), z.array(label)).default({}),
  /**
   * Compares the primary measure with curves from a published paper. `curves` names the set of curves. `by`
   * names the grid parameter whose value selects a curve from that set.
   */
  published: z.strictObject({ curves: z.string(), by: z.string() }).optional(),
  /**
   * The inputs of the closed-form model that predicts the split-vote rate. If set, the predicted rate is
   * reported next to the measured one.
   */
  closedForm: splitVoteModelSchema.optional(),
});
export type ExperimentFields = z.infer<typeof experimentFieldsSchema>;

/** The fields that flags or the window's form override. The caller checks the new values instead of the file's. */
export interface OverriddenFields {
  /** The number of trials, or the quantiles. */
  readonly trials?: boolean;
  /** The engine, or the system. */
  readonly engine?: boolean;
  readonly omittedMeasures?: readonly string[];
}
