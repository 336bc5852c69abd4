/**
 * Opens the spool, the file to which a process writes its events. A run without a trace uses a no-op spool,
 * and serves as the baseline for measuring the overhead of recording.
 */
import type { EventHeader, EventId, EventPayload, Nanoseconds, SourceId } from '../model/events.ts';
import { readAwakeNs } from '../../runtime/sleep/awake-clock.ts';
import { createEventHeader, SpoolWriter } from './writer.ts';
import type { SpoolOptions } from './writer.ts';

/** The interface through which a process records its events. */
export type EventSpoolFile = Pick<SpoolWriter, 'now' | 'nextId' | 'record' | 'skip' | 'flush' | 'close'>;

/**
 * Opens a spool, or a no-op replacement if the run has no trace.
 *
 * @throws If the file cannot be created.
 */
export function openSpool(options: SpoolOptions, untraced = false): EventSpoolFile {
  return untraced ? new NullSpool(options) : new SpoolWriter(options);
}

/**
 * A spool that discards all events. It still assigns sequence numbers, so that events can refer to each
 * other.
 */
class NullSpool implements EventSpoolFile {
  readonly source: SourceId;
  readonly incarnation: number;
  readonly #originNs: bigint;
  #seq = 0;

  constructor({ source, incarnation, originNs }: Omit<SpoolOptions, 'folder'>) {
    this.source = source;
    this.incarnation = incarnation;
    this.#originNs = originNs;
  }

  now(): Nanoseconds {
    return Number(readAwakeNs() - this.#originNs);
  }

  nextId(): EventId {
    return `${this.source}/${this.incarnation}/${this.#seq + 1}`;
  }

  /**
   * Discards the event and returns its header. The clock is not read, so the timestamp is 0 unless one is
   * given.
   */
  record(_payload: EventPayload, step: number, cause?: EventId, atNs: Nanoseconds = 0): EventHeader {
    return createEventHeader(this, ++this.#seq, atNs, step, cause);
  }

  skip(): void {
    this.#seq++;
  }

  flush(): void {
    // Nothing is buffered.
  }

  close(): void {
    // No file is open.
  }
}
