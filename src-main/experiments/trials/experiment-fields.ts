/** What stands in an experiment file, before its scenarios are made. */
import { z } from 'zod';
import { withLimits } from '../../trace/model/limit-words.ts';
import { ENGINES } from '../../scenarios/judge.ts';
import { MEASURES } from '../measures/measures.ts';
import { TRIALS_MAX } from '../model/results.ts';
import { Typed } from '../../scenarios/typed.ts';
import { electionForm } from './expected-splits.ts';

export const measureName = z.enum([...MEASURES.keys()], {
  error: ({ input }) =>
    `there is no measure "${String(input)}"; there are ${[...MEASURES.keys()].join(', ')}`,
});

const trialsForm = z.union(
  [
    z.int().min(1, 'at least 1').max(TRIALS_MAX),
    z
      .strictObject({
        atLeast: z.int().min(5, 'at least 5').max(TRIALS_MAX).default(30),
        atMost: z.int().min(5, 'at least 5').max(TRIALS_MAX),
        /** The interval of the first measure's median is no wider than this share of it, either way. */
        medianWithin: z.number(withLimits('a share such as 0.05')).gt(0).lt(1),
      })
      .refine(({ atLeast, atMost }) => atLeast <= atMost, {
        path: ['atLeast'],
        error: 'atLeast is not above atMost',
      }),
  ],
  {
    error: 'trials are a number such as 100, or a record such as { atMost: 1000, medianWithin: 0.05 }',
  },
);

const LABEL = 'in a list stand texts and numbers; values with fields are a record that names each of them';
const label = z.union([z.string(), z.number(), z.boolean()], { error: LABEL });
/** `007` is a text or a number, as the place says that it stands for. */
export const gridLabel = z.union([label, z.instanceof(Typed).refine(({ value }) => value !== null)], {
  error: LABEL,
});
const gridForm = z
  .record(
    z.string().regex(/^[a-z][A-Za-z0-9]*$/, 'a parameter is a name of letters, such as "nodes"'),
    z.union(
      [
        z.array(gridLabel).min(1, 'this parameter has no values: the grid is empty'),
        z.record(z.string(), z.unknown()).refine((values) => Object.keys(values).length > 0, {
          error: 'this parameter has no values: the grid is empty',
        }),
      ],
      { error: 'values are a list such as [3, 5, 7], or a record that names each of them' },
    ),
    'a grid is a record of parameters, such as { nodes: [3, 5, 7] }',
  )
  .refine((grid) => Object.keys(grid).length > 0, {
    error: 'the grid is empty: name a parameter with its values, or leave the grid away',
  });

const anyRecord = z.record(z.string(), z.unknown());

export const experimentFields = z.strictObject({
  format: z.literal('quorum-lab/experiment', 'an experiment begins with "format: quorum-lab/experiment"'),
  version: z.literal(1, 'this version of Quorum Lab reads experiments of version 1'),
  title: z.string().trim().min(1).max(120),
  description: z.string().default(''),
  /** A shipped scenario by its name, a file beside this one, or the scenario itself. */
  scenario: z.union([z.string().min(1), anyRecord], {
    error:
      'a scenario is the name of a shipped one, a file such as ./my.yaml, or a record with cluster and steps',
  }),
  /** Laid over the scenario, record by record. */
  with: anyRecord.optional(),
  grid: gridForm.optional(),
  /** At each point of the grid. */
  trials: trialsForm.default(100),
  /** Trial n goes by this seed plus n - 1, at every point. */
  seed: z
    .int(withLimits('a seed is a whole number'))
    .min(0)
    .max(2 ** 48)
    .default(1),
  engine: z.enum(ENGINES, `an engine is ${ENGINES.join(' or ')}`).default('simulation'),
  /** The first one is what the experiment is about. */
  measures: z.array(measureName).min(1, 'at least one measure').max(MEASURES.size),
  /** In per cent. */
  quantiles: z
    .array(z.number().gt(0, 'above 0').lt(100, 'below 100'))
    .min(1)
    .max(20)
    .default([10, 50, 90, 99]),
  traces: z.enum(['all', 'none', 'outliers'], 'traces are all, none or outliers').default('outliers'),
  /** On processes: `memory` takes the disks' own time out of the figures, for experiments that inject how long things take. */
  disks: z.enum(['real', 'memory'], 'disks are real or memory').default('real'),
  /** Values that make no sense on processes, by parameter: points that have one are simulated or left out. */
  onlySimulated: z.record(z.string(), z.array(label)).default({}),
  /** What the list of points is called in the JSON output. */
  rows: z
    .string()
    .regex(/^[a-z][A-Za-z]*$/, 'a name of letters, such as "ranges"')
    .default('points'),
  /** Curves to lay the first measure over, and the parameter whose values they are named by. */
  published: z.strictObject({ curves: z.string(), by: z.string() }).optional(),
  /** The election that is measured: the share of split votes that the closed form expects stands beside the counted one. */
  closedForm: electionForm.optional(),
});
export type ExperimentFields = z.infer<typeof experimentFields>;
