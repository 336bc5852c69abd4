import type { Milliseconds } from '../../consensus/replica.ts';

export interface RetryTimeoutBounds {
  readonly min: Milliseconds;
  readonly max: Milliseconds;
  /** The timeout to use before any latency has been measured. */
  readonly first: Milliseconds;
}

const factor = 3;
/** The maximum fraction of an operation's timeout to spend on one unresponsive node. */
const fractionMax = 1 / 4;

/**
 * Returns the retry timeout bounds for operations that time out after `timeoutMs`. The lower bound prevents a
 * brief pause of the local machine from being mistaken for an unresponsive node.
 */
export function computeRetryTimeoutBounds(timeoutMs: Milliseconds): RetryTimeoutBounds {
  const max = Math.max(20, timeoutMs * fractionMax);
  return { min: Math.min(150, max), max, first: 500 };
}

/**
 * Estimates how long to wait for a reply before also trying another node: a small multiple of the current
 * latency. Like TCP's retransmission timer (RFC 6298), it uses the smoothed latency plus four times its
 * smoothed deviation.
 */
export class RetryTimeout {
  readonly #bounds: RetryTimeoutBounds;
  #smoothed: Milliseconds | undefined;
  #deviation: Milliseconds = 0;

  constructor(bounds: RetryTimeoutBounds) {
    this.#bounds = bounds;
  }

  /** Adds a latency sample. */
  addSample(tookMs: Milliseconds): void {
    if (this.#smoothed === undefined) {
      this.#smoothed = tookMs;
      this.#deviation = tookMs / 2;
      return;
    }
    this.#deviation += (Math.abs(tookMs - this.#smoothed) - this.#deviation) / 4;
    this.#smoothed += (tookMs - this.#smoothed) / 8;
  }

  /**
   * Returns the retry timeout for an operation. The timeout doubles with each earlier attempt whose reply was
   * overdue (`lates`).
   */
  ms(lates: number): Milliseconds {
    const { min, max, first } = this.#bounds;
    const expected = this.#smoothed === undefined ? first : factor * (this.#smoothed + 4 * this.#deviation);
    return Math.min(max, Math.max(min, expected) * 2 ** lates);
  }
}
