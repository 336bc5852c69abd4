import { describe, expect, it } from 'vitest';
import { estimateGrowthExponent } from '../../../../src-main/experiments/statistics/growth.ts';

describe('the growth exponent', () => {
  it('is 1 for linear and 2 for quadratic growth, whatever the constant factor', () => {
    const of = (y: (x: number) => number) =>
      estimateGrowthExponent([2, 4, 6, 8].map((x) => ({ x, y: y(x) })));
    expect(of((x) => 3 * x)).toBeCloseTo(1, 12);
    expect(of((x) => 0.5 * x * x)).toBeCloseTo(2, 12);
    expect(of(() => 7)).toBeCloseTo(0, 12);
  });

  it('is NaN for a single point, or if a value is zero', () => {
    expect(estimateGrowthExponent([{ x: 2, y: 4 }])).toBeNaN();
    expect(
      estimateGrowthExponent([
        { x: 2, y: 0 },
        { x: 4, y: 3 },
      ]),
    ).toBeNaN();
  });
});
