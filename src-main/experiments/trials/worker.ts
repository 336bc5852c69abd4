/** Entry point of the worker thread that runs simulated trials. */
import path from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import type { CrewStart, TrialDelivery, TrialOrder } from './crew-messages.ts';
import { recordSimulatedTrial, runSimulatedTrial } from './simulated-trial.ts';
import { traceOf, type TrialResult } from './trial.ts';

const { experiment, folder, scratch } = workerData as CrewStart;

parentPort?.on('message', ({ point, numbers, record }: TrialOrder) => {
  void (async () => {
    const results: TrialResult[] = [];
    for (const number of numbers) {
      const key = { point, number };
      const trace = traceOf(key);
      results.push(
        record
          ? { ...(await recordSimulatedTrial(experiment, key, path.join(folder, trace), scratch)), trace }
          : await runSimulatedTrial(experiment, key, scratch),
      );
    }
    const delivery: TrialDelivery = { results };
    parentPort?.postMessage(delivery);
  })();
});
