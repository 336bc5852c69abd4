/** Entry point of the worker thread that runs simulated trials. */
import path from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import type { TrialWorkerData, TrialBatchResult, TrialBatch } from './worker-messages.ts';
import { recordSimulatedTrial, runSimulatedTrial } from './simulated-trial.ts';
import { getTrialTracePath, type TrialResult } from './trial.ts';

const { experiment, folder, scratch } = workerData as TrialWorkerData;

parentPort?.on('message', ({ point, numbers, record }: TrialBatch) => {
  void (async () => {
    const results: TrialResult[] = [];
    for (const number of numbers) {
      const key = { point, number };
      const trace = getTrialTracePath(key);
      results.push(
        record
          ? { ...(await recordSimulatedTrial(experiment, key, path.join(folder, trace), scratch)), trace }
          : await runSimulatedTrial(experiment, key, scratch),
      );
    }
    const delivery: TrialBatchResult = { results };
    parentPort?.postMessage(delivery);
  })();
});
