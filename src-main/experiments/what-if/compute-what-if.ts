import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { countReuse } from '../model/result-changes.ts';
import type { TrialReuse } from '../model/results.ts';
import { getMaxTrialCount } from '../trials/experiment.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { runExperiment, type ExperimentRunOptions } from '../trials/run-experiment.ts';
import { prepareExperiment, switchExperimentSystem } from '../trials/trial-systems.ts';
import type { TrialResult } from '../trials/trial.ts';
import { assertFolderOfInput, type WhatIfInput } from './answer-folder.ts';
import { buildResult } from './build-result.ts';
import { addWritePrice } from './change-price.ts';
import type { BoundRuns } from './check-bounds.ts';
import { planExperiment, type WhatIfPlan, type WhatIfRequest } from './plan-experiment.ts';
import type { SavedWhatIf } from './saved-what-ifs.ts';
import { toYaml } from './scenario-draft.ts';
import { toPlanSystem } from './system-settings.ts';
import {
  assertReplaceable,
  type EarlierOutput,
  type PlannedOutput,
} from '../../formats/files/assert-replaceable.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';

interface RunOptions extends Pick<ExperimentRunOptions, 'folder' | 'signal' | 'progress'> {
  /** For a folder that the user named, which may hold other files. */
  readonly protection?: Pick<PlannedOutput, 'inputs' | 'force'>;
  /** What that folder records as its input. */
  readonly input?: WhatIfInput;
}

interface CollectedTrials {
  /** The trials of each grid point. */
  readonly trials: readonly (readonly TrialResult[])[];
  /** How many of them were not yet stored. */
  readonly ran: number;
}

/**
 * Runs the experiment in `folder`, and resolves to the answer, or to undefined if it was stopped.
 *
 * @throws NoModelError, InvalidChangeError, ResultsFileError, or FileError if the requested system cannot run the model.
 */
export async function computeWhatIf(
  asked: WhatIfRequest,
  run: RunOptions,
): Promise<(SavedWhatIf & { readonly reuse?: TrialReuse }) | undefined> {
  if (run.input !== undefined) assertFolderOfInput(run.folder, run.input);
  const { system = null } = asked;
  const model = { ...asked.model, system: toPlanSystem(system) ?? asked.model.system };
  const request = { ...asked, model };
  const unpriced = await preparePlan(request, run.signal);
  const main = await collectTrials(unpriced, run, 0);
  if (main === undefined) return undefined;
  const { baseline, changes } = unpriced;
  const plan = {
    ...unpriced,
    changes: await Promise.all(changes.map((one) => addWritePrice(baseline, one, model))),
  };
  const provisional = buildResult(request, plan, main.trials);
  const only = provisional.changes
    .filter((one) => one.verdict === 'helps' && one.isWithinLimits)
    .map(({ name }) => name);
  const bounds: BoundRuns[] = [];
  let { ran } = main;
  let finished = main.trials.flat().length;
  for (const { name, text } of provisional.recommended === null ? [] : (model.logged?.bounds ?? [])) {
    const boundModel = { ...model, scenarios: [{ text, assumptions: [] }] };
    const boundPlan = await preparePlan({ ...request, only, model: boundModel }, run.signal);
    const folder = path.join(run.folder, `${name}-bounds`);
    const bound = await collectTrials(boundPlan, { ...run, folder }, finished);
    if (bound === undefined) return undefined;
    finished += bound.trials.flat().length;
    ran += bound.ran;
    bounds.push({
      name,
      baseline: { variant: boundPlan.baseline, trials: bound.trials[0] ?? [] },
      changes: boundPlan.changes.map((variant, at) => ({ variant, trials: bound.trials[at + 1] ?? [] })),
      quorumLossMs: boundPlan.quorumLossMs,
    });
  }
  const reuse = countReuse(finished, ran);
  return {
    ...(reuse && { reuse }),
    result: buildResult(request, plan, main.trials, bounds),
    scenarios: [baseline, ...changes].map(({ name, draft, names }) => ({ name, text: toYaml(draft), names })),
  };
}

async function preparePlan(request: WhatIfRequest, signal: AbortSignal | undefined): Promise<WhatIfPlan> {
  const { system = null } = request;
  const plan = await planExperiment(request, signal);
  const written = system === null ? plan.experiment : switchExperimentSystem(plan.experiment, system);
  const { experiment } = await prepareExperiment(written, request.change !== 'fix');
  return { ...plan, experiment };
}

/**
 * Runs the missing trials, and resolves to all trials, or to undefined if it was stopped.
 *
 * @param finished The trials of earlier experiments, which the progress includes.
 */
async function collectTrials(
  { experiment, text }: WhatIfPlan,
  run: RunOptions,
  finished: number,
): Promise<CollectedTrials | undefined> {
  const progress: RunOptions['progress'] = (at) =>
    run.progress?.({ ...at, done: finished + at.done, wanted: finished + at.wanted });
  const head = { text, input: run.input, ...describeEnvironment() };
  const results = ResultsFile.open(getResultsFilePath(run.folder), experiment, head);
  try {
    saveExperimentText(text, run);
    if (!(await runExperiment({ ...run, progress, experiment, results, threads: availableParallelism() })))
      return undefined;
    const trials = experiment.points.map((_, at) => results.read(at, getMaxTrialCount(experiment)));
    return { trials, ran: results.added };
  } finally {
    results.close();
  }
}

/** The same question with more trials resumes in the same folder. Any other difference may be the user's edit. */
function saveExperimentText(text: string, { folder, protection }: RunOptions): void {
  const omitTrials = (yaml: string): string => yaml.replace(/^trials: \d+$/m, '');
  const earlier: EarlierOutput = (file) =>
    omitTrials(readFileSync(file, 'utf8')) === omitTrials(text)
      ? undefined
      : 'exists, and is not this experiment';
  const file = path.join(folder, 'what-if.yaml');
  assertReplaceable({ ...protection, file, text, earlier });
  writeFileAtomically(file, text);
}
