/** Handlers for the experiment queries that the UI can send. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { readSystem } from '../../scenarios/system-setup.ts';
import { listClaimReports } from '../claims/reports.ts';
import type { ExperimentSummary, ResultsId, ExperimentRunSummary } from '../model/results.ts';
import {
  listBuiltInExperiments,
  getMaxTrialCount,
  supportsEngine,
  switchExperimentEngine,
} from '../trials/experiment.ts';
import { buildTimeoutExperiment } from '../trials/timeout-experiment.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { storeTracePath } from '../trials/results-file.ts';
import { getTrialTracePath } from '../trials/trial.ts';
import { switchExperimentSystem } from '../trials/trial-systems.ts';
import { findExperimentOrigin } from './find-origin.ts';
import { getResultsFolder, listResultIds } from './folders.ts';
import { describeDistinction, listSettings } from './distinctions.ts';
import { listMeasureSummaries, computeExperimentResults } from './outcome.ts';
import { saveUserExperiment, loadExperimentByName } from './user-experiments.ts';
import type { ResultsQueryName, ResultsQueries } from './result-messages.ts';
import { ExperimentResultsDatabase } from './saved-results.ts';
import { previewSelection } from './selection.ts';
import { planReplay, replayTrial, type TrialReplay } from './replay-trial.ts';
import { saveFigureChoice } from './stored-figure-choice.ts';
import { listUserDocuments } from '../../runtime/user-documents.ts';
import { tryRemoveFile } from '../../runtime/busy-files.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import { getTemporaryPath } from '../../runtime/scratch.ts';

type QueryHandlers = {
  [Q in ResultsQueryName]: (
    root: string,
    params: ResultsQueries[Q]['params'],
  ) => ResultsQueries[Q]['answer'] | Promise<ResultsQueries[Q]['answer']>;
};

/**
 * The handler for each query. Handlers throw errors with user-facing messages. `root` is the root folder of
 * all results.
 */
export const queryHandlers: QueryHandlers = {
  experiments: (root) => [
    ...listBuiltInExperiments().map((name) => summaryOf(root, name)),
    ...listUserDocuments('experiment', root).map(({ name }) => summaryOfOwn(root, name)),
  ],
  keep: (root, { file, text }) => summaryOfOwn(root, saveUserExperiment(root, file, text)),
  compareTimeouts: (root, { ranges }) => {
    const { file, text } = buildTimeoutExperiment(ranges);
    return summaryOfOwn(root, saveUserExperiment(root, file, text));
  },
  preview: (root, selection) =>
    previewSelection(loadExperimentByName(root, selection.name).experiment, selection),
  results: (root) =>
    addDistinctions(
      root,
      listResultIds(root).map((id) => summaryOfResults(root, id)),
    ).sort((one, other) => other.startedAt.localeCompare(one.startedAt)),
  outcome: (root, { id, reference }) =>
    withResults(root, id, (results) => computeExperimentResults(results, id, reference)),
  trials: (root, { id, measures }) =>
    withResults(root, id, (results) =>
      results.points
        .map(({ counted }, point) => results.trials(point, counted, measures))
        .filter(({ total }) => total > 0),
    ),
  saveFigureChoice: (root, { id, choice }) =>
    withResults(root, id, ({ file }) => saveFigureChoice(file, choice)),
  origin: (root, { id }) => withResults(root, id, ({ head }) => findExperimentOrigin(root, id, head.text)),
  claims: (root) => listClaimReports(root),
  trace: traceOfTrial,
};

/** Summarizes a user's experiment. A file that is no longer valid is listed with its error. */
function summaryOfOwn(root: string, name: string): ExperimentSummary {
  try {
    return { ...summaryOf(root, name), isOwn: true };
  } catch (error) {
    const nothing = { description: '', engine: 'simulation', engines: [], points: {}, trials: 0 } as const;
    return {
      ...nothing,
      name,
      title: name,
      system: null,
      grid: [],
      quantiles: [],
      measures: [],
      isOwn: true,
      flaw: (error as Error).message,
    };
  }
}

