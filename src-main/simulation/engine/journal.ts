import type { TraceEventRecorder } from '../../node/host/ports.ts';
import type {
  EventHeader,
  EventId,
  EventPayload,
  Nanoseconds,
  SourceId,
  TraceEvent,
} from '../../trace/model/events.ts';
import { ContentHash } from './content-hash.ts';
import { hashEvent } from './event-hash.ts';
import type { VirtualTimeline } from './timeline.ts';

/**
 * Receives an event as a separate payload and header. Merging them is expensive, and few listeners need it.
 */
export type JournalListener = (payload: EventPayload, head: EventHeader) => void;

/** Receives a complete event, and its payload without the header. */
export type SimulatedEventListener = (event: TraceEvent, payload: EventPayload) => void;

/** Adapts a listener that takes complete events. */
export function toJournalListener(take: SimulatedEventListener): JournalListener {
  // Listing the header's fields is faster than spreading both objects.
  return (payload, { source, incarnation, seq, atNs, step, cause }) =>
    take(
      cause === undefined
        ? { source, incarnation, seq, atNs, step, ...payload }
        : { source, incarnation, seq, atNs, step, cause, ...payload },
      payload,
    );
}

/**
 * All events of a run, from all sources, in the order in which they happen.
 *
 * Many events happen at the same virtual time, but a trace is sorted by timestamp and then by source. Each
 * event is therefore stamped at least one nanosecond after the previous event of another source, so that the
 * trace keeps the journal's order. The stamps do not affect the run or its hash.
 */
export class EventJournal {
  readonly #timeline: VirtualTimeline;
  readonly #listener: JournalListener;
  #hash: ContentHash | null = new ContentHash();
  /** The number of messages that reached a replica. */
  delivered = 0;
  events = 0;
  #lastSource: SourceId | undefined;
  #lastStampNs: Nanoseconds = 0;

  constructor(timeline: VirtualTimeline, listener: JournalListener) {
    this.#timeline = timeline;
    this.#listener = listener;
  }

  get nowNs(): Nanoseconds {
    return this.#timeline.nowNs;
  }

  /** The current time on the trace's clock. No event so far has a later timestamp. */
  get recordedNs(): Nanoseconds {
    return Math.max(this.#timeline.nowNs, this.#lastStampNs);
  }

  /** A hash over the content of all events so far, in order. Throws after `disableHash`. */
  get hash(): string {
    if (this.#hash === null) throw new Error('The events of this run were not hashed.');
    return this.#hash.digest();
  }

  /** Stops hashing events, which saves about a tenth of a run's CPU time. */
  disableHash(): void {
    this.#hash = null;
  }

  source(source: SourceId, incarnation: number): ProcessEventJournal {
    return new ProcessEventJournal(this, source, incarnation);
  }

  /** Returns the timestamp for the next event, which `source` records at the virtual time `atNs`. */
  stamp(source: SourceId, atNs: Nanoseconds): Nanoseconds {
    const isOther = this.#lastSource !== undefined && this.#lastSource !== source;
    this.#lastSource = source;
    return (this.#lastStampNs = Math.max(atNs, this.#lastStampNs + (isOther ? 1 : 0)));
  }

  take(head: EventHeader, payload: EventPayload, virtualNs: Nanoseconds): void {
    this.events++;
    if (payload.kind === 'deliver') this.delivered++;
    if (this.#hash !== null) hashEvent(this.#hash, head, payload, virtualNs);
    this.#listener(payload, head);
  }
}

/** Records the events of one process, from its start until it exits, with consecutive sequence numbers. */
export class ProcessEventJournal implements TraceEventRecorder {
  readonly #journal: EventJournal;
  readonly #source: SourceId;
  readonly #incarnation: number;
  #seq = 0;

  constructor(journal: EventJournal, source: SourceId, incarnation: number) {
    this.#journal = journal;
    this.#source = source;
    this.#incarnation = incarnation;
  }

  record(
    payload: EventPayload,
    step: number,
    cause?: EventId,
    virtualNs: Nanoseconds = this.#journal.nowNs,
  ): EventHeader {
    const source = this.#source;
    const incarnation = this.#incarnation;
    const seq = ++this.#seq;
    const atNs = this.#journal.stamp(source, virtualNs);
    const head: EventHeader =
      cause === undefined
        ? { source, incarnation, seq, atNs, step }
        : { source, incarnation, seq, atNs, step, cause };
    this.#journal.take(head, payload, virtualNs);
    return head;
  }

  flush(): void {
    // Nothing to flush: the events are kept in memory that outlives every simulated process.
  }

  now(): Nanoseconds {
    return this.#journal.nowNs;
  }
}
