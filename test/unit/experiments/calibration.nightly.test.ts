import { describe, expect, it } from 'vitest';
import {
  computeModelError,
  readComparisons,
} from '../../../src-main/experiments/calibration/model-errors.ts';
import { CASES, getErrorLimit, PLAN_CASE_TRIALS } from '../../calibration/cases.ts';
import { simulateCase } from '../../calibration/measure.ts';
import { isFullSize } from '../../support/full-size.ts';

/** One case for each system and quantity. The others repeat them in other layouts, or with other stalls. */
const SAMPLE = [
  'etcd-election-three-zones',
  'etcd-write-far-clients',
  'etcd-stall-1300',
  'consul-election',
  'nomad-election',
  'nomad-failover-3-members-sync-400',
];

describe('a simulated profile', () => {
  it.each(CASES.filter(({ id }) => isFullSize || SAMPLE.includes(id)))(
    'is close to the stored trials of the real system: $id',
    async (one) => {
      const stored = readComparisons().find(({ id }) => id === one.id)!;
      expect(stored.realValues).toHaveLength('request' in one ? PLAN_CASE_TRIALS : 30);

      const { error } = computeModelError({ ...stored, ...(await simulateCase(one)) });

      expect(Math.abs(error)).toBeLessThanOrEqual(getErrorLimit(one));
      // Other random draws move the result a little. If it moves further, run `npm run rewrite -- calibration`.
      expect(Math.abs(error - computeModelError(stored).error)).toBeLessThan(
        one.quantity === 'stall' ? 8 : 4,
      );
    },
  );
});
