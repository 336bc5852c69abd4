/** Runs a calibration case in the simulation or on its real system. */
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import {
  getCalibrationFolder,
  summarizeTrials,
} from '../../src-main/experiments/calibration/model-errors.ts';
import {
  createFailoverExperiment,
  createWriteExperiment,
} from '../../src-main/experiments/plan/experiment-files.ts';
import { resolveInputs } from '../../src-main/experiments/plan/inputs.ts';
import { predictWriteMs } from '../../src-main/experiments/plan/layout-rows.ts';
import {
  filterGridPoints,
  getMaxTrialCount,
  parseExperiment,
  readExperiment,
  switchExperimentEngine,
  type Experiment,
} from '../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../src-main/experiments/trials/results-file.ts';
import { getResultsFilePath } from '../../src-main/experiments/trials/results-location.ts';
import { runExperiment } from '../../src-main/experiments/trials/run-experiment.ts';
import {
  prepareExperiment,
  switchExperimentSystem,
} from '../../src-main/experiments/trials/trial-systems.ts';
import { describeEnvironment } from '../../src-main/scenarios/header.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { PLAN_CASE_TRIALS, type CalibrationCase } from './cases.ts';

/** A write trial already yields the median of many writes, so it needs fewer repetitions. */
const SIMULATED_TRIALS = { election: 500, failover: 200, stall: 200, write: 20 };

/** Returns the statistic of the case in the simulation. The same code always gives the same value. */
export async function simulateCase(
  one: CalibrationCase,
): Promise<{ simulated: number; simulatedTrials: number }> {
  const { experiment, text } = readCase(one);
  const trials = SIMULATED_TRIALS[one.quantity];
  const measures = one.quantity === 'failover' ? (['leaderless'] as const) : experiment.measures;
  const values = await runTrials(
    one,
    { ...selectPoint(one, experiment), trials, measures, traces: 'none', checkRules: false },
    text,
  );
  const value = summarizeTrials(one.quantity, values);
  const simulated =
    'request' in one && one.quantity === 'write' ? predictWriteMs(resolveInputs(one.request), value) : value;
  return { simulated: round(simulated), simulatedTrials: trials };
}

/** Returns the value of each trial on the installed program. */
export async function measureCase(one: CalibrationCase): Promise<{ version: string; realValues: number[] }> {
  const { experiment: written, text } = readCase(one);
  const switched = switchExperimentEngine(switchExperimentSystem(written, one.system), 'process');
  const { experiment } = await prepareExperiment(selectPoint(one, switched), true);
  const version = experiment.points[experiment.chosen[0] ?? 0]?.system?.version ?? 'unknown';
  return { version, realValues: (await runTrials(one, experiment, text)).map(round) };
}

function readCase(one: CalibrationCase): ReturnType<typeof readExperiment> {
  if ('experiment' in one) return readExperiment(path.join(getCalibrationFolder(), `${one.experiment}.yaml`));
  const cluster = { ...resolveInputs(one.request), layout: one.request.zones };
  const isWrite = one.quantity === 'write';
  const { file, text } = isWrite
    ? createWriteExperiment(cluster, one.timers)
    : createFailoverExperiment(cluster, [one.timers]);
  return {
    text,
    experiment: {
      ...parseExperiment(file, text),
      trials: PLAN_CASE_TRIALS,
      traces: isWrite ? 'none' : 'all',
    },
  };
}

function selectPoint(one: CalibrationCase, experiment: Experiment): Experiment {
  return 'point' in one ? filterGridPoints(experiment, one.point[0], [one.point[1]]) : experiment;
}

/** Rejects if a trial has no exact value, because dropping it would bias the statistic. */
async function runTrials({ id }: CalibrationCase, experiment: Experiment, text: string): Promise<number[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'calibration-'));
  const results = ResultsFile.open(getResultsFilePath(folder), experiment, {
    text,
    ...describeEnvironment(),
  });
  try {
    await runExperiment({ experiment, results, folder, threads: availableParallelism() });
    const trials = results.read(experiment.chosen[0] ?? 0, getMaxTrialCount(experiment));
    return trials.map(({ number, readings, failure, trace }) => {
      const value =
        trace !== null ? readFailoverMs(path.join(folder, trace)) : readings[experiment.measures[0] ?? ''];
      if (failure === null && typeof value === 'number') return value;
      throw new Error(`Trial ${number} of ${id} has no value: ${failure ?? JSON.stringify(value)}`);
    });
  } finally {
    results.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns the time from the crash until the first commit that the messages of a real system show. */
function readFailoverMs(trace: string): unknown {
  const database = openDatabase(trace);
  try {
    return database
      .prepare('SELECT (to_ns - from_ns) / 1e6 FROM leaderless ORDER BY from_ns DESC')
      .pluck()
      .get();
  } finally {
    database.close();
  }
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
