/** Generates the JSON Schema for claims, which editors use for completion and validation. */
import { z } from 'zod';
import { overrideGridValueSchema } from '../trials/json-schema.ts';
import { claimFields, type ClaimMetricSpec } from './claim-file.ts';

/** Reference text for each field of an entry in a claim's `figures` list. */
export const CLAIM_METRIC_DOCS: Readonly<Record<keyof ClaimMetricSpec, string>> = {
  text: 'the label of the metric',
  of: 'the experiment to use; defaults to the first',
  measure: 'the measure to read from the trials ([Measures](measures.md))',
  take: 'the statistic over the trials of a configuration: `median`, `p10`, `p90`, `min`, `max` or `mean`',
  shareWithin: 'instead of `take`: the percentage of trials between `atLeast` and `atMost`',
  unit: 'defaults to the unit of the measure',
  at: 'uses only the configurations with these parameter values',
  timesThat: 'reports the ratio to the configuration that has these parameter values instead',
  exponentOver:
    'reports one value for all configurations: the exponent k, where the metric grows as (`parameter` − `less`)^k',
  is: 'the value that the claim requires: a number, `{ atLeast, atMost }`, or a parameter. Without it, the metric is only reported',
  elseOnlyWhen: 'if the requirement is missed, the verdict is "holds only when" with this condition',
};

export function claimJsonSchema(): object {
  return {
    ...z.toJSONSchema(claimFields, {
      io: 'input',
      unrepresentable: 'any',
      override: overrideGridValueSchema,
    }),
    title: 'Quorum Lab claim',
    description:
      'A statement about consensus and the experiments that test it. See resources/docs/experiments.md for every field.',
  };
}
