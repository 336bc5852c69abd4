/** Entry point of the worker thread that counts split votes. */
import { parentPort } from 'node:worker_threads';
import { firstElectionSplits } from './first-election.ts';
import type { SplitBatchResult, SplitBatch } from './split-messages.ts';

parentPort?.on('message', ({ election, firstSeed, count }: SplitBatch) => {
  let splits = 0;
  for (let seed = firstSeed; seed < firstSeed + count; seed++)
    if (firstElectionSplits(election, seed)) splits++;
  const delivery: SplitBatchResult = { splits };
  parentPort?.postMessage(delivery);
});
