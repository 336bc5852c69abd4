/**
 * The schema for the nemesis (the random fault injector): which faults it injects, how often, and what state
 * it leaves the cluster in.
 */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../text/limit-errors.ts';
import { durationSchema } from './durations.ts';
import { durationRangeSchema } from './amounts.ts';

/**
 * The actions that a nemesis can take and their default weights. The protocol is supposed to tolerate all of
 * them.
 */
export const DEFAULT_NEMESIS_WEIGHTS = {
  kill: 3,
  'kill-at-point': 3,
  'kill-leader': 2,
  pause: 2,
  stop: 1,
  'power-loss': 2,
  'failing-sync': 1,
  'full-disk': 1,
  'lost-disk': 1,
  'slow-disk': 1,
  'slow-apply': 1,
  'cpu-stall': 1,
  'clock-drift': 1,
  'clock-step': 1,
  'clock-strobe': 1,
  'clock-freeze': 1,
  partition: 4,
  'isolate-leader': 2,
  'one-way': 2,
  bridge: 2,
  delay: 2,
  loss: 2,
  duplicate: 1,
  reorder: 1,
  replay: 1,
  rate: 1,
  clog: 1,
  corrupt: 1,
  reset: 1,
  'half-open': 1,
  slice: 1,
  'slow-close': 1,
  transfer: 1,
  snapshot: 1,
  campaign: 1,
  membership: 2,
} as const;
export type NemesisActionKind = keyof typeof DEFAULT_NEMESIS_WEIGHTS;
export const NEMESIS_ACTION_KINDS = Object.keys(DEFAULT_NEMESIS_WEIGHTS) as readonly NemesisActionKind[];

const weight = z
  .number(createRangeErrorOptions('a numeric weight'))
  .min(0, 'a weight must not be negative')
  .max(1_000)
  .optional();
const weights = z.strictObject(
  Object.fromEntries(NEMESIS_ACTION_KINDS.map((kind) => [kind, weight])) as Record<
    NemesisActionKind,
    typeof weight
  >,
);

export const nemesisSchema = z
  .strictObject({
    for: durationSchema,
    /** Defaults to the run's seed. */
    seed: z.int(createRangeErrorOptions('an integer seed')).min(0).max(0xffffffff).optional(),
    /** The interval between the starts of two faults. */
    every: durationRangeSchema.default({ min: 300, max: 1_500 }),
    lasting: durationRangeSchema.default({ min: 300, max: 2_500 }),
    /** The maximum number of faults that are active at once. */
    atOnce: z.int(createRangeErrorOptions('a number of faults')).min(1).max(20).default(4),
    /** If set, only the listed kinds are used. */
    weights: weights.optional(),
    /**
     * What happens to the minority of the nodes after the last fault, when a majority is made healthy. With
     * `healed`, the minority is made healthy too.
     */
    stable: z
      .enum(['random', 'crash', 'cut', 'bridge', 'healed'], 'expected random, crash, cut, bridge or healed')
      .default('random'),
  })
  .refine(({ weights: given }) => given === undefined || Object.values(given).some((one) => (one ?? 0) > 0), {
    path: ['weights'],
    error: 'at least one weight must be greater than 0',
  });
export type NemesisPlan = z.infer<typeof nemesisSchema>;
