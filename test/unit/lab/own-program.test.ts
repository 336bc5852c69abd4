/** Tests that only the host can name the user's own program, and how its runs are planned. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseLink } from '../../../src-main/api/links.ts';
import { parseCall } from '../../../src-main/api/schemas.ts';
import { explainUnavailableExercise } from '../../../src-main/exercises/availability.ts';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { ChosenProgram } from '../../../src-main/lab/content/chosen-program.ts';
import { planRun, planScenario, planUserScenario } from '../../../src-main/lab/runs/run-plans.ts';
import { listSystemSummaries } from '../../../src-main/lab/content/system-list.ts';
import type { UserProgram } from '../../../src-main/node/node-messages.ts';
import { readMeasurableSystem } from '../../../src-main/scenarios/system-setup.ts';

const PROGRAM: UserProgram = {
  file: '/bin/python3',
  args: ['/home/raft.py'],
  name: 'raft.py',
  workload: 'lin-kv',
};
const RUN_ID = '0190a000-0000-7000-8000-000000000000';
const scenario = (cluster: string, more = ''): string =>
  `{ format: quorum-lab/scenario, version: 1, title: Mine, ${more}
    cluster: { nodes: 3, profile: workshop, ${cluster} }, steps: [{ end: run }] }`;

it.each([
  ['startRun', { nodes: 3, profile: 'workshop' }],
  ['startScenario', { name: 'leader-crash' }],
  ['startOwnScenario', { file: 'mine.yaml', text: '' }],
  ['planAgain', { runId: RUN_ID }],
  ['runAgain', { runId: RUN_ID }],
])('%s takes the id of a program, but no path and no arguments', (method, params) => {
  const call = (more: object) => () => parseCall(method, { ...params, system: 'program', ...more });
  expect(call({ program: RUN_ID })).not.toThrow();
  for (const program of ['./raft', 'raft', PROGRAM]) expect(call({ program })).toThrow('never by a path');
  for (const field of ['bin', 'args']) expect(call({ [field]: ['./raft'] })).toThrow('Unrecognized key');
});

it('knows only the id that it issued, and reveals no path', () => {
  const chosen = new ChosenProgram({ program: PROGRAM });
  expect(chosen.summary).toEqual({ id: expect.any(String) as string, name: 'raft.py' });
  expect(chosen.find(chosen.summary?.id)).toBe(PROGRAM);
  expect(chosen.find(undefined)).toBeUndefined();
  expect(() => chosen.find(RUN_ID)).toThrow('does not know this program');
  expect(() => parseCall('chooseProgram', { file: './raft' })).toThrow('Unrecognized key');
});

it('gives a browser without --bin the remedy', async () => {
  const chosen = new ChosenProgram({});
  const systems = await listSystemSummaries(chosen.missing);
  expect(systems.find(({ needsProgram }) => needsProgram)?.missing).toContain('serve --bin PROGRAM');
  await expect(chosen.choose()).rejects.toThrow('serve --bin PROGRAM');
});

it('runs a script from the file dialog with its interpreter, and keeps it if the next dialog is cancelled', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'own-program-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'raft.mjs');
  writeFileSync(file, '');
  const answers = [file];
  const chosen = new ChosenProgram({ programDialog: () => Promise.resolve(answers.pop()) });
  const summary = await chosen.choose();
  expect(await chosen.choose()).toBeNull();
  expect(chosen.find(summary?.id)).toMatchObject({ args: [file], name: 'raft.mjs' });
});

it('plans a cluster and a stage with the program, and records only its name', async () => {
  const { header, program, leftOut } = await planRun(
    { nodes: 3, profile: 'workshop', system: 'program' },
    PROGRAM,
  );
  expect(header).toMatchObject({ title: '3 raft.py nodes', nodes: ['n0', 'n1', 'n2'] });
  expect([program, leftOut]).toEqual([PROGRAM, undefined]);
  expect(JSON.stringify(header)).not.toMatch(/\/home\/raft|python3/);
  const stage = scenario('system: program', 'stage: { hint: Flush, section: none, workload: echo },');
  expect((await planUserScenario('stage.yaml', stage, {}, PROGRAM)).program).toMatchObject({
    workload: 'echo',
    withoutServices: true,
  });
  await expect(planScenario('leader-crash', {}, PROGRAM)).rejects.toThrow('cannot run your own program');
});

it('lets no scenario or link name a program', async () => {
  await expect(planUserScenario('mine.yaml', scenario('system: program'))).rejects.toThrow(
    'no file can name one',
  );
  await expect(planUserScenario('mine.yaml', scenario('system: ./raft'))).rejects.toThrow('unknown system');
  for (const field of ['bin', 'program']) {
    await expect(
      planUserScenario('mine.yaml', scenario(`system: program, ${field}: ./raft`), {}, PROGRAM),
    ).rejects.toThrow(field);
    await expect(
      planUserScenario('mine.yaml', scenario('system: program', `${field}: ./raft,`), {}, PROGRAM),
    ).rejects.toThrow(field);
  }
  expect(parseLink(`quorum-lab://run/${RUN_ID}/timeline?bin=./raft&program=./raft&finding=first`)).toEqual({
    runId: RUN_ID,
    view: 'timeline',
    finding: 'first',
  });
});

it('lets no exercise name a program or run the chosen one', async () => {
  const text = readFileSync('resources/exercises/duel.yaml', 'utf8');
  expect(() => parseExercise('duel.yaml', text.replace('cluster:', 'cluster:\n    bin: ./raft'))).toThrow(
    'bin',
  );
  const { setup, ...exercise } = parseExercise('duel.yaml', text);
  const changed = { ...exercise, setup: { ...setup, cluster: { nodes: 3, system: 'program' } } };
  expect(await explainUnavailableExercise(changed)).toBe('An exercise cannot run your own program.');
  expect(() => parseCall('startExercise', { name: 'duel', program: RUN_ID })).toThrow('Unrecognized key');
});

it('refuses experiments', () => {
  expect(() => readMeasurableSystem('program')).toThrow(
    'Experiments and benchmarks cannot run your own program',
  );
});
