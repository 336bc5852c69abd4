import type { EventId, EventPayload, Nanoseconds } from '../../trace/model/events.ts';

/**
 * The clock, scheduler, randomness and recorder that a link's fault filter needs. A node process provides
 * real time, and the simulation provides virtual time.
 */
export interface LinkFilterEnvironment {
  /** Returns monotonic nanoseconds. Faults on the node's clock do not affect it. */
  nowNs(): Nanoseconds;
  /**
   * Runs `task` at the given time, or as soon as possible if that has passed. Tasks for the same time run in
   * the order in which they were scheduled.
   */
  at(atNs: Nanoseconds, task: () => void): void;
  /** Returns a random stream of numbers in [0, 1), determined by the run's seed and `purpose`. */
  random(purpose: string): () => number;
  /** Records an event at `atNs`, which is the current time by default. */
  record(payload: EventPayload, cause?: EventId, atNs?: Nanoseconds): void;
}
