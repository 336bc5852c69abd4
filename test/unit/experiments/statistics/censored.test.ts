import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runGehanTest } from '../../../../src-main/experiments/statistics/gehan-test.ts';
import { computeQuantileInterval } from '../../../../src-main/experiments/statistics/quantiles.ts';
import { createSample, estimateQuantile } from '../../../../src-main/experiments/statistics/sample.ts';
import { testDistance, testPair } from '../../../../src-main/experiments/statistics/sample-tests.ts';

const { cases } = JSON.parse(readFileSync(new URL('censored-samples.json', import.meta.url), 'utf8'));
const upTo = (count, from = 1) => Array.from({ length: count }, (_, at) => from + at);

describe('samples with timeouts', () => {
  it.each(cases.map((one, at) => [at, one]))('agree with lifelines in case %i', (_, { rows, p }) => {
    const samples = rows.map(({ exact, bounds }) => createSample(exact, bounds));
    for (const [at, { quantiles }] of rows.entries())
      for (const [percent, value] of Object.entries(quantiles))
        expect(estimateQuantile(samples[at], Number(percent) / 100).value).toBe(value ?? Infinity);
    expect(runGehanTest(samples).chance).toBeCloseTo(p, 6);
  });

  it.each([6, 17, 100])('that all ended before the first of %i values change no interval', (count) => {
    for (const share of [0.1, 0.5, 0.9])
      expect(estimateQuantile(createSample(upTo(count), [0.5, 0.5]), share)).toMatchObject(
        computeQuantileInterval(upTo(count), share),
      );
  });

  it('differ completely if their values do not overlap', () => {
    const [short, long] = [createSample(upTo(50, 100), [20, 110]), createSample(upTo(50, 600), [52, 300])];
    expect(testPair(long, short)).toEqual({ larger: expect.closeTo(1, 9), chance: expect.closeTo(0, 9) });
    expect(testDistance(long, short)).toEqual({ distance: 1, chance: expect.closeTo(0, 9) });
  });

  it('have no distance beyond the range that both observed', () => {
    const cut = createSample(upTo(10), Array(10).fill(10.5));
    expect(testDistance(cut, createSample([...upTo(10), ...upTo(10, 11)])).distance).toBeCloseTo(0, 9);
  });

  it('show no difference if no trial finished', () => {
    expect(testPair(createSample([], [5, 6]), createSample([], [9]))).toEqual({ larger: 0.5, chance: 1 });
  });
});

describe('a latency that is a lower bound', () => {
  it('leaves the quantiles above it unknown', () => {
    const sample = createSample(upTo(20), [5.5], false);
    expect(estimateQuantile(sample, 0.1).value).toBe(3);
    expect(estimateQuantile(sample, 0.5)).toEqual({ value: Infinity, atLeast: 10, low: 5.5, high: 16 });
  });
});
