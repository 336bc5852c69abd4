import { describeTaskError } from '../runtime/full-disk.ts';

type Task<Result> = (signal: AbortSignal) => Promise<Result>;

/** Tracks the tasks that are in progress, so that their owner can cancel them and wait for them to end. */
export class TaskGroup {
  readonly #running = new Map<AbortController, { readonly key: unknown; readonly ended: Promise<unknown> }>();

  /** @param key Identifies the task for {@link cancel}. Several tasks can have the same key. */
  run<Result>(task: Task<Result>, key?: unknown): Promise<Result> {
    const controller = new AbortController();
    const ended = task(controller.signal).finally(() => this.#running.delete(controller));
    this.#running.set(controller, { key, ended });
    return ended;
  }

  /** Runs a task in the background, and returns a function that cancels it. A cancelled task reports no error. */
  start(task: Task<void>, failed: (reason: string) => void): () => void {
    const key = Symbol();
    void this.run(
      (signal) => task(signal).catch((error: unknown) => signal.aborted || failed(describeTaskError(error))),
      key,
    );
    return () => this.cancel(key);
  }

  cancel(key: unknown): void {
    for (const [controller, task] of this.#running) if (task.key === key) controller.abort();
  }

  /** Cancels all tasks, and resolves when they have ended. */
  async close(): Promise<void> {
    for (const controller of this.#running.keys()) controller.abort();
    await Promise.allSettled([...this.#running.values()].map(({ ended }) => ended));
  }
}
