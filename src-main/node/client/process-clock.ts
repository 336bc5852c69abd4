import type { Milliseconds } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { TaskScheduler } from '../faults/task-scheduler.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import type { ClientClock } from './ports.ts';

const nowNs = (): Nanoseconds => Math.round(readAwakeMs() * 1e6);

/** The real-time clock of the load generator process. */
export class ProcessClock implements ClientClock {
  readonly #dueTimes = new TaskScheduler(nowNs);

  now(): Milliseconds {
    return readAwakeMs();
  }

  after(ms: Milliseconds, task: () => void): void {
    this.#dueTimes.at(nowNs() + ms * 1e6, task);
  }

  soon(task: () => void): void {
    setImmediate(task);
  }
}
