/**
 * Tails the spool files to which a run's processes write their events, and returns the events in time order.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Nanoseconds } from '../model/events.ts';
import { compareEvents } from '../reader/rows.ts';
import { spoolFileName } from '../trace-messages.ts';
import { SpoolReader, parseSpoolFileName } from '../spool/reader.ts';
import type { SpooledEvent, SpoolPosition } from '../spool/reader.ts';
import { readAwakeNs } from '../../runtime/sleep/awake-clock.ts';
import { NO_RETRIES, tryRemoveFile } from '../../runtime/busy-files.ts';

/** One spool file, with the events that have been read but not yet returned. */
interface Stream {
  file: string;
  reader: SpoolReader;
  queue: SpooledEvent[];
  /** The index in `queue` of the next event to return. */
  next: number;
  /** The time of the latest event read. */
  readNs: Nanoseconds;
  atEnd: boolean;
}

/** The position in a spool file after the events returned so far. */
export interface SpoolProgress extends SpoolPosition {
  file: string;
  source: string;
  incarnation: number;
  atNs: Nanoseconds;
}

/**
 * Identifies a spool (per-process event file) that ends in corrupt data. A last frame that is merely
 * incomplete because of a crash does not count as corrupt.
 */
export interface SpoolWithCorruptTail {
  source: string;
  incarnation: number;
  nextSeq: number;
}

/**
 * Limits how far a process's event file is read ahead of the events that have been returned to the caller.
 */
interface ReadAhead {
  /** Reading from a file pauses while more than this many of its events are queued. */
  readonly eventsMax: number;
  /** The size of one read. */
  readonly bytes: number;
}

const LIVE: ReadAhead = { eventsMax: 20_000, bytes: 1024 * 1024 };
/**
 * The read-ahead limits for a finished run. They are small so that events are garbage-collected while still
 * in V8's young generation, which keeps the heap from growing.
 */
const ENDED: ReadAhead = { eventsMax: 500, bytes: 256 * 1024 };

/**
 * Merges the events of all processes in time order. An effect is always written after its cause, but the file
 * with the effect may be read first. During a run, each event is therefore held back for one poll, by which
 * time all earlier events have been read. An event that is written even later, because its process was
 * paused, is returned out of order.
 */
export class SpoolFolder {
  readonly #folder: string;
  readonly #positions: Map<string, SpoolPosition>;
  readonly #streams = new Map<string, Stream>();
  /** The open spool files, grouped by event source (such as a node) and ordered from oldest to newest. */
  readonly #sources = new Map<string, Stream[]>();
  /**
   * The files that have been read completely and have a successor file, each with the time of its last event.
   * These files are closed, because a long run has thousands of them.
   */
  readonly #ended = new Map<string, Nanoseconds>();
  /** Deleted files that the folder may still list. Windows can list a file until every process has closed it. */
  #removed = new Set<string>();
  #originNs: bigint | undefined;
  #previousRoundNs: Nanoseconds = 0;
  #reachedNs: Nanoseconds = 0;

  constructor(folder: string, positions: Map<string, SpoolPosition>) {
    this.#folder = folder;
    this.#positions = positions;
  }

