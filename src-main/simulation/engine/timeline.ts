import type { Nanoseconds } from '../../trace/model/events.ts';

export type SimulationTask = () => void;

interface ScheduledTask {
  readonly atNs: Nanoseconds;
  /** Breaks ties, so that tasks for the same time run in the order in which they were scheduled. */
  readonly order: number;
  readonly task: SimulationTask;
}

/** The event queue that drives virtual time. Nothing else in a simulation advances the time. */
export class VirtualTimeline {
  #nowNs: Nanoseconds = 0;
  #order = 0;
  /** A binary min-heap, with the earliest task first. */
  readonly #heap: ScheduledTask[] = [];

  /** Whole nanoseconds since the start of the run. */
  get nowNs(): Nanoseconds {
    return this.#nowNs;
  }

  /** Schedules `task` for the given time, or for now if that time has passed. */
  at(atNs: Nanoseconds, task: SimulationTask): void {
    const scheduled = { atNs: Math.max(Math.round(atNs), this.#nowNs), order: ++this.#order, task };
    this.#heap.push(scheduled);
    this.#rise(scheduled);
  }

  after(ns: Nanoseconds, task: SimulationTask): void {
    this.at(this.#nowNs + ns, task);
  }

  /** Runs the next task if it is due by `untilNs`. Returns false if there is no such task. */
  next(untilNs: Nanoseconds): boolean {
    const first = this.#heap[0];
    if (first === undefined || first.atNs > untilNs) {
      this.#nowNs = Math.max(this.#nowNs, Math.min(untilNs, Number.MAX_SAFE_INTEGER));
      return false;
    }
    this.#removeFirst();
    this.#nowNs = first.atNs;
    first.task();
    return true;
  }

  #rise(scheduled: ScheduledTask): void {
    const heap = this.#heap;
    let at = heap.length - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent];
      if (above === undefined || isBefore(above, scheduled)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = scheduled;
  }

  #removeFirst(): void {
    const heap = this.#heap;
    const last = heap.pop();
    const { length } = heap;
    if (last === undefined || length === 0) return;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      let below = heap[child];
      if (below === undefined) break;
      const other = heap[child + 1];
      if (other !== undefined && isBefore(other, below)) {
        below = other;
        child++;
      }
      if (isBefore(last, below)) break;
      heap[at] = below;
      at = child;
    }
    heap[at] = last;
  }
}

function isBefore(left: ScheduledTask, right: ScheduledTask): boolean {
  return left.atNs < right.atNs || (left.atNs === right.atNs && left.order < right.order);
}
