import type { FirstElectionParameters } from './closed-form.ts';

/** A request to a worker thread to simulate elections with `count` consecutive seeds. */
export interface ElectionBatchRequest {
  readonly election: FirstElectionParameters;
  readonly firstSeed: number;
  readonly count: number;
}

/** A worker thread's reply with the number of elections that had a split vote. */
export interface ElectionBatchResult {
  readonly splits: number;
}
