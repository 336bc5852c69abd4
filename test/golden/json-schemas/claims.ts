/** Generates the JSON Schema for claim files, which editors use for completion and validation. */
import { z } from 'zod';
import { overrideGridValueSchema } from './experiment.ts';
import { claimFileSchema, type MetricDefinition } from '../../../src-main/experiments/claims/claim-file.ts';

/** Reference text for each field of an entry in a claim's `figures` list. */
export const METRIC_FIELD_DOCS: Readonly<Record<keyof MetricDefinition, string>> = {
  text: 'the label of the metric',
  of: 'the experiment that provides the trials; defaults to the first experiment of the claim',
  measure: 'the measure to read from the trials ([Measures](measures.md))',
  take: 'the statistic over the trials of a configuration: `median`, `p10`, `p90`, `min`, `max` or `mean`',
  shareWithin:
    'an alternative to `take`: reports the percentage of trials whose value is between `atLeast` and `atMost`',
  unit: 'the unit of the metric; defaults to the unit of the measure',
  at: 'uses only the configurations with these parameter values',
  timesThat:
    'reports a ratio: the metric divided by its value in the configuration that has these parameter values',
  exponentOver:
    'reports how fast the metric grows with a grid parameter, as the exponent k for which the metric is proportional to (`parameter` − `less`)^k',
  is: 'the value that the claim requires: a number, `{ atLeast, atMost }`, or a parameter. Without it, the metric is only reported',
  elseOnlyWhen:
    'a condition to report if the requirement is not met; the verdict is then "holds only when" this condition is true',
};

export function buildClaimJsonSchema(): object {
  return {
    ...z.toJSONSchema(claimFileSchema, {
      io: 'input',
      unrepresentable: 'any',
      override: overrideGridValueSchema,
    }),
    title: 'Quorum Lab claim',
    description:
      'A statement about consensus and the experiments that test it. In a checkout, see src-main/experiments/claims/README.md.',
  };
}
