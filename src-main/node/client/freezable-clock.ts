import type { Milliseconds } from '../../consensus/replica.ts';
import type { ClientClock } from './ports.ts';

/**
 * A client clock that can be frozen together with the nodes' clocks, so that operations do not time out while
 * the cluster is stepped one message at a time. Scheduled tasks still run, so clients keep looking for a
 * leader.
 */
export class FreezableClock implements ClientClock {
  readonly #clock: ClientClock;
  #frozenMs: Milliseconds = 0;
  /** When the clock was frozen, or undefined while it is running. */
  #sinceMs: Milliseconds | undefined;

  constructor(clock: ClientClock) {
    this.#clock = clock;
  }

  now(): Milliseconds {
    return (this.#sinceMs ?? this.#clock.now()) - this.#frozenMs;
  }

  after(ms: Milliseconds, task: () => void): void {
    this.#clock.after(ms, task);
  }

  soon(task: () => void): void {
    this.#clock.soon(task);
  }

  setFrozen(frozen: boolean): void {
    if (frozen === (this.#sinceMs !== undefined)) return;
    if (!frozen) this.#frozenMs += this.#clock.now() - (this.#sinceMs ?? 0);
    this.#sinceMs = frozen ? this.#clock.now() : undefined;
  }
}
