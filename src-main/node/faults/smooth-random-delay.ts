import type { DelayDistribution } from '../../trace/model/faults/fault.ts';
import {
  getQuantileForZScore,
  estimateStandardDeviationMs,
  sampleStandardNormal,
} from '../../trace/model/faults/distribution.ts';

/**
 * The time between random samples of the delay, as a multiple of the distribution's standard deviation. See
 * {@link SmoothRandomDelay}.
 */
const INTERVAL_IN_SPREADS = 5;

/**
 * A link's delay as a function of time. To follow the requested distribution without reordering messages, the
 * delay must change gradually, like that of a queue. If each delay were independent, messages would wait
 * behind slow ones, and 20 ms ± 5 ms would become 24.5 ms ± 3.2 ms at one message per millisecond.
 *
 * The class therefore samples a standard normal variable at intervals of five times the delay's standard
 * deviation, and interpolates between samples. The squares of the interpolation weights add up to 1, so the
 * result is standard normal at all times. In about 1 case in 1,000, the delay falls so fast that a message
 * would overtake the previous one. That message waits instead.
 */
export class SmoothRandomDelay {
  readonly #distribution: DelayDistribution;
  readonly #random: () => number;
  readonly #intervalMs: number;
  #interval = -1;
  #from = 0;
  #to = 0;

  constructor(distribution: DelayDistribution, random: () => number) {
    this.#distribution = distribution;
    this.#random = random;
    this.#intervalMs = INTERVAL_IN_SPREADS * estimateStandardDeviationMs(distribution);
  }

  /** Returns the delay for a message that arrives at `atMs`. Calls must be in time order. */
  delayMs(atMs: number): number {
    if (this.#intervalMs === 0) return getQuantileForZScore(this.#distribution, 0);
    const position = atMs / this.#intervalMs;
    const interval = Math.floor(position);
    if (interval !== this.#interval) this.#enter(interval);
    const angle = (position - interval) * (Math.PI / 2);
    return getQuantileForZScore(
      this.#distribution,
      Math.cos(angle) * this.#from + Math.sin(angle) * this.#to,
    );
  }

  #enter(interval: number): void {
    this.#from = interval === this.#interval + 1 ? this.#to : sampleStandardNormal(this.#random);
    this.#to = sampleStandardNormal(this.#random);
    this.#interval = interval;
  }
}
