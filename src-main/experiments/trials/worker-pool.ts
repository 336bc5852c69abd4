/**
 * Runs simulated trials on a pool of worker threads. Each trial depends only on its seed, so the number of
 * threads and the order of completion do not affect the results.
 */
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { resolveThreadEntryPath } from '../../simulation/campaign/thread-entries.ts';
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
  const left = batches[Symbol.iterator]();
  const failed = new AbortController();
  const ending = signal === undefined ? failed.signal : AbortSignal.any([failed.signal, signal]);
  // A terminated thread cannot clean up after itself, so the pool creates and removes the scratch folder.
  const scratch = createScratchFolder('trials');
  try {
    const workers = Array.from({ length: Math.min(threads, batches.length) }, () =>
      runThread({ ...start, scratch: scratch.folder }, left, take, ending).catch((error: unknown) =>
        failed.abort(error),
      ),
    );
    await Promise.all(workers);
  } finally {
    scratch.remove();
  }
  if (failed.signal.aborted) throw failed.signal.reason;
}

async function runThread(
  start: TrialWorkerData,
  batches: Iterator<TrialBatch>,
  take: (results: readonly TrialResult[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const worker = new Worker(resolveThreadEntryPath(path.join(import.meta.dirname, 'worker.ts'), 'trials'), {
    workerData: start,
  });
  try {
    await new Promise<void>((resolve, reject) => {
      const proceed = (): void => {
        const next = batches.next();
        if (next.done === true || signal.aborted) resolve();
        else worker.postMessage(next.value);
      };
      signal.addEventListener('abort', () => resolve());
      worker.on('error', reject);
      worker.on('exit', () => reject(new Error('A trial worker thread exited unexpectedly.')));
      worker.on('message', ({ results }: TrialBatchResult) => {
        if (signal.aborted) return;
        try {
          take(results);
          proceed();
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      });
      proceed();
    });
  } finally {
    await worker.terminate();
  }
}
