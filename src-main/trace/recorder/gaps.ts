/**
 * Creates `gap` events, which mark missing events: those that were assigned a sequence number but cannot be
 * read from the spool (per-process event file).
 */
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import { spoolFileName } from '../trace-messages.ts';
import type { SpooledEvent } from '../spool/reader.ts';
import type { SpoolWithCorruptTail, SpoolProgress } from './spool-folder.ts';

export type GapEvent = Extract<TraceEvent, { kind: 'gap' }>;

interface GapsKnown {
  count?: number;
  seq?: number;
  lastNs?: Map<string, Nanoseconds>;
  spooled?: boolean;
}

export class RecordingGapTracker {
  /** The total number of gaps in the trace. */
  count: number;
  /** The sequence number of the latest event that the recorder itself created. */
  seq: number;
  /**
   * The time of the latest recorded event of each process, keyed by the name of the process's first spool
   * file.
   */
  readonly #lastNs: Map<string, Nanoseconds>;
  readonly #spooled: boolean;

  /**
   * Resumes from the state of an earlier recorder. Set `spooled` if the input files (spools) already contain
   * `gap` events, so that the tracker does not create duplicates.
   */
  constructor({ count = 0, seq = 0, lastNs = new Map(), spooled = false }: GapsKnown = {}) {
    this.count = count;
    this.seq = seq;
    this.#lastNs = lastNs;
    this.#spooled = spooled;
  }

  /**
   * Returns a `gap` event if events are missing just before the given event. The gap gets the timestamp of
   * the previous event from the same process.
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

  /**
   * Returns a `gap` event for each spool (per-process event file) that ends in corrupt data. It follows the
   * last readable event.
   */
  atEnds(ends: readonly SpoolWithCorruptTail[]): GapEvent[] {
    return ends.map(({ source, incarnation, nextSeq }) => {
      const atNs = this.#lastNs.get(spoolFileName(source, incarnation)) ?? 0;
      return this.#gap(source, incarnation, nextSeq, nextSeq, atNs);
    });
  }

  /** Allocates the next sequence number for an event that the recorder itself creates. */
  nextSeq(): number {
    return ++this.seq;
  }

  /** Counts a `gap` event that was read from a spool file instead of being created by this tracker. */
  read({ kind, seq }: TraceEvent): void {
    if (kind !== 'gap' || !this.#spooled) return;
    this.count++;
    if (seq > this.seq) this.seq = seq;
  }

  /** Remembers the time of the latest event recorded from a spool (per-process event file). */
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