  /** The unread bytes, including those of files that have appeared since the last round. */
  get backlogBytes(): number {
    this.#findFiles();
    let bytes = 0;
    for (const { reader } of this.#streams.values()) bytes += reader.backlogBytes;
    return bytes;
  }

  /** The number of open files. */
  get files(): number {
    return this.#streams.size;
  }

  /** All events written up to this time have been returned. */
  get reachedNs(): Nanoseconds {
    return this.#reachedNs;
  }

  /** How far `reachedNs` lags behind the present. */
  get behindNs(): Nanoseconds {
    return Math.max(0, this.#sinceOrigin(readAwakeNs()) - this.#reachedNs);
  }

  /**
   * Reads the spool files once and returns the events that are ready, ordered by (atNs, source, incarnation,
   * seq). The newest events are normally held back for one poll. Set `all` to return them too, once every
   * process has exited.
   */
  round(all = false): { events: SpooledEvent[]; progress: SpoolProgress[]; caughtUp: boolean } {
    const started = readAwakeNs();
    this.#findFiles();
    let readAnything = false;
    let caughtUp = true;
    let untilNs = all ? Infinity : this.#previousRoundNs;
    for (const streams of this.#sources.values()) {
      const reading = this.#readSource(streams, all ? ENDED : LIVE);
      readAnything ||= reading.readAnything;
      if (reading.atEnd) continue;
      caughtUp = false;
      untilNs = Math.min(untilNs, reading.readNs);
    }
    if (caughtUp && !readAnything) untilNs = Infinity;
    this.#previousRoundNs = this.#sinceOrigin(started);
    this.#reachedNs = untilNs === Infinity ? this.#previousRoundNs : untilNs;
    const { events, progress } = this.#takeUntil(untilNs);
    for (const { queue, next } of this.#streams.values()) if (next < queue.length) caughtUp = false;
    return { events, progress, caughtUp };
  }

  /** Returns the spools that end in corrupt data. */
  damagedEnds(): SpoolWithCorruptTail[] {
    const ends: SpoolWithCorruptTail[] = [];
    for (const { reader } of this.#streams.values()) {
      if (reader.tail !== 'damaged') continue;
      ends.push({ source: reader.source, incarnation: reader.incarnation, nextSeq: reader.nextSeq });
    }
    return ends;
  }

  /**
   * Deletes the fully read files that contain nothing newer than `beforeNs`. The callback (`first`) runs
   * before any file is deleted. A process that has a file open can keep reading it. Failed deletions are
   * retried next time.
   */
  removeRead(beforeNs: Nanoseconds, first: () => void = () => undefined): void {
    const read = [...this.#ended].filter(([, newestNs]) => newestNs < beforeNs);
    if (read.length > 0) first();
    for (const [file] of read) {
      if (!tryRemoveFile(join(this.#folder, file), NO_RETRIES)) continue;
      this.#ended.delete(file);
      this.#removed.add(file);
    }
  }

  close(): void {
    for (const { reader } of this.#streams.values()) reader.close();
    this.#streams.clear();
    this.#sources.clear();
  }

  /**
   * Converts a monotonic clock value to run time. Returns 0 until a spool header has provided the run's
   * start.
   */
  #sinceOrigin(moment: bigint): Nanoseconds {
    if (this.#originNs === undefined) {
      for (const { reader } of this.#streams.values()) this.#originNs ??= reader.header?.originNs;
    }
    return this.#originNs === undefined ? 0 : Number(moment - this.#originNs);
  }

  #findFiles(): void {
    const files = readdirSync(this.#folder);
    if (this.#removed.size > 0) this.#removed = new Set(files.filter((file) => this.#removed.has(file)));
    for (const file of files) {
      const isKnown = this.#streams.has(file) || this.#ended.has(file) || this.#removed.has(file);
      if (isKnown || parseSpoolFileName(file) === undefined) continue;
      const reader = new SpoolReader(join(this.#folder, file), this.#positions.get(file));
      reader.continueFrom(this.#seqBefore(reader));
      const stream = { file, reader, queue: [], next: 0, readNs: 0, atEnd: false };
      this.#streams.set(file, stream);
      const streams = this.#sources.get(reader.source) ?? [];
      streams.push(stream);
      streams.sort(
        ({ reader: one }, { reader: other }) => one.incarnation - other.incarnation || one.part - other.part,
      );
      this.#sources.set(reader.source, streams);
    }
  }

  /**
   * Returns the sequence number that an earlier recorder reached in the preceding files of this spool. It
   * comes from the saved positions, because those files may have been deleted.
   */
  #seqBefore({ source, incarnation, part }: SpoolReader): number {
    let seq = 1;
    for (let before = part - 1; before > 0 && seq === 1; before--)
      seq = this.#positions.get(spoolFileName(source, incarnation, before))?.seq ?? 1;
    return seq;
  }

  /**
   * Reads the files of one event source, such as a node, in order. The file from a later restart is read only
   * when the earlier files are almost drained, because buffering thousands of files would exhaust memory.
   * `readNs` in the result is the time up to which the source has been read.
   */
  #readSource(
    streams: Stream[],
    ahead: ReadAhead,
  ): { readAnything: boolean; readNs: Nanoseconds; atEnd: boolean } {
    let readAnything = false;
    let readNs = 0;
    let waiting = 0;
    for (const stream of Array.from(streams)) {
      if (waiting > ahead.eventsMax) return { readAnything, readNs, atEnd: false };
      readAnything = this.#read(stream, ahead) || readAnything;
      readNs = Math.max(readNs, stream.readNs);
      stream.readNs = readNs;
      if (!stream.atEnd) return { readAnything, readNs, atEnd: false };
      waiting += stream.queue.length - stream.next;
      const after = streams[streams.indexOf(stream) + 1];
      if (after === undefined) break;
      const isPart = after.reader.incarnation === stream.reader.incarnation;
      if (isPart) after.reader.continueFrom(stream.reader.nextSeq);
      // If the last file that a process wrote ends in corrupt data, keep it open so that the damage is
      // reported when the run ends. For any earlier file, the sequence numbers in the next file reveal which
      // events are missing.
      if (isPart || stream.reader.tail !== 'damaged') this.#endIfOver(stream, streams);
    }
    return { readAnything, readNs, atEnd: true };
  }

  /**
   * Closes a file once all its events have been returned. A later file from the same source exists, so this
   * one will not grow.
   */
  #endIfOver(stream: Stream, streams: Stream[]): void {
    const { file, reader, queue, next, readNs } = stream;
    if (next < queue.length) return;
    reader.close();
    this.#ended.set(file, readNs);
    this.#streams.delete(file);
    streams.splice(streams.indexOf(stream), 1);
  }

  #read(stream: Stream, { eventsMax, bytes }: ReadAhead): boolean {
    if (stream.queue.length - stream.next > eventsMax) {
      // The file may have grown since it was last read to its end.
      stream.atEnd = false;
      return false;
    }
    const { events, atEnd } = stream.reader.read(bytes);
    stream.atEnd = atEnd;
    const newest = events[events.length - 1];
    if (newest === undefined) return false;
    stream.readNs = newest.atNs;
    // Drop the events already returned, because a busy source's queue never becomes empty.
    stream.queue =
      stream.next === stream.queue.length ? events : stream.queue.slice(stream.next).concat(events);
    stream.next = 0;
    return true;
  }

  #takeUntil(untilNs: Nanoseconds): { events: SpooledEvent[]; progress: SpoolProgress[] } {
    const events: SpooledEvent[] = [];
    const progress: SpoolProgress[] = [];
    for (const stream of this.#streams.values()) {
      const { queue, file, reader } = stream;
      const { source, incarnation } = reader;
      let last: SpooledEvent | undefined;
      for (
        let event = queue[stream.next];
        event !== undefined && event.atNs <= untilNs;
        event = queue[stream.next]
      ) {
        events.push(event);
        last = event;
        stream.next++;
      }
      if (stream.next === queue.length) {
        stream.queue = [];
        stream.next = 0;
      }
      if (last === undefined) continue;
      const { frame: offset, atNs } = last;
      progress.push({ file, source, incarnation, offset, seq: last.seq + 1, atNs });
    }
    events.sort(compareEvents);
    return { events, progress };
  }
}
