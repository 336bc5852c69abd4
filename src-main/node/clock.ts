import type { Milliseconds } from '../consensus/replica.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import { readAwakeMs } from '../runtime/sleep/awake-clock.ts';
import { ClockWithFaults } from './faults/faulty-time.ts';
import type { Clock } from './host/ports.ts';

/** The longest delay that Node.js timers support. A longer wait re-arms the timer. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/**
 * The monotonic clock of a node process, and the timer that drives its main loop. Each iteration ("turn")
 * runs after Node.js has polled for I/O. Messages that arrived together are therefore processed together, and
 * a heartbeat waiting in a socket resets the election timer before that timer can fire.
 */
export class ProcessClock implements Clock {
  readonly #turn: () => void;
  readonly #read: () => Milliseconds;
  readonly #time: ClockWithFaults;
  #deadline: Milliseconds | undefined;
  #timer: NodeJS.Timeout | undefined;
  #timerAt: Milliseconds = 0;
  #immediate: NodeJS.Immediate | undefined;
  #stopped = false;

  /** `read` defaults to the awake clock. */
  constructor(turn: () => void, read: () => Milliseconds = readAwakeMs) {
    this.#turn = turn;
    this.#read = read;
    this.#time = new ClockWithFaults(read);
  }

  now(): Milliseconds {
    return this.#time.now();
  }

  /** Replaces the active clock faults. Other kinds of faults are ignored. */
  set(faults: readonly InjectedFault[]): void {
    if (!this.#time.set(faults)) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.alarm(this.#deadline);
  }

  /**
   * Sets the time at which the main loop must next wake up. If that time moves later, as it does on every
   * heartbeat, the existing timer is kept and re-armed when it fires.
   */
  alarm(at: Milliseconds | undefined): void {
    if (this.#stopped) return;
    this.#deadline = at;
    if (at === undefined || (this.#timer !== undefined && this.#timerAt <= at)) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const wait = this.#time.realAt(at) - this.#read();
    if (wait === Infinity) return;
    this.#timerAt = at;
    this.#timer = setTimeout(() => this.#fire(), Math.min(TIMER_MS_MAX, Math.max(1, Math.ceil(wait))));
  }

  soon(): void {
    if (this.#stopped) return;
    this.#immediate ??= setImmediate(() => {
      this.#immediate = undefined;
      this.#turn();
    });
  }

  /** Stops the clock permanently, so that late input cannot wake a node that has stopped or failed. */
  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
  }

  #fire(): void {
    this.#timer = undefined;
    if (this.#deadline === undefined) return;
    if (this.#deadline > this.now()) this.alarm(this.#deadline);
    else this.soon();
  }
}
