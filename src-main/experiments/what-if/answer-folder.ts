/** Writes the answer to the folder of `what-if --out`, and reads a folder to which this version cannot add trials. */
import path from 'node:path';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { CURRENT_REVISIONS } from '../measures/revisions.ts';
import { combineCorrections } from '../model/result-changes.ts';
import type { CorrectionReason } from '../model/results.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import { withStoredResults } from '../results/saved-results.ts';
import { getMaxTrialCount, type Experiment } from '../trials/experiment.ts';
import { hasSameInputs, listChangedProfiles } from '../trials/fingerprint.ts';
import type { TrialResult } from '../trials/trial.ts';
import type { WhatIfPlan, WhatIfRequest } from './plan-experiment.ts';
import { whatIfResultSchema } from './saved-what-ifs.ts';

export interface PlannedTrials {
  /** The trials of each grid point. */
  readonly trials: readonly (readonly TrialResult[])[];
  /** The corrections that can affect them. */
  readonly reasons: readonly CorrectionReason[];
}

export const ANSWER_FILE = 'answer.json';
const OTHER_MODEL: CorrectionReason = {
  code: 'other-model',
  text: 'it ran other scenarios, so either your input or the lab’s model of it has changed',
  measures: [],
};

export function writeAnswer(folder: string, result: WhatIfResult): void {
  const head = { format: 'quorum-lab/what-if-answer', version: 1 };
  writeFileAtomically(path.join(folder, ANSWER_FILE), JSON.stringify({ ...head, ...result }, null, 2));
}

/** Returns undefined unless the folder has every trial of the experiment. */
export function readStoredTrials(folder: string, experiment: Experiment): PlannedTrials | undefined {
  return withStoredResults(folder, (saved) => {
    if (!hasSameInputs(experiment, saved.head.fingerprint, saved.scenarios)) return undefined;
    const count = getMaxTrialCount(experiment);
    const trials = experiment.points.map((_, at) => saved.read(at, count));
    if (trials.some(({ length }) => length < count)) return undefined;
    return { trials, reasons: saved.findCorrections()?.reasons ?? [] };
  });
}

/**
 * Returns the answer that an earlier version gave to the same question, even if it ran other scenarios. A folder does
 * not record its input, so only the title and the flags can be compared.
 */
export function readEarlierAnswer(
  folder: string,
  request: WhatIfRequest,
  plan: WhatIfPlan,
): WhatIfResult | undefined {
  const answer = tryReadJson(path.join(folder, ANSWER_FILE), whatIfResultSchema);
  if (answer === undefined || !answersRequest(answer, request, plan)) return undefined;
  return withStoredResults(folder, (saved) => {
    const { head, scenarios, systems } = saved;
    const { experiment } = plan;
    const reasons = saved.findCorrections()?.reasons ?? [];
    // Without such a change in the lab, other scenarios mean that the input has changed.
    const isEarlier =
      reasons.length > 0 ||
      saved.revisions.schedule !== CURRENT_REVISIONS.schedule ||
      listChangedProfiles(scenarios, saved.asked?.profiles).length > 0;
    if (!isEarlier || head.title !== experiment.title || systems[0]?.id !== experiment.points[0]?.system?.id)
      return undefined;
    const corrections = combineCorrections([OTHER_MODEL, ...reasons]);
    return { ...answer, ...(corrections && { corrections }) };
  });
}

function answersRequest(answer: WhatIfResult, { change }: WhatIfRequest, plan: WhatIfPlan): boolean {
  const { model, experiment, changes } = plan;
  const isCustom = typeof change === 'object';
  // An answer stores its change only as text, in which earlier releases wrote `5 members`.
  const detail = answer.changes[0]?.detail.replace(/^(\d+) member/, '$1 node');
  return (
    answer.incident === model.incident &&
    answer.famous === (change === 'fix' ? model.famous : null) &&
    answer.isCustom === isCustom &&
    (!isCustom || detail === changes[0]?.detail) &&
    (answer.timers?.given ?? null) === (model.logged?.timers?.given ?? null) &&
    answer.engine === experiment.engine &&
    answer.trials === getMaxTrialCount(experiment)
  );
}
