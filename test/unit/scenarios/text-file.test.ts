import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createScratchFolder } from '../../../src-main/runtime/scratch.ts';
import { readText } from '../../../src-main/scenarios/text-file.ts';

it.each([
  ['a', 'utf8'],
  ['語', 'utf8'],
  ['a', 'utf16le'],
])('accepts a text of %s in %s up to the limit, and no more', (character, encoding) => {
  const { folder, remove } = createScratchFolder('text');
  onTestFinished(remove);
  const file = path.join(folder, 'long.yaml');
  const text = character.repeat(100_000);
  writeFileSync(file, `\uFEFF${text}`, encoding);
  expect(readText(file, 100_000)).toBe(text);
  expect(() => readText(file, 99_999)).toThrow(`${file}: the file is too large`);
});

it.skipIf(process.platform === 'win32')('stops reading a file without an end', () => {
  expect(() => readText('/dev/zero')).toThrow('the limit is 1048576 bytes');
});