function summaryOf(root: string, name: string): ExperimentSummary {
  const { experiment: written } = loadExperimentByName(root, name);
  const { title, description } = written;
  const otherEngine = written.engine === 'process' ? 'simulation' : 'process';
  const engine = supportsEngine(written, written.engine) ? written.engine : otherEngine;
  const [first = null, ...others] = new Set(written.points.map(({ systemId }) => systemId));
  const system = others.length === 0 ? first : null;
  const experiment = system === null ? written : switchExperimentSystem(written, readSystem(undefined).id);
  const engines = (['simulation', 'process'] as const).filter((one) => supportsEngine(experiment, one));
  const chosen = new Map(engines.map((one) => [one, switchExperimentEngine(experiment, one).chosen]));
  return {
    name,
    title,
    description,
    engine,
    engines,
    system,
    points: Object.fromEntries([...chosen].map(([one, points]) => [one, points.length])),
    grid: experiment.points.map(({ labels }, point) => ({
      point,
      labels,
      engines: engines.filter((one) => chosen.get(one)?.includes(point)),
    })),
    trials: getMaxTrialCount(experiment),
    quantiles: experiment.quantiles,
    measures: listMeasureSummaries(experiment),
    isOwn: false,
    flaw: null,
  };
}

/** Summarizes a results file. An unreadable file is listed with its error. */
function summaryOfResults(root: string, id: ResultsId): ExperimentRunSummary {
  try {
    return withResults(root, id, (results) => results.summary(id));
  } catch (error) {
    const nothing = { engine: 'simulation', startedAt: '', done: 0, wanted: null, bytes: 0 } as const;
    return { id, title: id, ...nothing, state: 'refused', error: (error as Error).message };
  }
}

function addDistinctions(root: string, all: readonly ExperimentRunSummary[]): ExperimentRunSummary[] {
  const readSettings = ({ id }: ExperimentRunSummary): string[] => {
    try {
      return withResults(root, id, listSettings);
    } catch {
      // Opening these results reports the error.
      return [];
    }
  };
  return [...Map.groupBy(all, ({ title }) => title).values()].flatMap((namesakes) => {
    const settings = namesakes.length > 1 ? namesakes.map(readSettings) : [];
    return namesakes.map((summary, at) => {
      const distinction = describeDistinction(settings[at] ?? [], settings);
      return distinction === '' ? summary : { ...summary, distinction };
    });
  });
}

function withResults<T>(root: string, id: ResultsId, look: (results: ExperimentResultsDatabase) => T): T {
  const results = new ExperimentResultsDatabase(getResultsFilePath(getResultsFolder(root, id)));
  try {
    return look(results);
  } finally {
    results.close();
  }
}

/** Recordings in progress, keyed by file, so that concurrent requests for a trace share one recording. */
const recorded = new Map<string, Promise<void>>();

async function traceOfTrial(
  root: string,
  { id, point, trial }: ResultsQueries['trace']['params'],
): Promise<string> {
  const folder = getResultsFolder(root, id);
  const key = { point, number: trial };
  const { kept, engine } = withResults(root, id, (results) => ({
    kept: results.read(point, trial).find(({ number }) => number === trial),
    engine: results.head.engine,
  }));
  if (kept === undefined) throw new Error(`This configuration has no trial ${trial}.`);
  const trace = kept.trace ?? getTrialTracePath(key);
  const file = path.join(folder, trace);
  if (kept.trace !== null && existsSync(file)) return file;
  if (engine !== 'simulation')
    throw new Error(
      kept.trace === null
        ? `The trace of trial ${trial} was not kept, and trials on real processes cannot be replayed. Set "traces: all" in the experiment to keep every trace.`
        : `The trace of trial ${trial} is missing from ${file}, and trials on real processes cannot be replayed.`,
    );
  const recording =
    recorded.get(file) ??
    recordAgain(
      withResults(root, id, (results) => planReplay(results, kept)),
      file,
    ).finally(() => recorded.delete(file));
  recorded.set(file, recording);
  await recording;
  storeTracePath(getResultsFilePath(folder), key, trace);
  return file;
}

/**
 * Records a trial under a temporary name and then renames the file, because another Quorum Lab process may be
 * recording the same trial.
 */
async function recordAgain(replay: TrialReplay, file: string): Promise<void> {
  const own = getTemporaryPath(file);
  try {
    await replayTrial(replay, own);
    moveIntoPlace(own, file);
  } finally {
    tryRemoveFile(own);
  }
}
