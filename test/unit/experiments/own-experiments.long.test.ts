import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { buildTimeoutExperiment } from '../../../src-main/experiments/trials/timeout-experiment.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';

const text = `format: quorum-lab/experiment
version: 1
title: My own study
scenario: leader-crash
trials: 10
quantiles: [50]
measures: [election]
`;
let root: string;
beforeEach(() => (root = mkdtempSync(path.join(tmpdir(), 'quorum-lab-own-'))));
afterEach(() => rmSync(root, { recursive: true }));

async function own(): Promise<object[]> {
  return (await queryHandlers.experiments(root, {})).filter(({ isOwn }) => isOwn);
}

it('adds a user’s experiment to the list, and keeps it when another file has the same name', async () => {
  expect(queryHandlers.keep(root, { file: 'My study.yml', text })).toMatchObject({ name: 'my-study' });
  expect(queryHandlers.keep(root, { file: 'my-study.yaml', text: text.replace('10', '20') })).toMatchObject({
    name: 'my-study-2',
  });
  expect(await own()).toMatchObject([
    { name: 'my-study', title: 'My own study', trials: 10, flaw: null },
    { name: 'my-study-2', trials: 20 },
  ]);
});

it('never reuses the name of a shipped experiment, and never writes outside its folder', () => {
  expect(queryHandlers.keep(root, { file: 'election-latency.yaml', text })).toMatchObject({
    name: 'own-election-latency',
  });
  expect(queryHandlers.keep(root, { file: 'claims.yaml', text })).toMatchObject({ name: 'own-claims' });
  expect(queryHandlers.keep(root, { file: '../../Ünder.yaml', text })).toMatchObject({ name: 'under' });
  expect(existsSync(path.join(root, 'under.yaml'))).toBe(true);
});

it('keeps experiments apart whose names differ only in characters that an id cannot contain', async () => {
  const long = 'a study of elections in large clusters under heavy load, with ';
  const files = [
    '選挙.yaml',
    '投票.yaml',
    '投票 2.yaml',
    '選挙 2.yaml',
    `${long}PreVote.yaml`,
    `${long}leases.yaml`,
  ];
  const names = files.map((file) => (queryHandlers.keep(root, { file, text }) as { name: string }).name);
  expect(new Set(names).size).toBe(files.length);
  for (const name of names) expect(name).toMatch(/^[a-z0-9-]{1,60}$/);
  expect(queryHandlers.keep(root, { file: '選挙.yml', text })).toMatchObject({ name: names[0] });
  expect(await own()).toHaveLength(files.length);
});

it('rejects an invalid experiment with the position of the error, and reads no other local file', () => {
  const keep = (wrong: string): unknown => queryHandlers.keep(root, { file: 'a.yaml', text: wrong });
  expect(() => keep(text.replace('trials', 'trails'))).toThrow(/^a\.yaml:5:1: unknown field "trails"/);
  for (const other of ['./mine.yaml', '/etc/hostname'])
    expect(() => keep(text.replace('leader-crash', other))).toThrow(
      /^a\.yaml:4:11: cannot load the scenario file/,
    );
  expect(existsSync(path.join(root, 'a.yaml'))).toBe(false);
});

it('lists an experiment that can no longer be parsed, with its error', async () => {
  writeFileSync(path.join(root, 'old.yaml'), text.replace('version: 1', 'version: 9'));
  expect(await own()).toMatchObject([
    { name: 'old', flaw: expect.stringMatching(/^old\.yaml:2:10: /) as string },
  ]);
});

it('creates an experiment from two election timeout ranges, and stores it like a file', async () => {
  const ranges = [
    { minMs: 150, maxMs: 300 },
    { minMs: 25, maxMs: 26.5 },
  ];
  expect(queryHandlers.compareTimeouts(root, { ranges })).toMatchObject({
    // The generated experiment has no published curves.
    description: expect.not.stringContaining('published') as string,
    name: 'timeouts-150-300-and-25-26-5',
    title: 'Election timeouts of 150-300 and 25-26.5 ms, heartbeat 12.5 ms',
    trials: 200,
    points: { simulation: 2 },
    isOwn: true,
    flaw: null,
  });
  expect(await own()).toHaveLength(1);
});

it('compares two timeout ranges at the same heartbeat interval', () => {
  const { text } = buildTimeoutExperiment([
    { minMs: 1000, maxMs: 2000 },
    { minMs: 150, maxMs: 300 },
  ]);
  expect(text.match(/heartbeatMs: 75\s+crash: 150ms to 225ms/g)).toHaveLength(2);
});

it('offers a file whose trials and engine the form can correct', async () => {
  const flawed = `${text.replace('[50]', '[99]')}with: { engines: [process] }\n`;
  writeFileSync(path.join(root, 'flawed.yaml'), flawed);
  expect(await own()).toMatchObject([{ name: 'flawed', engine: 'process', flaw: null }]);
});
