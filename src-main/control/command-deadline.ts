/** Tracks the deadline of an operator request and the last reason why it could not complete. */
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { EventId, Nanoseconds } from '../trace/model/events.ts';
import { pause, type ControlClock } from './control-clock.ts';

/** Thrown if a request does not complete in time. The message gives the known reason. */
export class CommandTimeoutError extends Error {}

export interface CommandContext {
  /** The id of the trace event that records the operator's command. */
  readonly cause: EventId;
  readonly msMax: number;
  readonly signal?: AbortSignal;
  /** Called whenever a node accepts the command or a part of it, with the time at which it was sent to that node. */
  readonly onAccepted?: ((sentNs: Nanoseconds) => void) | undefined;
}

/** The delay before a command is retried. */
const PAUSE_MS = 100;

/** A failover takes one election timeout, and each failed election another. */
const ELECTION_TIMEOUTS_PER_WAIT = 3;
/** The largest valid timeout. Scenarios and exercises use it to turn the election timer off. */
export const TIMER_OFF_MS = 600_000;

/** Returns a default time limit of at least `usualMs` that leaves the cluster time to elect a leader. */
export function allowForElection(
  usualMs: number,
  { electionTimeoutMs: { min, max } }: Pick<ProtocolOptions, 'electionTimeoutMs'>,
): number {
  return min >= TIMER_OFF_MS ? usualMs : Math.max(usualMs, ELECTION_TIMEOUTS_PER_WAIT * max);
}

export class CommandDeadline {
  readonly order: CommandContext;
  readonly #clock: ControlClock;
  readonly #endMs: number;
  #obstacle: string | undefined;

  constructor(order: CommandContext, clock: ControlClock) {
    this.order = order;
    this.#clock = clock;
    this.#endMs = clock.nowMs() + order.msMax;
  }

  get leftMs(): number {
    return Math.max(0, this.#endMs - this.#clock.nowMs());
  }

  async pause(obstacle: string): Promise<void> {
    this.#obstacle = obstacle;
    this.assertTimeLeft(obstacle);
    await pause(this.#clock, PAUSE_MS, this.order.signal);
  }

  assertTimeLeft(missing: string): void {
    if (this.leftMs === 0 || this.order.signal?.aborted === true) throw this.createError(missing);
  }

  createError(missing: string): CommandTimeoutError {
    if (this.order.signal?.aborted === true)
      return new CommandTimeoutError('The run ended before the command completed.');
    const obstacle = this.#obstacle === undefined || this.#obstacle === missing ? '' : ` (${this.#obstacle})`;
    return new CommandTimeoutError(`Timed out after ${this.order.msMax / 1000} s: ${missing}${obstacle}.`);
  }
}
