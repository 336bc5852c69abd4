/**
 * Checks a live run and reports the status of its rules. The checker only reads the spools (per-process event
 * files), so it never blocks the run and can be killed safely.
 */
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { LiveCheckRequest, MessageFromLiveChecker, LiveCheckStatus } from './live-check-messages.ts';
import { IncrementalRunChecker } from './run-checks.ts';
import { SpooledEventReader } from './spooled-events.ts';

/**
 * The interval between polls of the run's event files. The checker sees an event two polls after it happens.
 * If the checker lags by more than `BEHIND_MS`, it polls again immediately.
 */
const POLL_MS = 150;
const BEHIND_MS = 4 * POLL_MS;
const REPORT_MS = 1_000;

export class LiveChecker {
  readonly #events: SpooledEventReader;
  readonly #checks: IncrementalRunChecker;
  readonly #send: (message: MessageFromLiveChecker) => void;
  #reportedMs = -Infinity;
  #isEnding = false;
  #timer: NodeJS.Timeout | undefined;

  /**
   * Creates a checker for one run.
   *
   * @throws If the spool folder cannot be read.
   */
  constructor({ spoolFolder, facts }: LiveCheckRequest, send: (message: MessageFromLiveChecker) => void) {
    this.#checks = new IncrementalRunChecker(facts);
    this.#events = new SpooledEventReader(spoolFolder, this.#checks);
    this.#send = send;
    this.#poll();
  }

  /** Checks the remaining events and sends the final status. Call this after all sources have ended. */
  finish(): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    clearTimeout(this.#timer);
    this.#poll();
  }

  readonly #poll = (): void => {
    try {
      const { events, caughtUp } = this.#events.round(this.#isEnding);
      for (const event of events) this.#checks.feed(event);
      if (this.#isEnding && caughtUp) {
        for (const gap of this.#events.end()) this.#checks.feed(gap);
        this.#checks.finish();
        this.#send({ kind: 'finished', standing: this.#status(0), findings: this.#checks.takeFindings() });
        return;
      }
      this.#report();
      const isBehind = this.#isEnding || this.#events.behindNs / 1e6 > BEHIND_MS;
      this.#timer = setTimeout(this.#poll, isBehind ? 0 : POLL_MS);
    } catch (error) {
      this.#send({ kind: 'failed', error: getErrorMessage(error) });
    }
  };

  #report(): void {
    const findings = this.#checks.takeFindings();
    const nowMs = performance.now();
    if (findings.length === 0 && nowMs - this.#reportedMs < REPORT_MS) return;
    this.#reportedMs = nowMs;
    this.#send({ kind: 'standing', standing: this.#status(this.#events.behindNs / 1e6), findings });
  }

  #status(behindMs: number): LiveCheckStatus {
    const { standings, keys } = this.#checks;
    return { rules: standings, keys, reachedNs: this.#events.reachedNs, behindMs: Math.round(behindMs) };
  }
}
