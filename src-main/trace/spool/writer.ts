/**
 * Records a process's events by appending them to its own spool file, with one synchronous write per batch of
 * events.
 */
import { closeSync, ftruncateSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { spoolFileName } from '../trace-messages.ts';
import type { EventHeader, EventId, EventPayload, Nanoseconds, SourceId } from '../model/events.ts';
import { readAwakeNs } from '../../runtime/sleep/awake-clock.ts';
import { NO_RETRIES, renamePath } from '../../runtime/busy-files.ts';
import { EventBatch } from './event-batch.ts';
import {
  FRAME_BODY_BYTES_MAX,
  FRAME_HEADER_BYTES,
  createHeaderFrame,
  serializeSpoolHeader,
  writeSpoolFrameHeader,
} from './frame.ts';

export interface SpoolOptions {
  /** The run's spool folder, which must exist. */
  folder: string;
  source: SourceId;
  incarnation: number;
  /** The value of `readAwakeNs()` at the start of the run. */
  originNs: bigint;
  /**
   * The size in bytes after which the writer starts a new file, so that older files can be deleted once they
   * have been read. By default, everything goes into one file.
   */
  partBytes?: number | undefined;
}

/**
 * Builds an event header. The object literal is repeated with and without `cause`, because a conditional
 * spread would cost more than the rest of the function.
 */
export function createEventHeader(
  { source, incarnation }: Pick<EventHeader, 'source' | 'incarnation'>,
  seq: number,
  atNs: Nanoseconds,
  step: number,
  cause: EventId | undefined,
): EventHeader {
  return cause === undefined
    ? { source, incarnation, seq, atNs, step }
    : { source, incarnation, seq, atNs, step, cause };
}

/**
 * Buffers events and writes them as one frame per flush. Once `flush` returns, the events are in the page
 * cache and survive a crash of the process, so it is safe to send the messages whose `send` events were
 * flushed.
 */
export class SpoolWriter {
  readonly source: SourceId;
  readonly incarnation: number;
  readonly #originNs: bigint;
  readonly #idPrefix: string;
  readonly #options: SpoolOptions;
  #file: string;
  #part = 1;
  #fd: number | undefined;
  #writtenBytes = 0;
  #seq = 0;
  #pending = new EventBatch(1);
  #bytes = Buffer.allocUnsafe(64 * 1024);

  /**
   * Creates the spool file.
   *
   * @throws If the file cannot be created, or already exists for this source and incarnation number.
   */
  constructor(options: SpoolOptions) {
    this.source = options.source;
    this.incarnation = options.incarnation;
    this.#originNs = options.originNs;
    this.#idPrefix = `${options.source}/${options.incarnation}/`;
    this.#options = options;
    this.#file = join(options.folder, spoolFileName(options.source, options.incarnation));
    this.#fd = openSync(this.#file, 'wx');
    this.#write(serializeSpoolHeader(options));
  }

  /** The path of the file that is being written. */
  get file(): string {
    return this.#file;
  }

  /** Returns the nanoseconds since the start of the run. */
  now(): Nanoseconds {
    return Number(readAwakeNs() - this.#originNs);
  }

  /** Returns the id that the next recorded event will have. */
  nextId(): EventId {
    return this.#idPrefix + (this.#seq + 1);
  }

  /** True if there are buffered events. */
  get dirty(): boolean {
    return !this.#pending.isEmpty;
  }

  /**
   * Assigns the event a sequence number and buffers it. Returns the event's header, which `formatEventId`
   * converts to an id. The payload must not be changed afterwards, because `flush` serializes it.
   */
  record(payload: EventPayload, step: number, cause?: EventId, atNs: Nanoseconds = this.now()): EventHeader {
    const seq = ++this.#seq;
    this.#pending.add(payload, step, cause, atNs);
    return createEventHeader(this, seq, atNs, step, cause);
  }

  /** Leaves a sequence number unused, which readers report as a gap. */
  skip(): void {
    this.flush();
    this.#pending = new EventBatch(++this.#seq + 1);
  }

  /**
   * Writes all buffered events with one synchronous write.
   *
   * @throws If the write fails. The file then ends with the last complete frame, and the events stay
   *   buffered.
   */
  flush(): void {
    if (this.#pending.isEmpty) return;
    this.#write(this.#pending.serialize());
    this.#pending = new EventBatch(this.#seq + 1);
    if (this.#writtenBytes >= (this.#options.partBytes ?? Infinity)) this.#beginPart();
  }

  /**
   * Flushes and closes the file. It is closed even if the flush fails, and any later flush of new events
   * throws.
   *
   * @throws If the write fails.
   */
  close(): void {
    const fd = this.#fd;
    if (fd === undefined) return;
    try {
      this.flush();
    } finally {
      this.#fd = undefined;
      closeSync(fd);
    }
  }

  /**
   * Starts the next spool file. Readers treat the current file as complete once the next one exists, so the
   * new file is renamed into place as the last step. If that fails, writing continues in the current file,
   * and the next flush tries again.
   */
  #beginPart(): void {
    const { folder, source, incarnation } = this.#options;
    const file = join(folder, spoolFileName(source, incarnation, this.#part + 1));
    const header = createHeaderFrame(this.#options);
    let next: number | undefined;
    try {
      next = openSync(`${file}.new`, 'w');
      writeSync(next, header);
      renamePath(`${file}.new`, file, NO_RETRIES);
    } catch {
      if (next !== undefined) closeSync(next);
      return;
    }
    if (this.#fd !== undefined) closeSync(this.#fd);
    this.#fd = next;
    this.#file = file;
    this.#part++;
    this.#writtenBytes = header.length;
  }

  #write(body: string): void {
    if (this.#fd === undefined) throw new Error(`cannot record events: ${this.file} is closed`);
    const room = FRAME_HEADER_BYTES + body.length * 3;
    if (room > this.#bytes.length) this.#bytes = Buffer.allocUnsafe(room);
    const end = FRAME_HEADER_BYTES + this.#bytes.write(body, FRAME_HEADER_BYTES, 'utf8');
    if (end > FRAME_BODY_BYTES_MAX)
      throw new Error(`${this.file}: the events of one turn are too large (${end} bytes)`);
    writeSpoolFrameHeader(this.#bytes, end);
    try {
      let written = 0;
      while (written < end) {
        // Write at an explicit offset, because a partial failed write may have moved the file position.
        written += writeSync(this.#fd, this.#bytes, written, end - written, this.#writtenBytes + written);
      }
    } catch (error) {
      ftruncateSync(this.#fd, this.#writtenBytes);
      const why = getErrorMessage(error);
      throw new Error(`cannot record events to ${this.file} (${why}): free up space on that disk`, {
        cause: error,
      });
    }
    this.#writtenBytes += end;
  }
}
