/** Merges bursts of server warnings of the same kind into one event. */
import type { Complaint } from '../../model/events.ts';
import type { Known } from './server-node.ts';

/** A burst ends after `QUIET_US` without a new warning, or after it has lasted `LASTS_MAX_US`. */
const QUIET_US = 2_000_000;
const LASTS_MAX_US = 30_000_000;

interface Crowd {
  readonly sinceUs: number;
  lastUs: number;
  times: number;
  worstMs: number | undefined;
}

export class Complaints {
  readonly #crowds = new Map<Complaint, Crowd>();

  add(about: Complaint, atUs: number, tookMs: number | undefined): void {
    const crowd = this.#crowds.get(about);
    if (crowd === undefined) {
      this.#crowds.set(about, { sinceUs: atUs, lastUs: atUs, times: 1, worstMs: tookMs });
      return;
    }
    crowd.lastUs = atUs;
    crowd.times++;
    if (tookMs !== undefined) crowd.worstMs = Math.max(crowd.worstMs ?? 0, tookMs);
  }

  /** Removes the bursts that have ended and returns their events. */
  over(nowUs: number): Known[] {
    const events: Known[] = [];
    for (const [about, { sinceUs, lastUs, times, worstMs }] of this.#crowds) {
      if (nowUs - lastUs < QUIET_US && nowUs - sinceUs < LASTS_MAX_US) continue;
      this.#crowds.delete(about);
      events.push({
        kind: 'complaint',
        about,
        times,
        forNs: Math.round((lastUs - sinceUs) * 1_000),
        ...(worstMs === undefined ? {} : { worstNs: Math.round(worstMs * 1e6) }),
        via: 'log',
      });
    }
    return events;
  }
}
