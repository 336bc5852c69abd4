/** Lanes are FIFO stages on a link. Each delays the messages that pass through it without reordering them. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { FaultOf } from '../../trace/model/faults/fault.ts';
import { SmoothRandomDelay } from './smooth-random-delay.ts';

export interface LinkLane {
  /** The message types that use this lane, or undefined for all types. */
  readonly messages: readonly string[] | undefined;
  /** When the most recent message leaves the lane. */
  readonly lastNs: Nanoseconds;
  /** Returns when a message that enters at `atNs` leaves the lane. Calls must be in time order. */
  leave(atNs: Nanoseconds, bytes: number): Nanoseconds;
}

/** Limits a link's bandwidth in bytes per second. Excess messages queue behind earlier ones. */
export class RateLane implements LinkLane {
  readonly messages = undefined;
  readonly #nsPerByte: number;
  #lastNs: Nanoseconds = 0;

  constructor({ bytesPerSecond }: FaultOf<'rate'>) {
    this.#nsPerByte = 1e9 / bytesPerSecond;
  }

  get lastNs(): Nanoseconds {
    return this.#lastNs;
  }

  leave(atNs: Nanoseconds, bytes: number): Nanoseconds {
    this.#lastNs = Math.max(this.#lastNs, atNs) + bytes * this.#nsPerByte;
    return this.#lastNs;
  }
}

export class DelayLane implements LinkLane {
  readonly messages: readonly string[] | undefined;
  readonly #course: SmoothRandomDelay;
  #lastNs: Nanoseconds = 0;

  constructor({ messages, delay }: FaultOf<'delay'>, random: () => number) {
    this.messages = messages;
    this.#course = new SmoothRandomDelay(delay, random);
  }

  get lastNs(): Nanoseconds {
    return this.#lastNs;
  }

  leave(atNs: Nanoseconds): Nanoseconds {
    this.#lastNs = Math.max(this.#lastNs, atNs + this.#course.delayMs(atNs / 1e6) * 1e6);
    return this.#lastNs;
  }
}

/**
 * A lane whose fault has ended. It adds no delay, but keeps new messages from overtaking those that are still
 * delayed.
 */
export class DrainingLane implements LinkLane {
  readonly messages: readonly string[] | undefined;
  readonly lastNs: Nanoseconds;

  constructor({ messages, lastNs }: LinkLane) {
    this.messages = messages;
    this.lastNs = lastNs;
  }

  leave(atNs: Nanoseconds): Nanoseconds {
    return Math.max(this.lastNs, atNs);
  }
}
