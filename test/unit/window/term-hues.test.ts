/** Tests the colours of terms on the page of given logs. */
import { expect, it } from 'vitest';
import { assignTermHues } from '../../../src-renderer/features/given-logs/term-hues.ts';

it.each([[[1, 2, 3, 4, 5, 6, 7, 8]], [[1, 9, 17, 25, 33, 41, 49, 2]]])(
  'gives the terms %j different colours',
  (terms) => {
    expect([...assignTermHues([...terms, ...terms]).values()].sort()).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  },
);

it('keeps the colours of the Cluster view where it can', () => {
  expect(Object.fromEntries(assignTermHues([1, 9, 10, 12]))).toEqual({ 1: 1, 9: 3, 10: 2, 12: 4 });
});
