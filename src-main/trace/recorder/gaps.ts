/**
 * Creates `gap` events for missing events: those that were assigned a sequence number but cannot be read from
 * the spool.
 */
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import { spoolFileName } from '../trace-messages.ts';
import type { SpooledEvent } from '../spool/reader.ts';
import type { DamagedSpoolEnd, SpoolProgress } from './spool-folder.ts';

export type GapEvent = Extract<TraceEvent, { kind: 'gap' }>;

interface GapsKnown {
  count?: number;
  seq?: number;
  lastNs?: Map<string, Nanoseconds>;
  spooled?: boolean;
}

export class GapTracker {
  /** The total number of gaps in the trace. */
  count: number;
  /** The sequence number of the recorder's latest event. */
  seq: number;
  /** The time of each incarnation's latest recorded event, keyed by the name of its first spool file. */
  readonly #lastNs: Map<string, Nanoseconds>;
  readonly #spooled: boolean;

  /**
   * Resumes from an earlier recorder's state. `spooled` means that the spools already contain their own `gap`
   * events.
   */
  constructor({ count = 0, seq = 0, lastNs = new Map(), spooled = false }: GapsKnown = {}) {
    this.count = count;
    this.seq = seq;
    this.#lastNs = lastNs;
    this.#spooled = spooled;
  }

  /**
   * Returns the gap just before an event, if there is one. It has the timestamp of the source's previous
   * event.
   */
  before(
    { source, incarnation, seq, missing }: SpooledEvent,
    batch: readonly SpooledEvent[],
  ): GapEvent | undefined {
    if (missing === 0 || this.#spooled) return undefined;
    let atNs = this.#lastNs.get(spoolFileName(source, incarnation)) ?? 0;
    for (const event of batch) {
      if (event.source === source && event.incarnation === incarnation && event.seq < seq) atNs = event.atNs;
    }
    return this.#gap(source, incarnation, seq - missing, seq - 1, atNs);
  }

  /** Returns the gaps after the last readable event of each damaged spool. */
  atEnds(ends: readonly DamagedSpoolEnd[]): GapEvent[] {
    return ends.map(({ source, incarnation, nextSeq }) => {
      const atNs = this.#lastNs.get(spoolFileName(source, incarnation)) ?? 0;
      return this.#gap(source, incarnation, nextSeq, nextSeq, atNs);
    });
  }

  /** Allocates a sequence number for another of the recorder's own events. */
  nextSeq(): number {
    return ++this.seq;
  }

  /** Counts a spooled `gap` event that an earlier recorder created. */
  read({ kind, seq }: TraceEvent): void {
    if (kind !== 'gap' || !this.#spooled) return;
    this.count++;
    if (seq > this.seq) this.seq = seq;
  }

  /** Notes how far a spool has been recorded. */
  passed({ source, incarnation, atNs }: SpoolProgress): void {
    this.#lastNs.set(spoolFileName(source, incarnation), atNs);
  }

  #gap(of: string, ofIncarnation: number, fromSeq: number, toSeq: number, atNs: Nanoseconds): GapEvent {
    this.count++;
    const seq = this.nextSeq();
    return {
      source: 'recorder',
      incarnation: 1,
      seq,
      atNs,
      step: 0,
      kind: 'gap',
      of,
      ofIncarnation,
      fromSeq,
      toSeq,
    };
  }
}

/** Serializes a gap's payload for the `event` table. */
export function serializeGapEvent({ kind, of, ofIncarnation, fromSeq, toSeq }: GapEvent): string {
  return JSON.stringify({ kind, of, ofIncarnation, fromSeq, toSeq });
}
