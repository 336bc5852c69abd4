import type { SimulationTask } from './timeline.ts';

/**
 * Thrown to unwind the stack when a simulated process dies in the middle of a task. The stack trace is never
 * used, so a single instance is shared.
 */
class Died extends Error {
  override readonly name = 'Died';
}

const DIED = new Died('the process has died');

/**
 * Tracks whether a simulated process is running, paused or dead. Every task of the process is run through
 * this class. While the process is paused, its tasks queue up, as data would in its socket buffers.
 */
export class SimulatedProcessLifecycle {
  #alive = true;
  #paused = false;
  #stalled = false;
  #waiting: SimulationTask[] = [];
  readonly #failed: (error: unknown) => void;

  /** @param failed Called with the error if the process fails. */
  constructor(failed: (error: unknown) => void) {
    this.#failed = failed;
  }

  get alive(): boolean {
    return this.#alive;
  }

  get paused(): boolean {
    return this.#alive && this.#paused;
  }

  /**
   * Runs `task` in the simulated process. The task is queued if the process is paused or stalled, and dropped
   * if the process is dead.
   */
  run(task: SimulationTask): void {
    if (!this.#alive) return;
    if (this.#paused || this.#stalled) {
      this.#waiting.push(task);
      return;
    }
    try {
      task();
    } catch (error) {
      if (!(error instanceof Died)) this.#failed(error);
    }
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    this.#runWaiting();
  }

  /** Blocks the process, as if its CPU were busy, until `unstall` is called. */
  stall(): void {
    this.#stalled = true;
  }

  unstall(): void {
    this.#stalled = false;
    this.#runWaiting();
  }

  #runWaiting(): void {
    if (this.#paused || this.#stalled) return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const task of waiting) this.run(task);
  }

  end(): void {
    this.#alive = false;
    this.#waiting = [];
  }

  /**
   * Kills the process in the middle of its current task by calling `die`.
   *
   * @throws Died always, to unwind the task.
   */
  dieNow(die: () => void): never {
    die();
    throw DIED;
  }
}
