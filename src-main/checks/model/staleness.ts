/**
 * Measures how far stale reads lagged behind the latest commit. Staleness is reported for information and is
 * not a violation.
 */
import { median } from '../../runtime/quantile.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { formatMilliseconds } from '../../text/time-format.ts';

/** The median and maximum lag of stale reads. An up-to-date read has a lag of 0. */
export interface StaleReadStatistics {
  readonly answers: number;
  /** The median age of the oldest committed entry that a read did not reflect. */
  readonly medianMs: number;
  readonly worstMs: number;
  /** The median number of committed entries that a read did not reflect. */
  readonly medianEntries: number;
  readonly worstEntries: number;
}

/**
 * When this many samples are stored, every second one is dropped and the sampling rate is halved, which
 * bounds memory use.
 */
const KEPT_MAX = 65_536;

export class StalenessSampler {
  #answers = 0;
  #every = 1;
  #worstNs = 0;
  #worstEntries = 0;
  #kept: (readonly [ns: Nanoseconds, entries: number])[] = [];

  add(ns: Nanoseconds, entries: number): void {
    this.#worstNs = Math.max(this.#worstNs, ns);
    this.#worstEntries = Math.max(this.#worstEntries, entries);
    if (this.#answers++ % this.#every !== 0) return;
    this.#kept.push([ns, entries]);
    if (this.#kept.length < KEPT_MAX) return;
    this.#every *= 2;
    this.#kept = this.#kept.filter((_, at) => at % 2 === 0);
  }

  /** The statistics, or null if no stale read was answered. */
  get staleness(): StaleReadStatistics | null {
    if (this.#answers === 0) return null;
    return {
      answers: this.#answers,
      medianMs: (median(this.#kept.map(([ns]) => ns)) ?? 0) / 1e6,
      worstMs: this.#worstNs / 1e6,
      medianEntries: median(this.#kept.map(([, entries]) => entries)) ?? 0,
      worstEntries: this.#worstEntries,
    };
  }
}

/** Summarises the staleness in one sentence. */
export function describeStaleness(
  { answers, ...behind }: StaleReadStatistics,
  words: ProtocolVocabulary,
): string {
  const { entry, entries, newestCommit } = words;
  const entriesText = (several: number): string => (several === 1 ? `1 ${entry}` : `${several} ${entries}`);
  const { medianMs, medianEntries, worstMs, worstEntries } = behind;
  const of = answers === 1 ? 'The only stale read was' : `Half of the ${answers} stale reads were at most`;
  const worst =
    answers === 1
      ? ''
      : `; the worst lag was ${formatMilliseconds(worstMs)} and ${entriesText(worstEntries)}`;
  return `${of} ${formatMilliseconds(medianMs)} and ${entriesText(medianEntries)} behind the ${newestCommit}${worst}.`;
}
