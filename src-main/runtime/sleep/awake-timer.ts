/** Time limits that a sleep of the machine does not use up. */
import { isWatchingForSleep, readAwakeMs } from './awake-clock.ts';
import { SLEEP_MS_MIN } from './sleep-log.ts';

const READ_INTERVAL_MS = 1_000;

/**
 * Measures awake time, and must be read about once per second. Outside a run, no other process can confirm a
 * sleep, so every long gap between two readings is left out.
 */
export class AwakeStopwatch {
  #readMs = readAwakeMs();
  #elapsedMs = 0;

  read(): number {
    const nowMs = readAwakeMs();
    const gapMs = nowMs - this.#readMs;
    this.#readMs = nowMs;
    if (gapMs < SLEEP_MS_MIN || isWatchingForSleep()) this.#elapsedMs += gapMs;
    return this.#elapsedMs;
  }
}

/** Replaces `setTimeout`, whose timers all expire when macOS or Windows wakes up. */
export class AwakeTimer {
  readonly #task: () => void;
  readonly #ms: number;
  #stopwatch = new AwakeStopwatch();
  #timer: NodeJS.Timeout | undefined;
  #keepsProcessAlive = true;
  #isCancelled = false;

  constructor(task: () => void, ms: number) {
    this.#task = task;
    this.#ms = ms;
    this.#arm(ms);
  }

  /** Starts the whole wait again, even if the task has run. Does nothing after `cancel`. */
  refresh(): void {
    this.#stopwatch = new AwakeStopwatch();
    if (this.#timer === undefined && !this.#isCancelled) this.#arm(this.#ms);
  }

  cancel(): void {
    this.#isCancelled = true;
    clearTimeout(this.#timer);
  }

  /** Lets the process exit while the timer is waiting. */
  unref(): this {
    this.#keepsProcessAlive = false;
    this.#timer?.unref();
    return this;
  }

  #arm(ms: number): void {
    this.#timer = setTimeout(() => this.#check(), Math.min(ms, READ_INTERVAL_MS));
    if (!this.#keepsProcessAlive) this.#timer.unref();
  }

  #check(): void {
    this.#timer = undefined;
    const leftMs = this.#ms - this.#stopwatch.read();
    // Node.js timers have a resolution of one millisecond.
    if (leftMs >= 1) this.#arm(leftMs);
    else this.#task();
  }
}
