import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { getMaxTrialCount } from '../trials/experiment.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { runExperiment, type ExperimentRunOptions } from '../trials/run-experiment.ts';
import { prepareExperiment, switchExperimentSystem } from '../trials/trial-systems.ts';
import { buildResult } from './build-result.ts';
import { planExperiment, type WhatIfRequest } from './plan-experiment.ts';
import type { SavedWhatIf } from './saved-what-ifs.ts';
import { toYaml } from './scenario-draft.ts';
import { toPlanSystem } from './system-settings.ts';

/**
 * Runs the experiment in `folder`, and resolves to the answer, or to undefined if it was stopped.
 *
 * @throws NoModelError, InvalidChangeError, or FileError if the requested system cannot run the model.
 */
export async function computeWhatIf(
  asked: WhatIfRequest,
  run: Pick<ExperimentRunOptions, 'folder' | 'signal' | 'progress'>,
): Promise<SavedWhatIf | undefined> {
  const { system = null, model } = asked;
  const request = { ...asked, model: { ...model, system: toPlanSystem(system) ?? model.system } };
  const plan = await planExperiment(request, run.signal);
  const written = system === null ? plan.experiment : switchExperimentSystem(plan.experiment, system);
  const { experiment } = await prepareExperiment(written, request.change !== 'fix');
  const head = { text: plan.text, ...describeEnvironment() };
  const results = ResultsFile.open(getResultsFilePath(run.folder), experiment, head);
  try {
    writeFileSync(path.join(run.folder, 'what-if.yaml'), plan.text);
    if (!(await runExperiment({ ...run, experiment, results, threads: availableParallelism() })))
      return undefined;
    const trials = experiment.points.map((_, at) => results.read(at, getMaxTrialCount(experiment)));
    return {
      result: buildResult(request, { ...plan, experiment }, trials),
      scenarios: [plan.baseline, ...plan.changes].map(({ name, draft, names }) => ({
        name,
        text: toYaml(draft),
        names,
      })),
    };
  } finally {
    results.close();
  }
}
