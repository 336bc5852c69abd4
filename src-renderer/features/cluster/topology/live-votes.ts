import type { MessageRow } from '../../../../src-main/api/index.ts';
import type { MessageInFlight } from './message-animation.ts';
import { getAnimatedMessagesAtTime, planMessageAnimations } from './message-animation.ts';
import type { MessageAnimation } from './message-animation.ts';

/** An election message is not animated if it is already this old when the UI first receives it. */
const STALE_MS = 2_500;

/**
 * Animates the election messages of a live run. Each state update from the backend lists the messages of the
 * last two seconds, so one message appears in several updates. Each message is animated only once, when it is
 * first seen.
 */
export class LiveVoteAnimator {
  readonly #seen = new Set<string>();
  #plan: MessageAnimation[] = [];

  /**
   * Adds the messages from a state update. `nowMs` is the current time on the UI's clock. Returns true if
   * there is something new to draw.
   */
  take(rows: readonly MessageRow[], edgeNs: number, nowMs: number): boolean {
    const fresh = rows.filter((row) => !this.#seen.has(row.id) && edgeNs - row.sentNs < STALE_MS * 1e6);
    this.#forget(rows);
    if (fresh.length === 0) return false;
    for (const row of fresh) this.#seen.add(row.id);
    const first = Math.min(...fresh.map((row) => row.sentNs));
    const shift = nowMs * 1e6 - first;
    const planned = planMessageAnimations(fresh, 1).map((drawn) => ({
      ...drawn,
      startNs: drawn.startNs + shift,
      endNs: drawn.endNs + shift,
    }));
    for (const drawn of planned) this.#afterItsRequest(drawn);
    this.#plan = [...this.#plan.filter((drawn) => drawn.endNs > nowMs * 1e6), ...planned];
    return true;
  }

  /** Returns the messages to draw now. Empty once all animations have finished. */
  flights(nowMs: number): MessageInFlight[] {
    return getAnimatedMessagesAtTime(this.#plan, nowMs * 1e6);
  }

  busy(nowMs: number): boolean {
    return this.#plan.some((drawn) => drawn.endNs > nowMs * 1e6);
  }

  clear(): void {
    this.#seen.clear();
    this.#plan = [];
  }

  /**
   * Delays a reply's animation until the animation of its request has ended. This is needed if the reply
   * arrives in a later state update than the request.
   */
  #afterItsRequest(drawn: MessageAnimation): void {
    if (!drawn.row.type.endsWith('Reply')) return;
    const request = this.#plan.findLast(
      (earlier) => earlier.row.from === drawn.row.to && earlier.row.to === drawn.row.from,
    );
    if (!request || request.endNs <= drawn.startNs) return;
    const wait = request.endNs - drawn.startNs;
    drawn.startNs += wait;
    drawn.endNs += wait;
  }

  #forget(rows: readonly MessageRow[]): void {
    if (this.#seen.size < 2_000) return;
    const current = new Set(rows.map((row) => row.id));
    for (const id of this.#seen) if (!current.has(id)) this.#seen.delete(id);
  }
}
