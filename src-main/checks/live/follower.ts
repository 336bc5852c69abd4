/**
 * Checks a live run and reports the status of its rules. The checker only reads the spools, so it never
 * blocks the run and can be killed safely.
 */
import { reasonOf } from '../../runtime/reason.ts';
import type { FollowRequest, FromFollower, RunStanding } from './follow-messages.ts';
import { RunChecks } from './run-checks.ts';
import { SpooledEvents } from './spooled-events.ts';

/**
 * The interval between polls of the spools. An event becomes available two polls after it happens. If the
 * checker lags by more than `BEHIND_MS`, it polls again immediately.
 */
const LOOK_MS = 150;
const BEHIND_MS = 4 * LOOK_MS;
const TELL_MS = 1_000;

export class Follower {
  readonly #events: SpooledEvents;
  readonly #checks: RunChecks;
  readonly #say: (message: FromFollower) => void;
  #toldMs = -Infinity;
  #isEnding = false;
  #timer: NodeJS.Timeout | undefined;

  /** @throws If the spool folder cannot be read. */
  constructor({ spoolFolder, facts }: FollowRequest, say: (message: FromFollower) => void) {
    this.#checks = new RunChecks(facts);
    this.#events = new SpooledEvents(spoolFolder, this.#checks);
    this.#say = say;
    this.#look();
  }

  /** Checks the remaining events and sends the final status. Call this after all sources have ended. */
  finish(): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    clearTimeout(this.#timer);
    this.#look();
  }

  readonly #look = (): void => {
    try {
      const { events, caughtUp } = this.#events.round(this.#isEnding);
      for (const event of events) this.#checks.feed(event);
      if (this.#isEnding && caughtUp) {
        for (const gap of this.#events.end()) this.#checks.feed(gap);
        this.#checks.finish();
        this.#say({ kind: 'finished', standing: this.#standing(0), findings: this.#checks.takeFindings() });
        return;
      }
      this.#tell();
      const isBehind = this.#isEnding || this.#events.behindNs / 1e6 > BEHIND_MS;
      this.#timer = setTimeout(this.#look, isBehind ? 0 : LOOK_MS);
    } catch (error) {
      this.#say({ kind: 'failed', error: reasonOf(error) });
    }
  };

  #tell(): void {
    const findings = this.#checks.takeFindings();
    const nowMs = performance.now();
    if (findings.length === 0 && nowMs - this.#toldMs < TELL_MS) return;
    this.#toldMs = nowMs;
    this.#say({ kind: 'standing', standing: this.#standing(this.#events.behindNs / 1e6), findings });
  }

  #standing(behindMs: number): RunStanding {
    const { standings, keys } = this.#checks;
    return { rules: standings, keys, reachedNs: this.#events.reachedNs, behindMs: Math.round(behindMs) };
  }
}
