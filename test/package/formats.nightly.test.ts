import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';

const script = path.resolve(import.meta.dirname, '../../src-main/desktop/packaging/package.ts');
const foreign = process.platform === 'linux' ? 'dmg' : 'deb';

it.each([
  [[], /^Specify a package format: .*npm \| deb/],
  [['npm', 'floppy'], /^Unknown package format "floppy"\. Usage: .*npm \| deb/],
  [[foreign], new RegExp(`^The "${foreign}" package can only be built on \\w+\\.`)],
])('rejects %j with a one-line error before building anything', (names, sentence) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...names], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toMatch(sentence);
  expect(stderr.trim().split('\n')).toHaveLength(1);
});

it('names a missing tool and the package that provides it', () => {
  const environment = { ...process.env, PATH: path.dirname(script) };
  const { status, stderr } = spawnSync(process.execPath, [script, 'exe'], {
    encoding: 'utf8',
    env: environment,
  });
  expect(status).toBe(2);
  expect(stderr).toMatch(
    process.platform === 'darwin' ? /built on Linux or Windows/ : /needs makensis.*nsis/,
  );
});

it('--help prints the usage and exits with 0', () => {
  const { status, stdout } = spawnSync(process.execPath, [script, '--help'], { encoding: 'utf8' });
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Usage: .*npm \| deb[^]*QUORUM_LAB_ELECTRON=/);
});
