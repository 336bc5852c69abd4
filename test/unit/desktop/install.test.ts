/** Checks that `npm ci` works without Python, make or a compiler. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const read = (name: string) => readFileSync(path.resolve(import.meta.dirname, '../../..', name), 'utf8');

it('runs no install scripts, and no dependency needs one', () => {
  expect(read('.npmrc')).toMatch(/^ignore-scripts=true$/m);
  const { packages } = JSON.parse(read('package-lock.json')) as {
    packages: Record<string, { hasInstallScript?: true }>;
  };
  // Only msgpackr-extract may have an install script, because its script just checks for a prebuilt binary.
  // Review any other package's script before you add the package here.
  expect(Object.keys(packages).filter((name) => packages[name]?.hasInstallScript)).toEqual([
    'node_modules/msgpackr-extract',
  ]);
});
