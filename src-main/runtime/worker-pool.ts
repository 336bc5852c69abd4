/** Runs tasks on worker threads. A worker answers each task with exactly one message. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';

interface WorkerPoolPlan<Task, Result> {
  /** Names the workers in error messages. */
  readonly name: string;
  /** The workers' entry is `worker.ts` in `folder` in the sources, and `<bundled>.js` in a build. */
  readonly entry: { readonly folder: string; readonly bundled: string };
  readonly workerData?: unknown;
  /** The maximum number of threads. A thread starts only if there is a task for it. */
  readonly threads: number;
  /** Read lazily, whenever a thread is free. A generator that returns early lets running tasks finish. */
  readonly tasks: Iterable<Task>;
  /** Receives the results in order of completion. */
  readonly onResult: (result: Result, task: Task) => void;
  /** Stops immediately and discards the tasks in progress. */
  readonly signal?: AbortSignal | undefined;
}

/** Resolves when all threads have exited. If a thread or `onResult` throws, stops them all and rejects. */
export async function runWorkerPool<Task, Result>(plan: WorkerPoolPlan<Task, Result>): Promise<void> {
  const { name, entry, workerData, threads, onResult, signal } = plan;
  const tasks = plan.tasks[Symbol.iterator]();
  const workers: Worker[] = [];
  const { promise, resolve, reject } = Promise.withResolvers<undefined>();
  let running = 0;
  let isOver = signal?.aborted === true;
  const finish = (): void => {
    isOver = true;
    resolve(undefined);
  };
  const fail = (error: unknown): void => {
    isOver = true;
    reject(error);
  };
  const startWorker = (): Worker => {
    const worker = new Worker(resolveEntryPath(entry), { workerData });
    workers.push(worker);
    worker.on('exit', () => fail(new Error(`A ${name} worker thread exited unexpectedly.`)));
    return worker.on('error', fail);
  };
  const assignTask = (idle?: Worker): void => {
    const next = isOver ? undefined : tasks.next();
    if (next === undefined || next.done === true) {
      if (running === 0) finish();
      return;
    }
    running++;
    const worker = idle ?? startWorker();
    worker.once('message', (result: Result) => {
      running--;
      try {
        if (!isOver) onResult(result, next.value);
        assignTask(worker);
      } catch (error) {
        fail(error);
      }
    });
    worker.postMessage(next.value);
  };
  signal?.addEventListener('abort', finish);
  try {
    for (let at = 0; at < Math.max(1, threads); at++) assignTask();
  } catch (error) {
    fail(error);
  }
  await promise.finally(() => {
    signal?.removeEventListener('abort', finish);
    return Promise.all(workers.map((worker) => worker.terminate()));
  });
}

function resolveEntryPath({ folder, bundled }: WorkerPoolPlan<unknown, unknown>['entry']): string {
  if (import.meta.filename.endsWith('.ts')) {
    // As for child processes, tests can name a build, whose scripts start much faster.
    const built = process.env['QUORUM_LAB_CHILDREN'];
    return built ? path.resolve(built, `${bundled}.js`) : path.join(folder, 'worker.ts');
  }
  // In a bundle, all entry files are in one folder, but the bundler may have put this module in a subfolder
  // of it.
  const beside = path.join(import.meta.dirname, `${bundled}.js`);
  return existsSync(beside) ? beside : path.resolve(import.meta.dirname, '..', `${bundled}.js`);
}
