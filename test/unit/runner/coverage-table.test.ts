import path from 'node:path';
import { expect, it } from 'vitest';
import { formatCoverage } from '../../runner/coverage-table.ts';

it('adds up lines by tree and folder, and omits folders without code', () => {
  const lines = (covered: number, total: number) => ({ lines: { covered, total } });
  const table = formatCoverage(path.resolve(), {
    total: lines(10, 50),
    [path.resolve('src/lab/a.ts')]: lines(10, 10),
    [path.resolve('src/lab/runs/b.ts')]: lines(0, 30),
    [path.resolve('src/main.ts')]: lines(0, 10),
    [path.resolve('src/types/c.ts')]: lines(0, 0),
  });
  expect(table.split('\n').slice(1)).toEqual(['  20.0%      50  src', '  25.0%      40  src/lab']);
});
