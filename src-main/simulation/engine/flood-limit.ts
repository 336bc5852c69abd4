import { formatInteger } from '../../text/amounts.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { Simulation } from './simulation.ts';

/**
 * A link can deliver a burst of the heartbeats, entries and replies that a fault has held back. The limit is this
 * many messages for each heartbeat interval in an election timeout, which is far above any such burst.
 */
const MESSAGES_PER_HEARTBEAT_MAX = 100;

/**
 * Detects messages that multiply, such as duplicates that each cause a reply and a new request. Their number grows
 * exponentially, so the run would not reach the end, where the traffic must settle.
 */
export class FloodLimit {
  readonly #simulation: Simulation;
  readonly #windowNs: Nanoseconds;
  #windowEndNs: Nanoseconds = -1;
  #deliveredBefore = 0;
  #limit = 0;

  /** @param windowNs The longest time that a message normally takes. */
  constructor(simulation: Simulation, windowNs: Nanoseconds) {
    this.#simulation = simulation;
    this.#windowNs = windowNs;
  }

  /** Call this after each task. Returns a sentence if too many messages were delivered in the current window. */
  check(): string | undefined {
    const { timeline, journal, nodes, options } = this.#simulation;
    if (timeline.nowNs > this.#windowEndNs) {
      const heartbeats = Math.ceil(options.electionTimeoutMs.max / options.heartbeatMs);
      this.#windowEndNs = timeline.nowNs + this.#windowNs;
      this.#deliveredBefore = journal.delivered;
      this.#limit = MESSAGES_PER_HEARTBEAT_MAX * heartbeats * nodes.size * (nodes.size - 1);
    }
    if (journal.delivered - this.#deliveredBefore <= this.#limit) return undefined;
    return `the messages multiply: more than ${formatInteger(this.#limit)} were delivered within one message delay`;
  }
}
