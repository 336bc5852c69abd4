import type { Nanoseconds } from '../../trace/model/events.ts';

interface Appointment {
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
export class DueTimes {
  readonly #nowNs: () => Nanoseconds;
  /** Sorted by due time. Most new tasks are added at the end. */
  readonly #appointments: Appointment[] = [];
  #timer: NodeJS.Timeout | undefined;
  #timerNs: Nanoseconds = Infinity;

  constructor(nowNs: () => Nanoseconds) {
    this.#nowNs = nowNs;
  }

  /** Schedules a task. Tasks for the same time run in the order in which they were scheduled. */
  at(dueNs: Nanoseconds, task: () => void): void {
    const appointment = { dueNs, task };
    const appointments = this.#appointments;
    let at = appointments.length;
    while (at > 0 && (appointments[at - 1]?.dueNs ?? 0) > appointment.dueNs) at--;
    appointments.splice(at, 0, appointment);
    if (at === 0) this.#arm();
  }

  /** Cancels all tasks. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#appointments.length = 0;
  }

  #arm(): void {
    const first = this.#appointments[0];
    if (first === undefined || first.dueNs >= this.#timerNs) return;
    clearTimeout(this.#timer);
    this.#timerNs = first.dueNs;
    const ms = Math.floor((first.dueNs - this.#nowNs() - SLACK_NS) / 1e6);
    this.#timer = setTimeout(() => this.#ring(), Math.max(1, ms));
  }

  #ring(): void {
    this.#timerNs = Infinity;
    // Read the time only once. Otherwise, a task that keeps rescheduling itself within the slack would block
    // the process forever.
    const untilNs = this.#nowNs() + SLACK_NS;
    for (;;) {
      const first = this.#appointments[0];
      if (first === undefined || first.dueNs > untilNs) break;
      this.#appointments.shift();
      first.task();
    }
    this.#arm();
  }
}
