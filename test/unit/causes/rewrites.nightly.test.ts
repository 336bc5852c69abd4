/** A few seeds of `npm run campaign -- rewrites`. */
import { expect, it } from 'vitest';
import { compareRewrites } from '../../outages/compare-rewrites.ts';

it.each([2, 5, 7])('rewriting scenario %i changes no answer', async (seed) => {
  expect(await compareRewrites(seed)).toEqual([]);
});
