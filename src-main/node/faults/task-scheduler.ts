import type { Nanoseconds } from '../../trace/model/events.ts';

interface ScheduledTask {
  readonly dueNs: Nanoseconds;
  readonly task: () => void;
}

/**
 * Tasks due within this time run immediately, because Node.js timers have a resolution of one millisecond.
 */
const SLACK_NS = 500_000;

/**
 * Schedules tasks with sub-millisecond precision and without busy waiting. Node.js timers have a resolution
 * of one millisecond and can fire up to one millisecond late. This class sets a single timer slightly before
 * the earliest task and runs everything due within half a millisecond. A task runs at most 0.5 ms early, and
 * usually at most 0.5 ms late.
 */
export class TaskScheduler {
  readonly #nowNs: () => Nanoseconds;
  /** Sorted by due time. Most new tasks are added at the end. */
  readonly #tasks: ScheduledTask[] = [];
  #timer: NodeJS.Timeout | undefined;
  #timerNs: Nanoseconds = Infinity;

  constructor(nowNs: () => Nanoseconds) {
    this.#nowNs = nowNs;
  }

  /** Schedules a task. Tasks for the same time run in the order in which they were scheduled. */
  at(dueNs: Nanoseconds, task: () => void): void {
    const scheduled = { dueNs, task };
    const tasks = this.#tasks;
    let at = tasks.length;
    while (at > 0 && (tasks[at - 1]?.dueNs ?? 0) > scheduled.dueNs) at--;
    tasks.splice(at, 0, scheduled);
    if (at === 0) this.#arm();
  }

  /** Cancels all tasks. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#tasks.length = 0;
  }

  #arm(): void {
    const first = this.#tasks[0];
    if (first === undefined || first.dueNs >= this.#timerNs) return;
    clearTimeout(this.#timer);
    this.#timerNs = first.dueNs;
    const ms = Math.floor((first.dueNs - this.#nowNs() - SLACK_NS) / 1e6);
    this.#timer = setTimeout(() => this.#runDue(), Math.max(1, ms));
  }

  #runDue(): void {
    this.#timerNs = Infinity;
    // Read the time only once. Otherwise, a task that keeps rescheduling itself less than `SLACK_NS` ahead
    // would keep this loop running forever.
    const untilNs = this.#nowNs() + SLACK_NS;
    for (;;) {
      const first = this.#tasks[0];
      if (first === undefined || first.dueNs > untilNs) break;
      this.#tasks.shift();
      first.task();
    }
    this.#arm();
  }
}
