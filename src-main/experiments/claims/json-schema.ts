/** Generates the JSON Schema for claims, which editors use for completion and validation. */
import { z } from 'zod';
import { sayLabels } from '../trials/json-schema.ts';
import { claimFields, type FigureForm } from './claim-file.ts';

/** Reference text for each field of an entry in a claim's `figures` list. */
export const FIGURE_WORDS: Readonly<Record<keyof FigureForm, string>> = {
  text: 'what it tells',
  of: 'which of the experiments; the first unless said',
  measure: 'what its trials were asked for ([Measures](measures.md))',
  take: 'of the trials of a point: `median`, `p10`, `p90`, `min`, `max` or `mean`',
  shareWithin: 'instead: the share of trials between `atLeast` and `atMost`, in per cent',
  unit: 'that of the measure unless said',
  at: 'only where the parameters have these values',
  timesThat: 'how many times the figure of the point where these parameters are different',
  exponentOver:
    'instead, over all points: k, where the figure grows as the `parameter`, `less` so much, to the k',
  is: 'what makes the claim true: a number, `{ atLeast, atMost }`, or a parameter of the point. Without it the figure is only told',
  elseOnlyWhen: 'where the figure is something else, the claim still holds when this is so',
};

export function claimJsonSchema(): object {
  return {
    ...z.toJSONSchema(claimFields, { io: 'input', unrepresentable: 'any', override: sayLabels }),
    title: 'A claim of Quorum Lab',
    description:
      'What is said of consensus, and the experiments that put it to the test; resources/docs/experiments.md explains every word.',
  };
}
