import { UNATTENDED_MINUTES_MAX } from '../../api/storage.ts';

const TICK_MS = 10_000;
const TICKS_MAX = (UNATTENDED_MINUTES_MAX * 60_000) / TICK_MS;

export const UNATTENDED_REASON = `no window was connected for ${UNATTENDED_MINUTES_MAX} minutes; you can turn this off in Settings`;

/**
 * Measures how long no window has been connected. It counts ticks instead of reading a clock, because on macOS and
 * Windows even the monotonic clock advances while the machine sleeps. A sleep of any length is at most one tick.
 */
export class UnattendedTimer {
  readonly #onUnattended: () => void;
  #windows = 0;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** @param onUnattended Called on every tick after the limit, until a window connects. */
  constructor(onUnattended: () => void) {
    this.#onUnattended = onUnattended;
  }

  /** Registers a window. Returns the function to call, once, when it disconnects. */
  connect(): () => void {
    this.#windows++;
    clearInterval(this.#timer);
    return () => {
      if (--this.#windows > 0 || this.#isClosed) return;
      let ticks = 0;
      this.#timer = setInterval(() => {
        if (++ticks >= TICKS_MAX) this.#onUnattended();
      }, TICK_MS).unref();
    };
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
  }
}
