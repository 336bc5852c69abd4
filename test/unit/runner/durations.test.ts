import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { longestFileLines, storeDurations } from '../../runner/durations.ts';
import { writeTree } from '../../support/write-tree.ts';

const file = path.join(writeTree({}), 'results/durations.json');

it('stores the latest duration of every file, longest first', () => {
  storeDurations({ a: 1, b: 2 }, file);
  storeDurations({ a: 3, c: 0.5 }, file);
  expect(Object.entries(JSON.parse(readFileSync(file, 'utf8'))).join(' ')).toBe('a,3 b,2 c,0.5');
});

it('lists the ten longest files', () => {
  const lines = longestFileLines(
    Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`f${index}`, index])),
  );
  expect([lines.length, lines[1], lines.at(-1)]).toEqual([11, '   11.0 s  f11', '    2.0 s  f2']);
});
