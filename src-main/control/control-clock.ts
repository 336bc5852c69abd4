/** The clock that scenarios and commands use, in real or virtual time. */
import { readAwakeMs } from '../runtime/sleep/awake-clock.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

/** A real or virtual clock. */
export interface ControlClock {
  /** Returns the milliseconds since an arbitrary origin. */
  nowMs(): number;
  /** Schedules a task and returns a function that cancels it. */
  after(ms: number, task: () => void): () => void;
}

export const realClock: ControlClock = {
  nowMs: readAwakeMs,
  after: (ms, task) => {
    const timer = new AwakeTimer(task, ms);
    return () => timer.cancel();
  },
};

/** Resolves after `ms`, or as soon as `signal` aborts. */
export function pause(clock: ControlClock, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted === true || ms <= 0) return Promise.resolve();
  return new Promise((resolve) => {
    const cancel = clock.after(ms, done);
    signal?.addEventListener('abort', done);
    function done(): void {
      cancel();
      signal?.removeEventListener('abort', done);
      resolve();
    }
  });
}
