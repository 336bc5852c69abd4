/** `npm ci` must work without Python, make or a compiler. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const read = (name: string) => readFileSync(path.resolve(import.meta.dirname, '../../..', name), 'utf8');

it('runs no install scripts, and no dependency needs one', () => {
  expect(read('.npmrc')).toMatch(/^ignore-scripts=true$/m);
  const { packages } = JSON.parse(read('package-lock.json')) as {
    packages: Record<string, { hasInstallScript?: true }>;
  };
  // The script of msgpackr-extract only checks for its prebuilt binary. Review any other package before you add it here.
  expect(Object.keys(packages).filter((name) => packages[name]?.hasInstallScript)).toEqual([
    'node_modules/msgpackr-extract',
  ]);
});
