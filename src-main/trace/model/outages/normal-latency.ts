/** Estimates how long a write normally takes in a run. This module does no I/O. */
import type { Nanoseconds } from '../events.ts';

/** A shorter wait is never a stall. */
export const STALL_NS_MIN = 250e6;
/** The same for real processes, which a busy machine can delay by a few hundred milliseconds. */
export const REAL_STALL_NS_MIN = 500e6;
/** A wait is a stall if it is this many times longer than a normal write. */
const STALL_FACTOR = 5;
/** Without this limit, the many writes of one fast second would outweigh a slow minute. */
const SAMPLE_EVERY_NS = 1e9;
/** A run can have a fault from its start. Its first write is still a sample, unless it takes longer than this. */
const FIRST_SAMPLE_NS_MAX = 1e9;

export class NormalLatency {
  isSimulated = false;
  /** In ascending order. */
  readonly #samplesNs: Nanoseconds[] = [];
  #sampledNs = -Infinity;
  /** The time since which no fault has been active. Infinity while one is. */
  #calmSinceNs: Nanoseconds = 0;

  /** A longer wait is a stall, unless injected delays explain it. */
  get limitNs(): Nanoseconds {
    const medianNs = this.#samplesNs[(this.#samplesNs.length - 1) >> 1] ?? 0;
    return Math.max(this.isSimulated ? STALL_NS_MIN : REAL_STALL_NS_MIN, STALL_FACTOR * medianNs);
  }

  /** Notes whether any fault that applies to a write is active. */
  setFaulty(isFaulty: boolean, atNs: Nanoseconds): void {
    this.#calmSinceNs = isFaulty ? Infinity : Math.min(this.#calmSinceNs, atNs);
  }

  /** Notes that a write or an entry that began at `fromNs` was committed at `toNs`. */
  add(fromNs: Nanoseconds, toNs: Nanoseconds): void {
    const ns = toNs - fromNs;
    const isFirst = this.#samplesNs.length === 0 && ns <= FIRST_SAMPLE_NS_MAX;
    if (!isFirst && (fromNs < this.#calmSinceNs || toNs - this.#sampledNs < SAMPLE_EVERY_NS)) return;
    this.#sampledNs = toNs;
    this.#samplesNs.splice(this.#samplesNs.findLastIndex((sampleNs) => sampleNs <= ns) + 1, 0, ns);
  }
}
