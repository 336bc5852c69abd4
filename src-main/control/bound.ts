/** Tracks the deadline of an operator request and the last reason why it could not complete. */
import type { EventId } from '../trace/model/events.ts';
import { pause, type StageClock } from './stage.ts';

/** Thrown if a request does not complete in time. The message gives the known reason. */
export class NotDone extends Error {}

export interface Order {
  /** The operator event that caused this request. */
  readonly cause: EventId;
  readonly msMax: number;
  readonly signal?: AbortSignal;
}

/** The pause between two attempts. */
const PAUSE_MS = 100;

export class Bound {
  readonly order: Order;
  readonly #clock: StageClock;
  readonly #endMs: number;
  #obstacle: string | undefined;

  constructor(order: Order, clock: StageClock) {
    this.order = order;
    this.#clock = clock;
    this.#endMs = clock.nowMs() + order.msMax;
  }

  get leftMs(): number {
    return Math.max(0, this.#endMs - this.#clock.nowMs());
  }

  async pause(obstacle: string): Promise<void> {
    this.#obstacle = obstacle;
    this.demandTime(obstacle);
    await pause(this.#clock, PAUSE_MS, this.order.signal);
  }

  demandTime(missing: string): void {
    if (this.leftMs === 0 || this.order.signal?.aborted === true) throw this.over(missing);
  }

  over(missing: string): NotDone {
    if (this.order.signal?.aborted === true)
      return new NotDone('The run ended before the command completed.');
    const obstacle = this.#obstacle === undefined || this.#obstacle === missing ? '' : ` (${this.#obstacle})`;
    return new NotDone(`Timed out after ${this.order.msMax / 1000} s: ${missing}${obstacle}.`);
  }
}
