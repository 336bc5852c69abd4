/** Handlers for the experiment queries that a window can send. */
import { existsSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { claimReports } from '../claims/reports.ts';
import type { ExperimentSummary, ResultsId, ResultsSummary } from '../model/results.ts';
import { shippedExperiments, trialsMax, withEngine, type Experiment } from '../trials/experiment.ts';
import { experimentOfRanges } from '../trials/own-ranges.ts';
import { resultsFileIn } from '../trials/place.ts';
import { noteTrace } from '../trials/results-file.ts';
import { recordSimulatedTrial } from '../trials/simulated-trial.ts';
import { traceOf, type TrialKey } from '../trials/trial.ts';
import { folderOfResults, resultsIn } from './folders.ts';
import { measureSummary, outcomeOf } from './outcome.ts';
import {
  keepOwnExperiment,
  namedExperiment,
  ownExperiments,
  removeOwnExperiment,
} from './own-experiments.ts';
import type { QuestionName, ResultsQuestions } from './result-messages.ts';
import { SavedResults } from './saved-results.ts';
import { storedExperiment } from './stored-experiment.ts';

type Answers = {
  [Q in QuestionName]: (
    root: string,
    params: ResultsQuestions[Q]['params'],
  ) => ResultsQuestions[Q]['answer'] | Promise<ResultsQuestions[Q]['answer']>;
};

/**
 * The handler for each query. Handlers throw errors with user-facing messages. `root` is the root folder of
 * all results.
 */
export const answers: Answers = {
  experiments: (root) => [
    ...shippedExperiments().map((name) => summaryOf(root, name)),
    ...ownExperiments(root).map((name) => summaryOfOwn(root, name)),
  ],
  keep: (root, { file, text }) => summaryOfOwn(root, keepOwnExperiment(root, file, text)),
  compareTimeouts: (root, { ranges }) => {
    const { file, text } = experimentOfRanges(ranges);
    return summaryOfOwn(root, keepOwnExperiment(root, file, text));
  },
  remove: (root, { name }) => {
    removeOwnExperiment(root, name);
    return {};
  },
  results: (root) =>
    resultsIn(root)
      .map((id) => summaryOfResults(root, id))
      .sort((one, other) => other.startedAt.localeCompare(one.startedAt)),
  outcome: (root, { id, reference }) => reading(root, id, (results) => outcomeOf(results, id, reference)),
  trials: (root, { id, measures }) =>
    reading(root, id, (results) =>
      results.points
        .map(({ counted }, point) => results.trials(point, counted, measures))
        .filter(({ total }) => total > 0),
    ),
  claims: (root) => claimReports(root),
  trace: traceOfTrial,
};

/** Summarizes a user's experiment. A file that is no longer valid is listed with its error. */
function summaryOfOwn(root: string, name: string): ExperimentSummary {
  try {
    return { ...summaryOf(root, name), isOwn: true };
  } catch (error) {
    const nothing = { description: '', engine: 'simulation', engines: [], points: {}, trials: 0 } as const;
    return { ...nothing, name, title: name, measures: [], isOwn: true, flaw: (error as Error).message };
  }
}

function summaryOf(root: string, name: string): ExperimentSummary {
  const { experiment } = namedExperiment(root, name);
  const { title, description, engine, points, measures } = experiment;
  const engines = (['simulation', 'process'] as const).filter((one) =>
    points.every(({ scenario }) => scenario.engines.includes(one)),
  );
  return {
    ...{ name, title, description, engine, engines },
    points: Object.fromEntries(engines.map((one) => [one, withEngine(experiment, one).chosen.length])),
    trials: trialsMax(experiment),
    measures: measures.map(measureSummary),
    isOwn: false,
    flaw: null,
  };
}

/** Summarizes a results file. An unreadable file is listed with its error. */
function summaryOfResults(root: string, id: ResultsId): ResultsSummary {
  try {
    return reading(root, id, (results) => results.summary(id));
  } catch (error) {
    const nothing = { engine: 'simulation', startedAt: '', done: 0, wanted: null, bytes: 0 } as const;
    return { id, title: id, ...nothing, state: 'refused', error: (error as Error).message };
  }
}

function reading<T>(root: string, id: ResultsId, look: (results: SavedResults) => T): T {
  const results = new SavedResults(resultsFileIn(folderOfResults(root, id)));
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
  { id, point, trial }: ResultsQuestions['trace']['params'],
): Promise<string> {
  const folder = folderOfResults(root, id);
  const key = { point, number: trial };
  const { kept, engine } = reading(root, id, (results) => ({
    kept: results.read(point, trial).find(({ number }) => number === trial),
    engine: results.head.engine,
  }));
  if (kept === undefined) throw new Error(`This configuration has no trial ${trial}.`);
  const trace = kept.trace ?? traceOf(key);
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
    recordAgain(reading(root, id, storedExperiment), key, file).finally(() => recorded.delete(file));
  recorded.set(file, recording);
  await recording;
  noteTrace(resultsFileIn(folder), key, trace);
  return file;
}

/**
 * Records a trial under a temporary name and then renames it, because another lab may be recording the same
 * trial.
 */
async function recordAgain(experiment: Experiment, key: TrialKey, file: string): Promise<void> {
  const own = `${file}.${process.pid}`;
  try {
    await recordSimulatedTrial(experiment, key, own);
    renameSync(own, file);
  } finally {
    rmSync(own, { force: true });
  }
}
