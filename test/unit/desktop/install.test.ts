/** Checks that `npm ci` works on every system, without Python, make or a compiler. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const read = (name: string) => readFileSync(path.resolve(import.meta.dirname, '../../..', name), 'utf8');
const { packages } = JSON.parse(read('package-lock.json')) as {
  packages: Record<string, Record<string, unknown>>;
};

it('runs no install scripts, and no dependency needs one', () => {
  expect(read('.npmrc')).toMatch(/^ignore-scripts=true$/m);
  // Only msgpackr-extract may have an install script, because its script just checks for a prebuilt binary.
  // Review any other package's script before you add the package here.
  expect(Object.keys(packages).filter((name) => packages[name]?.hasInstallScript)).toEqual([
    'node_modules/msgpackr-extract',
  ]);
});

it('requires no package that is limited to some systems or CPUs', () => {
  const limited = Object.entries(packages).filter(([, { os, cpu, libc }]) => os ?? cpu ?? libc);
  expect(limited).not.toEqual([]);
  expect(limited.filter(([, { optional }]) => !optional).map(([name]) => name)).toEqual([]);
});

it.each(['README.md', '.github/CONTRIBUTING.md'])('%s has no command that PowerShell 5.1 rejects', (name) => {
  const commands = [...read(name).matchAll(/^```sh\n(.*?)^```/gms)].flatMap(([, block]) => block.split('\n'));
  expect(commands).toContain('npm ci');
  expect(commands.filter((command) => /&&|\|\||^\w+=|\\$| < /.test(command))).toEqual([]);
});
