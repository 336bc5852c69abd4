/** Tests saved results whose profile has changed since they were written. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ExperimentResultsDatabase } from '../../../../src-main/experiments/results/saved-results.ts';
import { planReplay } from '../../../../src-main/experiments/results/replay-trial.ts';
import { parseExperiment, type Experiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../../src-main/experiments/trials/results-file.ts';
import { chooseResultsFolder } from '../../../../src-main/experiments/trials/results-location.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';

const text = `format: quorum-lab/experiment
version: 1
title: Crashes
scenario:
  cluster: { nodes: 3, profile: <timers> }
  steps: [{ kill: leader }, { wait: leader elected }, { end: run }]
grid: { timers: [raft-paper, consul, etcd] }
trials: 100
measures: [election]
`;
const HEAD = { text, versions: {}, machine: {} };
const experiment = parseExperiment('crashes.yaml', text);
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Writes results in which the grid points from `point` on ran with other options, and edits the stored settings with SQL. */
function saveResults(point: number, options: object, asked: string): string {
  const points = experiment.points.map((one, at) =>
    at >= point ? { ...one, options: { ...one.options, ...options } } : one,
  );
  const earlier = { ...experiment, points };
  const file = path.join(folder.file('results'), 'interrupted', 'results.db');
  ResultsFile.open(file, earlier, HEAD).close();
  const database = openDatabase(file);
  database.exec(`UPDATE experiment SET asked = ${asked}`);
  database.close();
  return file;
}

function loadForReplay(file: string): Experiment {
  const saved = new ExperimentResultsDatabase(file);
  try {
    return planReplay(saved, undefined).experiment;
  } finally {
    saved.close();
  }
}

it('names the profile that has changed, and neither resumes nor replays its trials', () => {
  const file = saveResults(0, { heartbeatMs: 70 }, `json_set(asked, '$.profiles.raft-paper', 'earlier')`);
  const change = 'the profile raft-paper has changed';
  expect(() => ResultsFile.open(file, experiment, HEAD)).toThrow(`(${change})`);
  expect(chooseResultsFolder(path.join(file, '../..'), experiment).leftBehind?.change).toBe(change);
  expect(() => loadForReplay(file)).toThrow(change);
});

it('replays a trial if the change of a profile leaves its options as they were', () => {
  const file = saveResults(0, {}, `json_set(asked, '$.profiles.etcd', 'earlier')`);
  expect(loadForReplay(file).points[2]?.options).toEqual(experiment.points[2]?.options);
});

it('blames no profile if only the seed has changed', () => {
  const file = saveResults(0, {}, 'asked');
  expect(() => ResultsFile.open(file, { ...experiment, seed: 99 }, HEAD)).toThrow('(its file or its seed');
});
