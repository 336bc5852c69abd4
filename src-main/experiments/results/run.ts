/**
 * Runs an experiment or tests claims at the request of the UI, in the same way as `quorum-lab experiment`.
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { readBuiltInClaims, requiresRealProcesses } from '../claims/claim-file.ts';
import { planRealSystems } from '../claims/real-system.ts';
import { getClaimResultsFolder } from '../claims/reports.ts';
import { applyEngineOverride, findOrCreateOutputFolder, runClaimExperiments } from '../claims/run-claims.ts';
import { describeEnvironment } from '../../scenarios/header.ts';
import type { ResultsId, TrialEngine } from '../model/results.ts';
import { listSupportedQuantiles, type Experiment } from '../trials/experiment.ts';
import { chooseResultsFolder, getResultsFilePath } from '../trials/results-location.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { runExperiment, type ExperimentProgress } from '../trials/run-experiment.ts';
import { prepareExperiment } from '../trials/trial-systems.ts';
import { getResultsFolder, getResultsIdFromFolder } from './folders.ts';
import { loadExperimentByName } from './user-experiments.ts';
import type { ExperimentRequest } from './result-messages.ts';
import { ExperimentResultsDatabase } from './saved-results.ts';
import { applySelection } from './selection.ts';
import { loadStoredExperiment } from './stored-experiment.ts';

interface ExperimentRequestOptions {
  readonly root: string;
  readonly order: ExperimentRequest;
  readonly signal: AbortSignal;
  /** Called when an experiment starts. For claims, it is called once per experiment. */
  readonly begun: (id: ResultsId, engine: TrialEngine) => void;
  readonly progress: (at: ExperimentProgress) => void;
}

interface Planned {
  readonly experiment: Experiment;
  readonly text: string;
  readonly folder: string;
}

/** Resolves when the work is complete or aborted. Rejects with a user-facing message if it cannot run. */
export async function runExperimentRequest(run: ExperimentRequestOptions): Promise<void> {
  const { root, order, signal, begun, progress } = run;
  if ('claims' in order) return measureClaims(run, order.claims);
  const { experiment, text, folder } = await ('id' in order
    ? planResume(root, order.id)
    : planNewRun(root, order));
  const results = ResultsFile.open(getResultsFilePath(folder), experiment, {
    text,
    ...describeEnvironment(),
  });
  try {
    begun(getResultsIdFromFolder(root, folder), experiment.engine);
    const threads = availableParallelism();
    await runExperiment({ experiment, results, folder, threads, signal, progress });
  } finally {
    results.close();
  }
}

async function measureClaims(
  { root, signal, begun, progress }: ExperimentRequestOptions,
  ids: readonly string[],
): Promise<void> {
  const all = readBuiltInClaims();
  const unknown = ids.find((id) => !all.some(({ claim }) => claim.id === id));
  if (unknown !== undefined) throw new Error(`Unknown claim "${unknown}".`);
  const engine = 'simulation';
  const chosen = ids.length === 0 ? all : all.filter(({ claim }) => ids.includes(claim.id));
  const claims = await planRealSystems(applyEngineOverride(chosen, engine), engine);
  const quietest = claims.some(requiresRealProcesses) ? 'process' : engine;
  await runClaimExperiments({
    claims,
    engine,
    signal,
    threads: availableParallelism(),
    folder: findOrCreateOutputFolder(getClaimResultsFolder(root), claims),
    begun: (folder) => begun(getResultsIdFromFolder(root, folder), quietest),
    progress: (_, at) => progress(at),
  });
}

async function planNewRun(
  root: string,
  order: Extract<ExperimentRequest, { name: string }>,
): Promise<Planned> {
  const { name, trials } = order;
  const { experiment: read, text } = loadExperimentByName(root, name);
  const quantiles = listSupportedQuantiles(trials, read);
  const { experiment } = await prepareExperiment({ ...applySelection(read, order), trials, quantiles });
  return { experiment, text, folder: chooseResultsFolder(path.join(root, name), experiment).folder };
}

/** Builds the plan for resuming an interrupted experiment with its original settings. */
async function planResume(root: string, id: ResultsId): Promise<Planned> {
  const folder = getResultsFolder(root, id);
  const saved = new ExperimentResultsDatabase(getResultsFilePath(folder));
  try {
    const { experiment } = await prepareExperiment({ ...loadStoredExperiment(saved), ...saved.asked });
    return { experiment, text: saved.head.text, folder };
  } finally {
    saved.close();
  }
}
