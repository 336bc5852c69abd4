/** Builds an answer from trials whose outcome is chosen, without running any. */
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';
import { buildResult } from '../../../../src-main/experiments/what-if/build-result.ts';
import type { IncidentModel } from '../../../../src-main/experiments/what-if/incident-model.ts';
import {
  planExperiment,
  type WhatIfRequest,
} from '../../../../src-main/experiments/what-if/plan-experiment.ts';
import type { Variant } from '../../../../src-main/experiments/what-if/variant.ts';

/** By the name of the setting. One that is not listed has an outage of 1,500 ms. */
type Outcomes = Record<string, number | ((trial: TrialResult) => TrialResult)>;

function createSample(variant: Variant, outcomes: Outcomes) {
  const outcome = outcomes[variant.name] ?? 1_500;
  const trials = Array.from({ length: 40 }, (_, at) => {
    const readings = {
      unavailable: (typeof outcome === 'number' ? outcome : 0) + at - 19 * Number(outcome === 1_500),
    };
    const trial = {
      point: 0,
      number: at + 1,
      seed: at + 1,
      readings,
      failure: null,
      unmet: [],
      noise: null,
      trace: null,
    };
    return typeof outcome === 'number' ? trial : outcome(trial);
  });
  return { variant, trials };
}

/** @param upper The outcomes with all upper bounds. */
export async function answer(
  model: IncidentModel,
  outcomes: Outcomes,
  change?: WhatIfRequest['change'],
  upper?: Outcomes,
) {
  const plan = await planExperiment({ model, change });
  const trials = [plan.baseline, ...plan.changes].map((one) => createSample(one, outcomes).trials);
  const bounds = upper && [
    {
      name: 'upper' as const,
      baseline: createSample(plan.baseline, upper),
      changes: plan.changes.map((one) => createSample(one, upper)),
      quorumLossMs: 0,
    },
  ];
  const result = buildResult({ model, change }, plan, trials, bounds);
  return { ...result, find: (name: string) => result.changes.find((one) => one.name === name) };
}
