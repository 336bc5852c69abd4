import { spawnSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { SCRIPTS } from '../../runner/scripts.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const dispatch = (...args: string[]) =>
  spawnSync(process.execPath, ['test/runner/dispatch.ts', ...args], { cwd: root, encoding: 'utf8' });

it.each([
  ['campaign', []],
  ['rewrite', ['constructor']],
] as const)('%s %j lists the names and fails', (command, args) => {
  const { status, stderr } = dispatch(command, ...args);
  expect(status).toBe(2);
  expect(stderr.match(/(?<=^ {2})\w+/gm)).toEqual(Object.keys(SCRIPTS[command]));
});

it('passes the arguments to the script, and exits with its code', () => {
  const { status, stderr } = dispatch('campaign', 'kills', '1', 'no such part');
  expect(status).toBe(2);
  expect(stderr).toContain('Unknown part "no such part"');
});

it('gives a campaign a new seed and prints it, unless the seed is given', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const printSeed = (given) => {
    vi.stubEnv('QUORUM_LAB_SEED', given);
    return /QUORUM_LAB_SEED=(\d+)/.exec(dispatch('campaign', 'kills', '1', 'no such part').stderr)[1];
  };
  expect(printSeed('42')).toBe('42');
  expect(new Set(['', '', ''].map(printSeed)).size).toBeGreaterThan(1);
});

it('runs only files that exist', () => {
  const words = Object.values(SCRIPTS).flatMap((scripts) => Object.values(scripts).flatMap(({ run }) => run));
  expect(words.filter((word) => word.includes('/') && !existsSync(path.join(root, word)))).toEqual([]);
});

it('has every name that the documents and the scheduled workflow use', () => {
  const cited = globSync(['README.md', '.github/*.md', '{resources,test}/**/*.md'], { cwd: root }).flatMap(
    (file) => read(file).match(/(?<=npm run (?:-s )?)(?:campaign|rewrite) -- [a-z]+/g) ?? [],
  );
  const { campaign } = parse(read('.github/workflows/campaigns.yml')).jobs.campaign.strategy.matrix;
  const scheduled = campaign.map((words: string) => `campaign -- ${words.split(' ')[0]}`);
  const known = Object.entries(SCRIPTS).flatMap(([command, scripts]) =>
    Object.keys(scripts).map((name) => `${command} -- ${name}`),
  );
  expect(cited).not.toEqual([]);
  expect([...cited, ...scheduled].filter((name) => !known.includes(name))).toEqual([]);
});
