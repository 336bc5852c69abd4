/** Tests which commands print the stored trials of an experiment that has changed since. */
import { cpSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { countClaimTrials, findClaimChanges } from '../../../src-main/experiments/claims/claim-results.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';
import { getBuiltInExperimentPath, readExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../src-main/experiments/trials/results-file.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const ID = 'study/first';
const [study, scenario] = [folder.file('study.yaml'), folder.file('crash.yaml')];
const FILES = {
  [study]: `format: quorum-lab/experiment
version: 1
title: Crashes
scenario: ./${path.basename(scenario)}
with: { cluster: { nodes: <nodes> } }
grid: { nodes: [3, 5] }
seed: 1
trials: 4
quantiles: [50]
measures: [election, detection]`,
  [scenario]: `format: quorum-lab/scenario
version: 1
title: A crash
cluster: { nodes: 3, profile: raft-paper }
steps: [{ after: 1s, kill: leader }, { wait: leader elected }, { end: run }]`,
};

function writeFiles(from = '', to = ''): void {
  for (const [file, text] of Object.entries(FILES)) writeFileSync(file, text.replace(from, to));
}

/** Stores four trials per grid point, of which trial n took n ms, and edits the file. Returns the root of all results. */
function storeResults(source: string, assignments: string): string {
  const root = folder.file('results');
  const { experiment, text } = readExperiment(source);
  const results = ResultsFile.open(path.join(root, ID, 'results.db'), experiment, {
    text,
    versions: {},
    machine: {},
  });
  const rest = { seed: 1, failure: null, unmet: [], noise: null, trace: null };
  for (const point of experiment.chosen)
    results.add([1, 2, 3, 4].map((number) => ({ ...rest, point, number, readings: { election: number } })));
  results.finish(experiment.points.map(() => 4));
  results.close();
  const database = openDatabase(results.file);
  database.exec(`UPDATE experiment SET fingerprint = 'earlier', ${assignments}`);
  database.close();
  return root;
}

/** Returns the folder of results whose profile has changed. */
function storeStudy(assignment = `asked = json_set(asked, '$.profiles.raft-paper', 'earlier')`): string {
  writeFiles();
  return path.join(storeResults(study, assignment), ID);
}

it('prints a part of the stored trials without the file', async () => {
  const { stdout } = await callCli(
    'experiment',
    '--json',
    '--out',
    storeStudy(),
    '--only=nodes=5',
    '--trials=3',
  );
  expect(JSON.parse(stdout)).toMatchObject({
    points: [{ nodes: 5, trials: 3, max: 3 }],
    changed: [{ kind: 'profile', name: 'raft-paper' }],
  });
});

it('prints no old number for the file, and says how to see them', async () => {
  const out = storeStudy();
  const { code, stdout, stderr } = await callCli('experiment', study, '--out', out);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toMatch(
    /contains results of[^]*To print or export the stored results, run: .*experiment --out /,
  );
});

it('prints the trials of an interrupted experiment up to the first gap, and fails', async () => {
  const out = storeStudy('finished_at = NULL, pid = NULL; DELETE FROM trial WHERE point = 1 AND trial = 3');
  const { code, stdout, stderr } = await callCli('experiment', '--json', '--out', out);
  expect(JSON.parse(stdout).points).toMatchObject([{ trials: 4 }, { trials: 2, max: 2 }]);
  expect([code, stderr]).toEqual([1, expect.stringContaining('was interrupted after 7 trials')]);
});

it.each([
  ['--trials=5', 'has 4 of 5 trials for nodes=3'],
  ['--engine=process', 'no trial runs. Remove --engine'],
])('refuses %s without the file', async (flag, message) => {
  expect(await callCli('experiment', '--out', storeStudy(), flag)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});

it('names the folders that have results', async () => {
  const out = storeStudy();
  expect((await callCli('experiment', '--out', path.dirname(out))).stderr).toContain(`such as ${out}`);
});

it('tells the window that a built-in experiment has changed', async () => {
  const root = storeResults(
    getBuiltInExperimentPath('coordinated-omission'),
    `text = text || 'checkRules: true'`,
  );
  expect((await queryHandlers.outcome(root, { id: ID })).changed).toEqual([
    { kind: 'experiment', name: 'coordinated-omission' },
  ]);
});

it('names each change once for all experiments of a claim, and counts their trials', () => {
  writeFiles();
  const stored = path.join(
    storeResults(study, `asked = json_set(asked, '$.profiles.raft-paper', 'earlier')`),
    ID,
  );
  const root = folder.file('claims');
  for (const part of [1, 2]) cpSync(stored, path.join(root, `crashes.${part}`), { recursive: true });
  expect(findClaimChanges(root, 'crashes')).toEqual({ changed: [{ kind: 'profile', name: 'raft-paper' }] });
  expect(countClaimTrials(root, [{ claim: { id: 'crashes' } }])).toBe(16);
  expect(findClaimChanges(root, 'crash')).toEqual({});

  const released = path.join(
    import.meta.dirname,
    '../../golden/releases/00fe8b83/experiments/throughput/shard-1',
  );
  cpSync(released, path.join(root, 'crashes.3'), { recursive: true });
  expect(findClaimChanges(root, 'crashes').corrections?.measures).toEqual(['throughput']);
});

it('names the line of the field rows, and the list to read instead', async () => {
  writeFiles('seed: 1', 'rows: sizes');
  expect(await callCli('experiment', study)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/study\.yaml:7:1: .*remove the field "rows", and read "points"/),
  });
});
