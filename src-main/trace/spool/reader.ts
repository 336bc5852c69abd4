/** Reads a spool (per-process event file), either while it is being written or after its process has died. */
import { closeSync, fstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { SourceId } from '../model/events.ts';
import { parseEventBatch } from './event-batch.ts';
import type { BatchedEvent } from './event-batch.ts';
import { FRAME_HEADER_BYTES, checkFrame, parseSpoolHeader } from './frame.ts';
import type { SpoolHeader } from './frame.ts';

/** An event as stored in a spool. */
export interface SpooledEvent extends BatchedEvent {
  source: SourceId;
  incarnation: number;
  seq: number;
  /**
   * The file offset of the frame that contains the event. A later reader can resume from this offset and skip
   * the events that were already read.
   */
  frame: number;
  /** The number of unreadable events just before this one. */
  missing: number;
}

interface SpoolBatch {
  events: SpooledEvent[];
  /** True if every complete frame in the file has been read. */
  atEnd: boolean;
}

/** Where to resume reading: the offset of a frame, and the first event to read from it. */
export interface SpoolPosition {
  offset: number;
  seq: number;
}

/** What follows the last complete frame: nothing, an incomplete frame, or corrupt data. */
type SpoolTailStatus = 'clean' | 'torn' | 'damaged';

/**
 * One read buffer that all `SpoolReader` instances share, because a long run has thousands of spool files.
 */
const CHUNK = Buffer.allocUnsafe(1024 * 1024);

/**
 * Parses a spool file name into the event source (such as a node), its incarnation (which increases with each
 * restart) and the part number. Returns undefined if the file is not a spool.
 */
export function parseSpoolFileName(
  file: string,
): { source: SourceId; incarnation: number; part: number } | undefined {
  const found = /^(.+)-(\d+)(?:\.(\d+))?\.spool$/.exec(basename(file));
  const [, source, incarnation, part = 1] = found ?? [];
  if (source === undefined) return undefined;
  return { source, incarnation: Number(incarnation), part: Number(part) };
}

/** Returns the total size of the files in a spool folder. */
export function measureSpoolBytes(folder: string): number {
  let bytes = 0;
  for (const name of readdirSync(folder)) bytes += statSync(join(folder, name)).size;
  return bytes;
}

export class SpoolReader {
  readonly file: string;
  readonly source: SourceId;
  readonly incarnation: number;
  readonly part: number;
  /** Set once the first frame has been read. */
  header: SpoolHeader | undefined;
  tail: SpoolTailStatus = 'clean';
  readonly #fd: number;
  #offset: number;
  #seq: number;
  #bytes = CHUNK;

  /**
   * Opens a spool file for reading.
   *
   * @throws If the file cannot be opened or is not named like a spool.
   */
  constructor(file: string, from: SpoolPosition = { offset: 0, seq: 1 }) {
    const owner = parseSpoolFileName(file);
    if (!owner) throw new Error(`${file} is not named like a spool (source-incarnation.spool)`);
    this.file = file;
    this.source = owner.source;
    this.incarnation = owner.incarnation;
    this.part = owner.part;
    this.#fd = openSync(file, 'r');
    this.#offset = from.offset;
    this.#seq = from.seq;
    if (from.offset > 0) this.#readHeader();
  }

  /** The number of bytes in the file that have not been read. */
  get backlogBytes(): number {
    return Math.max(0, fstatSync(this.#fd).size - this.#offset);
  }

  /**
   * Sets the next expected sequence number, based on where the previous file of this spool ended. If the next
   * frame starts at a higher number, the events in between count as missing.
   */
  continueFrom(seq: number): void {
    this.#seq = Math.max(this.#seq, seq);
  }

  /** The sequence number of the next event. */
  get nextSeq(): number {
    return this.#seq;
  }

  /**
   * Reads about `bytes` bytes of complete frames. An incomplete last frame is left for the next call. A
   * corrupt frame is skipped if a valid one follows, and the `missing` field of the next event then gives the
   * number of events lost.
   */
  read(bytes = CHUNK.length): SpoolBatch {
    const events: SpooledEvent[] = [];
    const size = fstatSync(this.#fd).size;
    this.tail = 'clean';
    if (size <= this.#offset) return { events, atEnd: true };
    this.#bytes = CHUNK.subarray(0, bytes);
    let filled = this.#fill(size);
    let at = 0;
    while (at < filled) {
      const frame = checkFrame(this.#bytes, at, filled);
      if (frame.state === 'whole') {
        this.#take(this.#bytes.toString('utf8', frame.bodyFrom, frame.next), this.#offset + at, events);
        at = frame.next;
      } else if (frame.state === 'torn' && this.#offset + filled < size) {
        if (at > 0) break;
        filled = this.#fill(size, this.#bytes.length * 2);
      } else {
        const resumeAt = this.#nextWhole(this.#offset + at, size);
        this.#offset = resumeAt ?? this.#offset + at;
        if (resumeAt === undefined) this.tail = frame.state;
        return { events, atEnd: resumeAt === undefined };
      }
    }
    this.#offset += at;
    return { events, atEnd: this.#offset >= size };
  }

  close(): void {
    closeSync(this.#fd);
  }

  #fill(size: number, room = this.#bytes.length): number {
    if (room > this.#bytes.length) this.#bytes = Buffer.allocUnsafe(room);
    return readSync(this.#fd, this.#bytes, 0, Math.min(room, size - this.#offset), this.#offset);
  }

  /**
   * Scans past a bad frame at `from`. Returns the offset of the next valid frame with later events, if there
   * is one.
   */
  #nextWhole(from: number, size: number): number | undefined {
    const rest = Buffer.allocUnsafe(size - from);
    const filled = readSync(this.#fd, rest, 0, rest.length, from);
    for (let offset = 1; offset + FRAME_HEADER_BYTES < filled; offset++) {
      const frame = checkFrame(rest, offset, filled);
      if (frame.state !== 'whole') continue;
      const first = Number.parseInt(rest.toString('latin1', frame.bodyFrom, frame.bodyFrom + 16), 10);
      if (first >= this.#seq) return from + offset;
    }
    return undefined;
  }

  #take(body: string, frame: number, events: SpooledEvent[]): void {
    if (frame === 0) {
      this.header = parseSpoolHeader(body);
      return;
    }
    const { source, incarnation } = this;
    const batch = parseEventBatch(body);
    let seq = batch.firstSeq;
    for (const { atNs, step, cause, json } of batch.events) {
      if (seq >= this.#seq) {
        events.push({ source, incarnation, seq, atNs, step, cause, json, frame, missing: seq - this.#seq });
        this.#seq = seq + 1;
      }
      seq++;
    }
  }

  #readHeader(): void {
    const head = Buffer.allocUnsafe(4096);
    const frame = checkFrame(head, 0, readSync(this.#fd, head, 0, head.length, 0));
    if (frame.state === 'whole')
      this.header = parseSpoolHeader(head.toString('utf8', frame.bodyFrom, frame.next));
  }
}
