/** Collects the facts of one log that can be matched with other logs. */
import { IS_LEADER, type LogFact } from '../facts/facts.ts';

/** A fact with the timestamp of its line, on its server's clock. */
export interface TimestampedLogFact<F extends LogFact = LogFact> {
  readonly fact: F;
  readonly atUs: number;
  readonly withinUs: number;
}

const KINDS = ['ask', 'cast', 'answer', 'leader', 'follower', 'role', 'start', 'status'] as const;
const SHARED: ReadonlySet<LogFact['kind']> = new Set(KINDS);

/** The facts that can be matched with another server's log, or that describe another server. */
export type CrossServerFact = Extract<LogFact, { kind: (typeof KINDS)[number] }>;

/**
 * The limit on election facts per file. A server that starts an election every second takes about a day to
 * reach it.
 */
export const KEPT_MAX = 200_000;
/** A leader that cannot reach a follower shows many times per second that it leads. One sign is kept in this time. */
const REPEATED_WITHIN_US = 60_000_000;

export class SharedFacts {
  readonly kept: TimestampedLogFact<CrossServerFact>[] = [];
  /** The time of the last line which proves that the server led, or had a leader. */
  hadLeaderUs: number | undefined;
  /** A leader's line that may have followed the step-down, and its position in `kept`. */
  #unconfirmed: { readonly atUs: number; readonly index: number } | undefined;

  take(fact: LogFact, atUs: number, withinUs: number): void {
    if (fact.kind === 'role' || fact.kind === 'start' || fact.kind === 'because')
      this.#unconfirmed = undefined;
    if (!isShared(fact)) return;
    if (fact.kind === 'status' && fact.ledWithinMs !== undefined) {
      const earlier = this.#unconfirmed;
      if (earlier !== undefined && atUs - earlier.atUs <= fact.ledWithinMs * 1_000) return;
      // This line is too late to follow the same step-down, so the server led when it wrote the earlier one.
      if (earlier !== undefined)
        this.#insert({ fact: IS_LEADER, atUs: earlier.atUs, withinUs }, earlier.index);
      this.#unconfirmed = { atUs, index: this.kept.length };
    } else this.#insert({ fact, atUs, withinUs }, this.kept.length);
  }

  #insert(timed: TimestampedLogFact<CrossServerFact>, index: number): void {
    const { fact, atUs } = timed;
    if (showsLeading(fact) || (fact.kind === 'cast' && fact.lease))
      this.hadLeaderUs = Math.max(this.hadLeaderUs ?? atUs, atUs);
    const last = this.kept[index - 1];
    const isRepeated =
      fact.kind === 'status' &&
      fact.term === undefined &&
      last?.fact.kind === 'status' &&
      last.fact.isLeader &&
      atUs - last.atUs < REPEATED_WITHIN_US;
    if (!isRepeated && this.kept.length < KEPT_MAX) this.kept.splice(index, 0, timed);
  }
}

export function showsLeading(fact: LogFact): boolean {
  return fact.kind === 'follower' || (fact.kind === 'status' && fact.isLeader === true);
}

function isShared(fact: LogFact): fact is CrossServerFact {
  return SHARED.has(fact.kind) && !('isHearsay' in fact);
}
