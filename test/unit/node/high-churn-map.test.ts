import { expect, it } from 'vitest';
import { HighChurnMap } from '../../../src-main/node/high-churn-map.ts';

it('HighChurnMap keeps long-lived entries in order while thousands are added and deleted', () => {
  const passing = new HighChurnMap<number, string>();
  for (let key = 0; key < 5_000; key++) {
    passing.set(key, `v${key}`);
    if (key % 2_000 !== 0) passing.delete(key);
  }
  expect(passing.values()).toEqual(['v0', 'v2000', 'v4000']);
  expect([passing.size, passing.get(2_000), passing.get(2_001)]).toEqual([3, 'v2000', undefined]);
});
