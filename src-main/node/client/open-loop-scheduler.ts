import type { Nanoseconds } from '../../trace/model/events.ts';

/** A real or virtual clock. A scheduled task may run slightly early. */
interface SchedulerClock {
  nowNs(): Nanoseconds;
  at(dueNs: Nanoseconds, task: () => void): void;
}

/**
 * Schedules the operations of an open-loop workload at a fixed rate, regardless of earlier responses, like
 * wrk2 (`-R`) and YCSB (`-target`). An idle client takes the most overdue call. If all clients are busy,
 * calls queue up without limit. None is dropped, because the measured latency must include the time that
 * calls spend waiting during a stall. The lateness of the scheduler's own timer is not part of that time.
 */
export class OpenLoopScheduler {
  readonly #clock: SchedulerClock;
  readonly #call: (client: number, waitedNs: Nanoseconds) => void;
  readonly #everyNs: Nanoseconds;
  readonly #firstNs: Nanoseconds;
  #begun = 0;
  #isWaiting = false;
  /** The idle clients, each with the time at which it would have become idle if no timer had been late. */
  readonly #free: { readonly client: number; readonly sinceNs: Nanoseconds }[] = [];
  /** By how much late timers delayed the start of each client's last call. */
  readonly #lateNs = new Map<number, Nanoseconds>();

  /**
   * @param random Uniform in [0, 1). It sets the offset of the first call within one interval.
   * @param call Makes an idle client issue a call that has waited `waitedNs` for a free client.
   */
  constructor(
    perSecond: number,
    random: () => number,
    clock: SchedulerClock,
    call: (client: number, waitedNs: Nanoseconds) => void,
  ) {
    this.#everyNs = 1e9 / perSecond;
    this.#firstNs = clock.nowNs() + random() * this.#everyNs;
    this.#clock = clock;
    this.#call = call;
  }

  /** Marks a client as idle and ready for the next call. */
  join(client: number): void {
    const nowNs = this.#clock.nowNs();
    this.#free.push({ client, sinceNs: nowNs - (this.#lateNs.get(client) ?? 0) });
    this.#begin(nowNs);
  }

  /** Stops scheduling and returns the clients that were idle. */
  end(): readonly number[] {
    return this.#free.splice(0).map(({ client }) => client);
  }

  get #dueNs(): Nanoseconds {
    return Math.round(this.#firstNs + this.#begun * this.#everyNs);
  }

  #begin(nowNs: Nanoseconds): void {
    while (this.#dueNs <= nowNs) {
      const free = this.#free.shift();
      if (free === undefined) return;
      const { client, sinceNs } = free;
      const waitedNs = Math.max(0, sinceNs - this.#dueNs);
      this.#lateNs.set(client, nowNs - this.#dueNs - waitedNs);
      this.#begun++;
      this.#call(client, waitedNs);
    }
    if (this.#free.length === 0 || this.#isWaiting) return;
    this.#isWaiting = true;
    const dueNs = this.#dueNs;
    this.#clock.at(dueNs, () => {
      this.#isWaiting = false;
      this.#begin(Math.max(dueNs, this.#clock.nowNs()));
    });
  }
}
