/** Tests the stored results of the stages: which one counts, when it is outdated, and unreadable files. */
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseCall } from '../../../src-main/api/schemas.ts';
import type { StoredStageOutcome } from '../../../src-main/api/stage-types.ts';
import { ChosenProgram } from '../../../src-main/lab/content/chosen-program.ts';
import { hash, readProgramFiles } from '../../../src-main/lab/stages/program-files.ts';
import {
  getProgramKey,
  StageRecordStore,
  type StageRecord,
} from '../../../src-main/lab/stages/stage-records.ts';
import { StageService } from '../../../src-main/lab/stages/stage-service.ts';
import { getAppVersion } from '../../../src-main/runtime/version.ts';
import { listStages } from '../../../src-main/scenarios/scenario.ts';
import { createTestDataRoot } from './test-data-root.ts';

const [FIRST, SECOND] = listStages();
const RUN_ID = '0190a000-0000-7000-8000-000000000000';
const OTHER_RUN_ID = '0190a000-0000-7000-8000-000000000001';
const SAMPLE = path.join(import.meta.dirname, '../../golden/stage-results/v1.json');

function setUp() {
  const folder = mkdtempSync(path.join(tmpdir(), 'stage-results-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const root = createTestDataRoot(folder);
  const edit = (name: string, text: string): string => {
    const file = path.join(folder, 'my raft', name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  };
  const script = edit('raft.mjs', 'import "./lib/log.mjs";');
  edit('lib/log.mjs', '');
  const program = { file: '/bin/node', args: [script] };
  const key = getProgramKey(program);
  const saved = new Set<string>();
  const service = new StageService(root, new ChosenProgram({}), {
    assertNoCluster: () => undefined,
    has: (runId) => saved.has(runId),
    openFile: () => Promise.resolve(OTHER_RUN_ID),
    changed: () => undefined,
  });
  let seconds = 0;
  /** Each result has its own store, as if another process wrote it. */
  const record = (outcome: StoredStageOutcome, more: Partial<StageRecord> = {}): void =>
    new StageRecordStore(root.stages).write({
      lab: getAppVersion(),
      program,
      files: readProgramFiles([script]),
      stage: FIRST.name,
      stageHash: hash(FIRST.text),
      outcome,
      reason: null,
      notices: [],
      nodes: [],
      finishedAt: new Date(++seconds * 1000).toISOString(),
      trace: { runId: RUN_ID, file: path.join(folder, 'run.qlab'), atMs: 1.5 },
      ...more,
    });
  const first = () => service.describe(key).stages[0].result;
  return { root, script, key, saved, service, edit, record, first };
}

it('lists the stages and the first commands before any result exists', () => {
  const { stages, firstCommands, ...rest } = setUp().service.describe();
  expect(stages.map(({ name, result }) => [name, result])).toEqual(
    listStages().map(({ name }) => [name, null]),
  );
  expect(firstCommands.join('\n')).toMatch(/starter javascript\n.*test --stages/);
  expect(rest).toMatchObject({ programs: [], passed: 0, next: FIRST.name, problems: [] });
});

it('keeps the results of several writers, separately for each command', () => {
  const { record, service, key, script } = setUp();
  const other = { file: '/bin/node', args: [script, '--fast'] };
  record('passed');
  record('failed', { program: other });
  record('passed', { stage: SECOND.name, stageHash: hash(SECOND.text), program: { file: script, args: [] } });
  expect(service.describe(key).passed).toBe(2);
  const { passed, next, programs } = service.describe(getProgramKey(other));
  expect([passed, next, programs.length]).toEqual([0, FIRST.name, 2]);
  expect(programs.find(({ label }) => label === 'raft.mjs --fast')?.command).toMatch(
    /test --stages --bin \/bin\/node -- ['"].*my raft.raft\.mjs['"] --fast$/,
  );
});

it.each<[StoredStageOutcome[], StoredStageOutcome, boolean]>([
  [['passed', 'failed'], 'failed', false],
  [['failed', 'passed'], 'passed', false],
  [['passed', 'violated'], 'violated', false],
  [['violated', 'failed', 'passed'], 'violated', true],
  [['passed', 'inconclusive'], 'passed', false],
  [['inconclusive'], 'inconclusive', false],
])('after %j on the same files, shows %s', (outcomes, outcome, passedLater) => {
  const { record, first, service } = setUp();
  for (const one of outcomes) record(one);
  expect(first()).toMatchObject({ outcome, passedLater, outdated: null });
  expect(service.describe().passed).toBe(outcome === 'passed' ? 1 : 0);
});

it('replaces a violation with the pass of an edited program', () => {
  const { record, first, edit } = setUp();
  record('violated');
  edit('raft.mjs', 'fixed');
  expect(first()).toMatchObject({
    outcome: 'violated',
    outdated: 'raft.mjs has changed since the last run.',
  });
  record('passed');
  expect(first()).toMatchObject({ outcome: 'passed', outdated: null });
});

it('counts no pass while a file that the script may import differs', () => {
  const { record, first, edit, service, script } = setUp();
  edit('notes.txt', '');
  record('passed');
  edit('notes.txt', 'not code');
  expect(service.describe().passed).toBe(1);
  edit('lib/log.mjs', 'changed');
  expect([service.describe().passed, first()?.outdated]).toEqual([
    0,
    'log.mjs has changed since the last run.',
  ]);
  edit('lib/log.mjs', '');
  expect(service.describe().passed).toBe(1);
  rmSync(script);
  expect(service.describe().passed).toBe(0);
});

it.each([
  [{ stageHash: hash('an older stage') }, 'The stage has changed'],
  [{ lab: '0.0.0' }, 'another version'],
])('counts no pass with %j', (more, reason) => {
  const { record, first, service } = setUp();
  record('passed', more);
  expect([service.describe().passed, first()?.outdated]).toEqual([0, expect.stringContaining(reason)]);
});

it.each([
  ['{"format": "quorum-lab/st', 'is damaged'],
  ['{"format": "quorum-lab/stage-result", "version": 1}', 'is damaged'],
  ['{"format": "quorum-lab/stage-result", "version": 2}', 'a newer version'],
])('reports the file %s, shows the other results, and never overwrites it', (text, problem) => {
  const { record, service, root, key } = setUp();
  record('passed', { stage: SECOND.name, stageHash: hash(SECOND.text) });
  const folder = path.join(root.stages, key);
  writeFileSync(path.join(folder, `${FIRST.name}.passed.json`), text);
  expect(service.describe()).toMatchObject({ passed: 1, problems: [expect.stringContaining(problem)] });
  record('passed');
  expect(service.describe()).toMatchObject({ passed: 2, problems: [] });
  expect(readdirSync(folder).map((name) => readFileSync(path.join(folder, name), 'utf8'))).toContain(text);
});

it('reads a result of version 1', () => {
  const { root, key } = setUp();
  mkdirSync(path.join(root.stages, key), { recursive: true });
  copyFileSync(SAMPLE, path.join(root.stages, key, 'elects.failed.json'));
  const { format: _, version: __, ...stored } = JSON.parse(readFileSync(SAMPLE, 'utf8'));
  expect(new StageRecordStore(root.stages).read(key)).toEqual({ records: [stored], problems: [] });
});

it('opens the trace of a result, unless it was deleted or replaced', async () => {
  const { record, service, key, saved, root } = setUp();
  record('failed');
  const open = () => service.openTrace({ key, stage: FIRST.name, outcome: 'failed' });
  await expect(open()).rejects.toThrow('deleted or replaced');
  writeFileSync(path.join(root.folder, 'run.qlab'), 'another run');
  await expect(open()).rejects.toThrow('deleted or replaced');
  saved.add(RUN_ID);
  expect(await open()).toEqual({ runId: RUN_ID, atNs: 1_500_000 });
});

it('moves cleared results to the trash', () => {
  const { record, service, key, root } = setUp();
  record('passed');
  service.clear(key);
  expect([service.describe().programs, readdirSync(root.trash).length]).toEqual([[], 1]);
});

it('never runs a program that only a stored result names', () => {
  const { record, service, key, script } = setUp();
  record('passed');
  expect(service.describe().programs).toEqual([expect.not.objectContaining({ id: expect.anything() })]);
  for (const program of [key, script, undefined])
    expect(() => parseCall('runStages', { program })).toThrow('program');
  expect(() => service.run({ program: RUN_ID })).toThrow('does not know this program');
  expect(() => parseCall('clearStageResults', { key: '../runs' })).toThrow('key');
});
