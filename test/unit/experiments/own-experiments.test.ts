import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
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

it('an experiment of one’s own joins those of the lab, and a later file of its name takes its place', async () => {
  expect(queryHandlers.keep(root, { file: 'My study.yml', text })).toMatchObject({ name: 'my-study' });
  expect(queryHandlers.keep(root, { file: 'my-study.yaml', text: text.replace('10', '20') })).toMatchObject({
    name: 'my-study',
  });
  expect(await own()).toMatchObject([{ name: 'my-study', title: 'My own study', trials: 20, flaw: null }]);
  await queryHandlers.remove(root, { name: 'my-study' });
  expect(await own()).toEqual([]);
});

it('never takes the name of one of the lab’s, nor a place outside its folder', () => {
  expect(queryHandlers.keep(root, { file: 'election-latency.yaml', text })).toMatchObject({
    name: 'own-election-latency',
  });
  expect(queryHandlers.keep(root, { file: 'claims.yaml', text })).toMatchObject({ name: 'own-claims' });
  expect(queryHandlers.keep(root, { file: '../../Ünder.yaml', text })).toMatchObject({ name: 'under' });
  expect(existsSync(path.join(root, 'under.yaml'))).toBe(true);
  expect(() => queryHandlers.remove(root, { name: 'election-latency' })).toThrow(
    /no experiment .* of your own/,
  );
});

it('never takes the place of one whose name differs in what an address cannot hold', async () => {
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

it('is refused with its place where it is wrong, and reads no other file of this machine', () => {
  const keep = (wrong: string): unknown => queryHandlers.keep(root, { file: 'a.yaml', text: wrong });
  expect(() => keep(text.replace('trials', 'trails'))).toThrow(/^a\.yaml:5:1: unknown field "trails"/);
  for (const other of ['./mine.yaml', '/etc/hostname'])
    expect(() => keep(text.replace('leader-crash', other))).toThrow(/^a\.yaml:4:11: .* did not come along/);
  expect(existsSync(path.join(root, 'a.yaml'))).toBe(false);
});

it('is listed with its flaw where it can be read no more', async () => {
  writeFileSync(path.join(root, 'old.yaml'), text.replace('version: 1', 'version: 9'));
  expect(await own()).toMatchObject([
    { name: 'old', flaw: expect.stringMatching(/^old\.yaml:2:10: /) as string },
  ]);
});

it('two ranges of election timeouts make an experiment, which is kept like a file', async () => {
  const ranges = [
    { minMs: 150, maxMs: 300 },
    { minMs: 25, maxMs: 26.5 },
  ];
  expect(queryHandlers.compareTimeouts(root, { ranges })).toMatchObject({
    ...{ name: 'timeouts-150-300-and-25-26-5', title: 'Election timeouts of 150-300 and 25-26.5 ms' },
    ...{ trials: 200, points: { simulation: 2 }, isOwn: true, flaw: null },
  });
  expect(await own()).toHaveLength(1);
});
