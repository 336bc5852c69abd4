/** Counts split votes in simulated first elections and compares the rate with the closed-form model. */
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { resolveThreadEntryPath } from '../../simulation/campaign/thread-entries.ts';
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
export const SPLIT_VOTE_CASES: readonly FirstElectionParameters[] = [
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
  const workers = Array.from({ length: threads }, () => new Counter());
  try {
    const all: SplitVoteCountResult[] = [];
    for (const election of SPLIT_VOTE_CASES) {
      const orders = ordersOf(election, trials)[Symbol.iterator]();
      const counts = await Promise.all(workers.map((counter) => counter.work(orders)));
      const splits = counts.reduce((sum, count) => sum + count, 0);
      const counted = compareWithModel(election, trials, splits);
      onResult(counted);
      all.push(counted);
    }
    return all;
  } finally {
    await Promise.all(workers.map((counter) => counter.end()));
  }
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
    ...{ trials, splits, splitVoteRate: splits / trials },
    ...{ expected, termsExpected: computeExpectedTermsToElect(expected), from: low, to: high },
    holds: low <= expected && expected <= high,
  };
}

/** A worker thread that counts split votes. */
class Counter {
  readonly #worker = new Worker(
    resolveThreadEntryPath(path.join(import.meta.dirname, 'worker.ts'), 'split-votes'),
  );

  /** Processes batches until none are left, and returns the number of elections that had a split vote. */
  async work(orders: Iterator<ElectionBatchRequest>): Promise<number> {
    let splits = 0;
    for (let next = orders.next(); next.done !== true; next = orders.next())
      splits += await this.#count(next.value);
    return splits;
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }

  #count(order: ElectionBatchRequest): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#worker.once('error', reject);
      this.#worker.once('message', ({ splits }: ElectionBatchResult) => {
        this.#worker.off('error', reject);
        resolve(splits);
      });
      this.#worker.postMessage(order);
    });
  }
}
