import { expect, it } from 'vitest';
import { placeFaultLabels } from '../../../src-renderer/components/charts/fault-labels.ts';
import fc from '../../support/fast-check.ts';

const AREA = { left: 0, right: 100, measure: (text: string) => text.length };

function place(rows: number, starts: Record<string, number>): string[] {
  return placeFaultLabels(
    Object.entries(starts).map(([title, x]) => ({ title, x })),
    { ...AREA, rows },
  ).map(({ text, left, row }) => `${text} at ${left}, row ${row}`);
}

it('labels a fault that starts below the label of another, and one at the right edge', () => {
  expect(place(3, { 'slow disk': 10, partition: 15, kill: 99 })).toEqual([
    'slow disk at 10, row 0',
    'partition at 15, row 1',
    'kill at 95, row 0',
  ]);
});

it('names two faults in one label, and counts more, if no row is free', () => {
  expect(place(1, { 'n1 down': 5, 'n4 down': 5, a: 50, b: 50, c: 51 })).toEqual([
    'n1 down; n4 down at 5, row 0',
    '3 faults at 50, row 0',
  ]);
});

it('leaves out no fault, and keeps the labels apart and inside the chart', async () => {
  const start = fc.record({ title: fc.string({ minLength: 1, maxLength: 30 }), x: fc.nat(100) });
  await fc.assert(
    fc.property(fc.array(start, { size: 'medium' }), fc.integer({ min: 1, max: 3 }), (starts, rows) => {
      const labels = placeFaultLabels(starts, { ...AREA, rows });
      expect(labels.flatMap(({ faults }) => faults)).toEqual(starts.toSorted((a, b) => a.x - b.x));
      for (const [index, { left, right, row }] of labels.entries()) {
        expect(left >= 0 && right <= 100 && row < rows).toBe(true);
        expect(labels.slice(0, index).filter((other) => other.row === row && other.right > left)).toEqual([]);
      }
    }),
  );
});
