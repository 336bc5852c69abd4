/** The runner names some test files. A name that no longer matches a file would be ignored silently. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ALONE, LONGEST } from '../../runner/named-files.ts';

const root = path.resolve(import.meta.dirname, '../../..');

it('names only test files that exist', () => {
  const files = [...ALONE, ...LONGEST];
  expect(files.filter((file) => !existsSync(path.join(root, file)))).toEqual([]);
});
