/**
 * The entry point of a worker thread. It runs the schedules for the seeds that it receives and reports the
 * results.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { runSimulationWithSeed } from './run-seed.ts';
import type { SeedBatchResult, SeedBatch, SeedResult, WorkerStartData } from './seed-messages.ts';

const { request } = workerData as WorkerStartData;

parentPort?.on('message', ({ first, count }: SeedBatch) => {
  const results: SeedResult[] = [];
  for (let seed = first; seed < first + count; seed++) results.push(runSimulationWithSeed(seed, request));
  const delivery: SeedBatchResult = { results };
  parentPort?.postMessage(delivery);
});
