/**
 * Throttles the updates (snapshots) of a subscription. Only the latest snapshot is sent, and only after the
 * UI has received the previous one.
 */

const INTERVAL_MS_MIN = 1000 / 30;

/** Returns the minimum delay between two snapshots. */
export type SnapshotThrottleFunction<T> = (before: T, after: T) => number;

export class SnapshotStream<T> {
  readonly #push: (snapshot: T) => Promise<void>;
  readonly #pace: SnapshotThrottleFunction<T>;
  #next: { snapshot: T } | undefined;
  #sent: { snapshot: T; atMs: number } | undefined;
  #busy = false;
  #timer: NodeJS.Timeout | undefined;
  #closed = false;

  /** @param push Sends a snapshot, and resolves once the UI has received it. */
  constructor(push: (snapshot: T) => Promise<void>, pace: SnapshotThrottleFunction<T> = () => 0) {
    this.#push = push;
    this.#pace = pace;
  }

  offer(snapshot: T): void {
    if (this.#closed) return;
    this.#next = { snapshot };
    this.#pump();
  }

  close(): void {
    this.#closed = true;
    this.#next = undefined;
    clearTimeout(this.#timer);
  }

  #pump(): void {
    clearTimeout(this.#timer);
    if (this.#busy || this.#closed || !this.#next) return;
    const { snapshot } = this.#next;
    if (this.#sent) {
      const restMs = Math.max(INTERVAL_MS_MIN, this.#pace(this.#sent.snapshot, snapshot));
      const waitMs = this.#sent.atMs + restMs - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.#pump(), waitMs);
        return;
      }
    }
    this.#next = undefined;
    this.#sent = { snapshot, atMs: performance.now() };
    this.#busy = true;
    this.#push(snapshot)
      .catch(() => this.close())
      .finally(() => {
        this.#busy = false;
        this.#pump();
      });
  }
}
