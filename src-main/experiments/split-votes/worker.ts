/** Entry point of the worker thread that counts split votes. */
import { parentPort } from 'node:worker_threads';
import { hasSplitVoteInFirstElection } from './first-election.ts';
import type { ElectionBatchResult, ElectionBatchRequest } from './split-messages.ts';

parentPort?.on('message', ({ election, firstSeed, count }: ElectionBatchRequest) => {
  let splits = 0;
  for (let seed = firstSeed; seed < firstSeed + count; seed++)
    if (hasSplitVoteInFirstElection(election, seed)) splits++;
  const delivery: ElectionBatchResult = { splits };
  parentPort?.postMessage(delivery);
});
