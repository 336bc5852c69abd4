/**
 * Computes the split-vote rate that the closed-form model predicts for one parameter combination of an
 * experiment.
 */
import { z } from 'zod';
import { createRangeErrorOptions } from '../../text/limit-errors.ts';
import { computeSplitVoteProbability } from '../split-votes/closed-form.ts';
import { PlaceholderResolver, SINGLE_PLACEHOLDER_PATTERN } from './parameters.ts';
import type { FieldFlaw } from '../../scenarios/problems/flaw.ts';
import { parseOrFindFlaw } from '../../scenarios/problems/schema-flaw.ts';

const election = z
  .strictObject({
    servers: z.int(createRangeErrorOptions('a number of servers')).min(1).max(99),
    /** The number of nodes that are running. */
    alive: z.int(createRangeErrorOptions('a number of servers')).min(1).max(99),
    /** The time from an election timeout until the vote request arrives. */
    latencyMs: z.number(createRangeErrorOptions('a number of milliseconds')).gt(0),
    /** The range of election timeouts. */
    timeoutMs: z
      .strictObject({ min: z.number(), max: z.number() }, 'expected a range such as { min: 150, max: 300 }')
      .refine(({ min, max }) => min <= max, { error: 'min must not be greater than max' }),
  })
  .refine(({ servers, alive }) => alive <= servers, {
    error: '"alive" must not be greater than "servers"',
  });

const place = z.string().regex(SINGLE_PLACEHOLDER_PATTERN);
/**
 * The schema of an experiment's `closedForm` field, which holds the inputs for predicting the split-vote
 * rate. Each input may be a parameter placeholder.
 */
export const splitVoteModelSchema = z.strictObject({
  servers: z.union([election.shape.servers, place]),
  alive: z.union([election.shape.alive, place]),
  latencyMs: z.union([election.shape.latencyMs, place]),
  timeoutMs: z.union([election.shape.timeoutMs, place]),
});

/** Returns the predicted rate from 0 to 1, or the error if the parameters are invalid. */
export function predictSplitVoteRate(
  form: z.infer<typeof splitVoteModelSchema>,
  values: Readonly<Record<string, unknown>>,
): number | FieldFlaw {
  const filling = new PlaceholderResolver(values);
  const read = parseOrFindFlaw(election, filling.fill(form));
  if (filling.unknown[0] !== undefined) return filling.unknown[0];
  if (read.flaw !== undefined) return read.flaw;
  const { servers, alive, latencyMs, timeoutMs } = read.data;
  // If the timeout range is narrower than the latency, all servers become candidates.
  const latency = Math.min(1, latencyMs / (timeoutMs.max - timeoutMs.min));
  return computeSplitVoteProbability({ servers, alive, latency });
}
