import { describe, expect, it } from 'vitest';
import {
  computeSplitVoteProbability,
  computeExpectedTermsToElect,
} from '../../../src-main/experiments/split-votes/closed-form.ts';
import { countSplitVotes } from '../../../src-main/experiments/split-votes/count-splits.ts';
import { hasSplitVoteInFirstElection } from '../../../src-main/experiments/split-votes/first-election.ts';
import { computeClopperPearsonInterval } from '../../../src-main/experiments/statistics/binomial.ts';

describe('the probability of a split vote in the first election', () => {
  it.each([
    [5, 4, 0.01, 0.0006],
    [5, 4, 0.1, 0.0523],
    [5, 4, 0.2, 0.1808],
    [5, 3, 0.2, 0.488],
    [9, 7, 0.2, 0.148],
    [9, 5, 0.1, 0.4095],
  ])('with %i servers, %i up and a latency of %f is %f', (servers, alive, latency, share) => {
    expect(computeSplitVoteProbability({ servers, alive, latency })).toBeCloseTo(share, 4);
  });

  it('gives the expected number of terms per election', () => {
    expect(computeExpectedTermsToElect(0.5)).toBe(2);
  });

  it('matches simulated clusters ("quorum-lab bench split-votes" runs 100,000 of each)', () => {
    const election = { servers: 5, alive: 3, latency: 0.2 };
    const trials = 2_000;
    let splits = 0;
    for (let seed = 1; seed <= trials; seed++) if (hasSplitVoteInFirstElection(election, seed)) splits++;
    const { low, high } = computeClopperPearsonInterval(splits, trials, 0.9999);
    expect(computeSplitVoteProbability(election)).toBeGreaterThan(low);
    expect(computeSplitVoteProbability(election)).toBeLessThan(high);
  });

  it('matches the counts of the worker threads for every cluster', async () => {
    const counted = await countSplitVotes(50, 2, () => undefined);
    expect(counted.map(({ holds }) => holds)).toEqual(Array(6).fill(true));
  });
});
