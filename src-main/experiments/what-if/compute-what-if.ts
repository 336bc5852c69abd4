import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { getMaxTrialCount } from '../trials/experiment.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { runExperiment, type ExperimentRunOptions } from '../trials/run-experiment.ts';
import { prepareExperiment, switchExperimentSystem } from '../trials/trial-systems.ts';
import type { TrialResult } from '../trials/trial.ts';
import { buildResult } from './build-result.ts';
import { addWritePrice } from './change-price.ts';
import type { BoundRuns } from './check-bounds.ts';
import { planExperiment, type WhatIfPlan, type WhatIfRequest } from './plan-experiment.ts';
import type { SavedWhatIf } from './saved-what-ifs.ts';
import { toYaml } from './scenario-draft.ts';
import { toPlanSystem } from './system-settings.ts';

type RunOptions = Pick<ExperimentRunOptions, 'folder' | 'signal' | 'progress'>;

/**
 * Runs the experiment in `folder`, and resolves to the answer, or to undefined if it was stopped.
 *
 * @throws NoModelError, InvalidChangeError, or FileError if the requested system cannot run the model.
 */
export async function computeWhatIf(asked: WhatIfRequest, run: RunOptions): Promise<SavedWhatIf | undefined> {
  const { system = null, model } = asked;
  const request = { ...asked, model: { ...model, system: toPlanSystem(system) ?? model.system } };
  const main = await runTrials(request, run, 0);
  if (main === undefined) return undefined;
  const { baseline, changes } = main.plan;
  const plan = {
    ...main.plan,
    changes: await Promise.all(changes.map((one) => addWritePrice(baseline, one, request.model))),
  };
  const provisional = buildResult(request, plan, main.trials);
  const only = provisional.changes
    .filter((one) => one.verdict === 'helps' && one.isWithinLimits)
    .map(({ name }) => name);
  const bounds: BoundRuns[] = [];
  let finished = main.trials.flat().length;
  for (const { name, text } of provisional.recommended === null ? [] : (model.logged?.bounds ?? [])) {
    const bound = await runTrials(
      { ...request, only, model: { ...request.model, scenarios: [{ text, assumptions: [] }] } },
      { ...run, folder: path.join(run.folder, `${name}-bounds`) },
      finished,
    );
    if (bound === undefined) return undefined;
    finished += bound.trials.flat().length;
    bounds.push({
      name,
      baseline: { variant: bound.plan.baseline, trials: bound.trials[0] ?? [] },
      changes: bound.plan.changes.map((variant, at) => ({ variant, trials: bound.trials[at + 1] ?? [] })),
      quorumLossMs: bound.plan.quorumLossMs,
    });
  }
  return {
    result: buildResult(request, plan, main.trials, bounds),
    scenarios: [baseline, ...changes].map(({ name, draft, names }) => ({ name, text: toYaml(draft), names })),
  };
}

/** @param finished The trials of earlier experiments, which the progress includes. */
async function runTrials(
  request: WhatIfRequest,
  run: RunOptions,
  finished: number,
): Promise<{ plan: WhatIfPlan; trials: TrialResult[][] } | undefined> {
  const { system = null } = request;
  const plan = await planExperiment(request, run.signal);
  const written = system === null ? plan.experiment : switchExperimentSystem(plan.experiment, system);
  const { experiment } = await prepareExperiment(written, request.change !== 'fix');
  const head = { text: plan.text, ...describeEnvironment() };
  const progress: RunOptions['progress'] = (at) =>
    run.progress?.({ ...at, done: finished + at.done, wanted: finished + at.wanted });
  mkdirSync(run.folder, { recursive: true });
  const results = ResultsFile.open(getResultsFilePath(run.folder), experiment, head);
  try {
    writeFileSync(path.join(run.folder, 'what-if.yaml'), plan.text);
    if (!(await runExperiment({ ...run, progress, experiment, results, threads: availableParallelism() })))
      return undefined;
    const trials = experiment.points.map((_, at) => results.read(at, getMaxTrialCount(experiment)));
    return { plan: { ...plan, experiment }, trials };
  } finally {
    results.close();
  }
}
