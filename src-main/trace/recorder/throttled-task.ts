/**
 * Throttles expensive work that out-of-order events trigger repeatedly, such as recomputing the cluster
 * state, the elections or the timeline.
 */

/** The maximum fraction of time to spend on the work. */
const SHARE = 0.05;

export class ThrottledTask {
  #restUntilMs = 0;
  readonly #work: () => void;

  constructor(work: () => void) {
    this.#work = work;
  }

  /** True if enough time has passed since the last run. */
  get due(): boolean {
    return performance.now() > this.#restUntilMs;
  }

  /** Runs the work even if it is not due, then starts a cooldown in proportion to how long it took. */
  run(): void {
    const startedMs = performance.now();
    this.#work();
    const endedMs = performance.now();
    this.#restUntilMs = endedMs + (endedMs - startedMs) / SHARE;
  }
}
