import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';

const script = path.resolve(import.meta.dirname, '../../src-main/desktop/packaging/package.ts');
const foreign = process.platform === 'linux' ? 'dmg' : 'deb';

it.each([
  [[], /^Say what to make: .*npm \| deb/],
  [['npm', 'floppy'], /^There is no package "floppy": .*npm \| deb/],
  [[foreign], new RegExp(`^The package "${foreign}" is made on \\w+\\.`)],
])('where %j cannot be made one sentence says why, before anything is built', (names, sentence) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...names], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toMatch(sentence);
  expect(stderr.trim().split('\n')).toHaveLength(1);
});

it('where a program is missing it is named, with what brings it', () => {
  const environment = { ...process.env, PATH: path.dirname(script) };
  const { status, stderr } = spawnSync(process.execPath, [script, 'exe'], {
    encoding: 'utf8',
    env: environment,
  });
  expect(status).toBe(2);
  expect(stderr).toMatch(process.platform === 'darwin' ? /made on Linux or Windows/ : /needs makensis.*nsis/);
});

it('--help prints the usage and exits with 0', () => {
  const { status, stdout } = spawnSync(process.execPath, [script, '--help'], { encoding: 'utf8' });
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Usage: .*npm \| deb[^]*QUORUM_LAB_ELECTRON=/);
});
