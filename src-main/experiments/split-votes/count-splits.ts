/** Counts split votes in simulated first elections and compares the rate with the closed-form model. */
import { runWorkerPool } from '../../runtime/worker-pool.ts';
import { computeClopperPearsonInterval } from '../statistics/binomial.ts';
import {
  computeSplitVoteProbability,
  computeExpectedTermsToElect,
  type FirstElectionParameters,
} from './closed-form.ts';
import type { ElectionBatchResult, ElectionBatchRequest } from './split-messages.ts';

/**
 * The cluster sizes and latencies to simulate. They range from a fast network to one on which nearly half of
 * the elections end in a split vote.
 */
const SPLIT_VOTE_CASES: readonly FirstElectionParameters[] = [
  { servers: 5, alive: 4, latency: 0.01 },
  { servers: 5, alive: 4, latency: 0.1 },
  { servers: 5, alive: 4, latency: 0.2 },
  { servers: 5, alive: 3, latency: 0.2 },
  { servers: 9, alive: 7, latency: 0.2 },
  { servers: 9, alive: 5, latency: 0.1 },
];

export interface SplitVoteCountResult extends FirstElectionParameters {
  readonly trials: number;
  readonly splits: number;
  readonly splitVoteRate: number;
  /**
   * The rate that the closed-form model predicts. `termsExpected` is the resulting mean number of terms per
   * election.
   */
  readonly expected: number;
  readonly termsExpected: number;
  /** The exact 99.9% confidence interval of the measured rate. */
  readonly from: number;
  readonly to: number;
  readonly holds: boolean;
}

const CONFIDENCE = 0.999;
const ORDER_TRIALS = 1_000;

/**
 * Runs the trials for each configuration. Trial n uses seed n.
 *
 * @param onResult Called with each configuration's result as it finishes.
 */
export async function countSplitVotes(
  trials: number,
  threads: number,
  onResult: (counted: SplitVoteCountResult) => void,
): Promise<SplitVoteCountResult[]> {
  const tallies = SPLIT_VOTE_CASES.map((election) => ({ election, done: 0, splits: 0 }));
  const all: SplitVoteCountResult[] = [];
  await runWorkerPool<ElectionBatchRequest, ElectionBatchResult>({
    name: 'split-vote',
    entry: { folder: import.meta.dirname, bundled: 'split-votes' },
    threads,
    tasks: SPLIT_VOTE_CASES.flatMap((election) => ordersOf(election, trials)),
    onResult: ({ splits }, { election, count }) => {
      const tally = tallies.find((each) => each.election === election);
      if (tally === undefined) return;
      tally.done += count;
      tally.splits += splits;
      // Report the configurations in their listed order, even if a later one finishes first.
      for (let next = tallies[all.length]; next?.done === trials; next = tallies[all.length]) {
        const counted = compareWithModel(next.election, trials, next.splits);
        onResult(counted);
        all.push(counted);
      }
    },
  });
  return all;
}

function ordersOf(election: FirstElectionParameters, trials: number): ElectionBatchRequest[] {
  return Array.from({ length: Math.ceil(trials / ORDER_TRIALS) }, (_, at) => ({
    election,
    firstSeed: 1 + at * ORDER_TRIALS,
    count: Math.min(ORDER_TRIALS, trials - at * ORDER_TRIALS),
  }));
}

function compareWithModel(
  election: FirstElectionParameters,
  trials: number,
  splits: number,
): SplitVoteCountResult {
  const expected = computeSplitVoteProbability(election);
  const { low, high } = computeClopperPearsonInterval(splits, trials, CONFIDENCE);
  return {
    ...election,
    trials,
    splits,
    splitVoteRate: splits / trials,
    expected,
    termsExpected: computeExpectedTermsToElect(expected),
    from: low,
    to: high,
    holds: low <= expected && expected <= high,
  };
}
