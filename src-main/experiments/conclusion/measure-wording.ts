import { formatEstimate } from '../../text/amounts.ts';
import { uncapitalize } from '../../text/words.ts';
import { formatMeasureAmount, roundMeasure } from '../model/measure-amounts.ts';
import type { MeasureTitleAndUnit } from '../model/results.ts';
import { TRIAL_EVENTS, type TrialEvent } from '../model/trial-events.ts';

const OF_TIME = { high: 'long', higher: 'longer', highest: 'longest', lowest: 'shortest' } as const;
const OF_AMOUNT = { high: 'high', higher: 'higher', highest: 'highest', lowest: 'lowest' } as const;
const NOUN_PREFIXES: Readonly<Record<string, string>> = {
  count: 'number of ',
  bytes: 'number of ',
  '%': 'share of ',
};

/** The words with which sentences name a measure and compare its values. */
export class MeasureWording {
  /** The title within a sentence: `time to elect a new leader`, `number of leader changes`, `p99 write latency`. */
  readonly noun: string;
  readonly adjectives: typeof OF_TIME | typeof OF_AMOUNT;
  readonly isHigherBetter: boolean;
  /** Set if a value of 0 means that something did not happen. */
  readonly event: TrialEvent | undefined;
  readonly #unit: string;

  constructor({ id, title, unit }: MeasureTitleAndUnit) {
    const name = uncapitalize(title)
      .replace(/, median$/, '')
      .replace(/(.*), 99th percentile$/, 'p99 $1');
    this.noun = `${NOUN_PREFIXES[unit] ?? ''}${name}`;
    this.adjectives = unit === 'ms' ? OF_TIME : OF_AMOUNT;
    this.isHigherBetter = id === 'throughput' || id === 'toleratedFailures';
    this.event = TRIAL_EVENTS.get(id);
    this.#unit = unit === 'count' ? '' : unit;
  }

  /** Returns the event if its trials should be counted, because these medians would hide how often it happened. */
  findCountedEvent(rows: readonly { readonly median: number }[]): TrialEvent | undefined {
    const isHidden =
      rows.some(({ median }) => median === 0) || !rows.some(({ median }) => this.isTelling(median));
    return (isHidden || this.event?.isAlwaysCounted) && rows.length > 0 ? this.event : undefined;
  }

  /** True if the median of an event says more than the number of trials in which it happened. */
  isTelling(median: number): boolean {
    return median > (this.#unit === '' ? 1 : 0);
  }

  format(value: number): string {
    return formatMeasureAmount(value, this.#unit);
  }

  /** Formats the lowest and the highest of some values, or one value if they look the same. */
  formatRange(values: readonly number[]): string {
    const ends = [Math.min(...values), Math.max(...values)].map((value) => this.format(value));
    return [...new Set(ends)].join(' to ').replace(' per second to ', ' to ');
  }

  /**
   * Compares two values as they are shown, so that a reader can check the result: `45% longer` with the link `than`,
   * or `2.1 times as long` with the link `as`.
   */
  compare(high: number, low: number): { size: string; link: string } {
    const ratio = roundMeasure(high, this.#unit) / roundMeasure(low, this.#unit);
    const { higher } = this.adjectives;
    if (!Number.isFinite(ratio)) return { size: higher, link: 'than' };
    if (ratio >= 2) return { size: `${formatEstimate(ratio)} times as ${this.adjectives.high}`, link: 'as' };
    const percent = ratio < 1.01 ? 'less than 1' : Math.round(100 * (ratio - 1));
    return { size: `${percent}% ${higher}`, link: 'than' };
  }
}
