/**
 * Runs simulated trials on a pool of worker threads. Each trial depends only on its seed, so the number of
 * threads and the order of completion do not affect the results.
 */
import { createScratchFolder } from '../../runtime/scratch.ts';
import { runWorkerPool } from '../../runtime/worker-pool.ts';
import type { TrialWorkerData, TrialBatchResult, TrialBatch } from './worker-messages.ts';
import type { TrialResult } from './trial.ts';

/**
 * Runs all batches, giving the next one to whichever thread is free. Rejects if a thread throws.
 *
 * @param take Receives the results of each batch, in order of completion.
 * @param signal Stops immediately and discards the batches in progress.
 */
export async function runTrialPool(
  start: Omit<TrialWorkerData, 'scratch'>,
  batches: readonly TrialBatch[],
  threads: number,
  take: (results: readonly TrialResult[]) => void,
  signal?: AbortSignal,
): Promise<void> {
  // A terminated thread cannot clean up after itself, so the pool creates and removes the scratch folder.
  const scratch = createScratchFolder('trials');
  try {
    await runWorkerPool<TrialBatch, TrialBatchResult>({
      name: 'trial',
      entry: { folder: import.meta.dirname, bundled: 'trials' },
      workerData: { ...start, scratch: scratch.folder } satisfies TrialWorkerData,
      threads,
      tasks: batches,
      onResult: ({ results }) => take(results),
      signal,
    });
  } finally {
    scratch.remove();
  }
}
