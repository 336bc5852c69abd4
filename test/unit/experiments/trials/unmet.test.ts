import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ExperimentResultsDatabase } from '../../../../src-main/experiments/results/saved-results.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../../src-main/experiments/trials/results-file.ts';
import { addRuleVerdicts } from '../../../../src-main/experiments/trials/rule-checks.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';

const text = `format: quorum-lab/experiment
version: 1
title: Two expectations that contain a colon
engine: simulation
scenario:
  cluster: { nodes: 3, profile: etcd }
  steps:
    - put: { key: x, value: 'owner: a' }
    - get: { key: x, value: 'owner: b' }
    - get: { key: x, value: 'owner: c' }
    - end: run
trials: 2
quantiles: [50]
measures: [unavailable]
`;

it('keeps expectations with a colon whole, also in a file that has only their sentences', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-unmet-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const file = path.join(folder, 'results.db');
  const experiment = parseExperiment('test.yaml', text, null);
  const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
  const trial = await runSimulatedTrial(experiment, { point: 0, number: 1 });
  results.add([addRuleVerdicts(trial, [{ id: 'election-safety', verdict: 'violated' }])]);
  const [written] = results.read(0, 1);
  results.close();
  expect(written?.unmet).toMatchObject([
    { text: 'the read of x returns "owner: b"' },
    { text: 'the read of x returns "owner: c"' },
    { rule: 'election-safety' },
  ]);
  openDatabase(file).exec('ALTER TABLE trial DROP COLUMN unmet_details; PRAGMA user_version = 1').close();
  const older = new ExperimentResultsDatabase(file);
  onTestFinished(() => older.close());
  expect(older.read(0, 1)[0]?.unmet).toEqual(written?.unmet);
});
