/** Seeded random choices for generated runs and for the questions that twins ask about them. */
import { createSeededRandom } from '../../src-main/node/random.ts';
import type { TimeInterval } from '../../src-main/trace/model/time-intervals.ts';

export class Random {
  readonly next: () => number;

  constructor(seed: number) {
    this.next = createSeededRandom(Math.imul(seed, 0x9e3779b1) >>> 0);
  }

  /** Returns an integer from `min` to `max`, both included. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.next() * (max - min + 1));
  }

  pick<T>(items: readonly T[]): T {
    return items[this.integer(0, items.length - 1)] as T;
  }

  /**
   * Returns the whole run, followed by `count` ranges that start and end at arbitrary nanoseconds. Their lengths
   * spread over three orders of magnitude.
   */
  ranges(durationNs: number, count: number): TimeInterval[] {
    const odd = Array.from({ length: count }, (_, at) => {
      const lengthNs = Math.ceil(durationNs / 1_000 ** ((at + this.next()) / count));
      const fromNs = this.integer(0, durationNs - lengthNs);
      return { fromNs, toNs: fromNs + lengthNs };
    });
    return [{ fromNs: 0, toNs: durationNs + 1 }, ...odd];
  }
}
