import type { Milliseconds } from '../../consensus/replica.ts';

/**
 * The period over which starvation is measured. It is longer than cluster startup on a small machine, so that
 * the brief CPU spike at startup does not count as starvation.
 */
const WANTED_MS_MIN = 10_000;
/** With less than this share of a CPU, the recorder cannot keep up. */
const SHARE_MIN = 0.05;

/**
 * Detects whether a low-priority process is starved, by comparing its CPU time with the time for which it
 * wanted to run.
 */
export class CpuStarvationDetector {
  readonly #clock: () => Milliseconds;
  /** Returns the CPU time that this process has used. */
  readonly #usedMs: () => Milliseconds;
  #sinceMs: Milliseconds;
  #usedSinceMs: Milliseconds;
  #restedMs: Milliseconds = 0;
  #rest: { fromMs: Milliseconds; forMs: Milliseconds } | undefined;

  constructor(clock: () => Milliseconds = () => performance.now(), usedMs: () => Milliseconds = cpuTimeMs) {
    this.#clock = clock;
    this.#usedMs = usedMs;
    this.#sinceMs = clock();
    this.#usedSinceMs = usedMs();
  }

  /** Notes that the process is going to sleep voluntarily for `forMs`. */
  rest(forMs: Milliseconds): void {
    this.#rest = { fromMs: this.#clock(), forMs };
  }

  /** Notes that the process is working again. Returns true if it has recently been starved of CPU time. */
  work(): boolean {
    const now = this.#clock();
    if (this.#rest !== undefined) this.#restedMs += Math.min(this.#rest.forMs, now - this.#rest.fromMs);
    this.#rest = undefined;
    const wantedMs = now - this.#sinceMs - this.#restedMs;
    if (wantedMs < WANTED_MS_MIN) return false;
    const used = this.#usedMs();
    const share = (used - this.#usedSinceMs) / wantedMs;
    this.#sinceMs = now;
    this.#usedSinceMs = used;
    this.#restedMs = 0;
    return share < SHARE_MIN;
  }
}

function cpuTimeMs(): Milliseconds {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
