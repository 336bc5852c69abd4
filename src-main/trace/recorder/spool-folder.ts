/** Tails every spool of a run and hands out its events in order of time. */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Nanoseconds } from '../model/events.ts';
import { spoolFileName } from '../trace-messages.ts';
import { SpoolReader, spoolOwner } from '../spool/reader.ts';
import type { SpooledEvent, SpoolPosition } from '../spool/reader.ts';

/** One source's file and what has been read of it but not handed out. */
interface Stream {
  file: string;
  reader: SpoolReader;
  queue: SpooledEvent[];
  /** Position in `queue` of the next event to hand out. */
  next: number;
  /** Time of the newest event read. */
  readNs: Nanoseconds;
  atEnd: boolean;
}

/** Where a file stands after the events handed out. */
export interface SpoolProgress extends SpoolPosition {
  file: string;
  source: string;
  incarnation: number;
  atNs: Nanoseconds;
}

/** The end of a spool that is neither a whole frame nor one torn by its writer's death. */
export interface DamagedEnd {
  source: string;
  incarnation: number;
  nextSeq: number;
}

/** How far a source is read ahead of the events that were handed out. */
interface ReadAhead {
  /** A source with more queued events than this is not read. */
  readonly eventsMax: number;
  /** The size of one read. */
  readonly bytes: number;
}

const LIVE: ReadAhead = { eventsMax: 20_000, bytes: 1024 * 1024 };
/** Events of small rounds are garbage before V8 promotes them, so the heap does not grow while a long run is read. */
const ENDED: ReadAhead = { eventsMax: 500, bytes: 256 * 1024 };

/**
 * Events of different sources are merged by time. An effect is written after its cause, but its file may be looked at first;
 * so while the run lasts an event is handed out only when everything recorded up to its time must have been read: one round
 * of reading later. What still comes late (a process stopped between recording and writing) is handed out late.
 */
export class SpoolFolder {
  readonly #folder: string;
  readonly #positions: Map<string, SpoolPosition>;
  readonly #streams = new Map<string, Stream>();
  /** The same by source, the incarnations in their order. */
  readonly #sources = new Map<string, Stream[]>();
  /** Files that were handed out whole and have others behind them, with the time of their newest event: a long run has thousands. */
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

  get backlogBytes(): number {
    let bytes = 0;
    for (const { reader } of this.#streams.values()) bytes += reader.backlogBytes;
    return bytes;
  }

  /** So many are open. */
  get files(): number {
    return this.#streams.size;
  }

  /** Whatever had happened by then has been handed out, as far as it was written. */
  get reachedNs(): Nanoseconds {
    return this.#reachedNs;
  }

  /** How long ago that happened which was handed out last, or could have been. */
  get behindNs(): Nanoseconds {
    return Math.max(0, this.#sinceOrigin(process.hrtime.bigint()) - this.#reachedNs);
  }

  /**
   * One round of reading: the events that are ready, in order of (atNs, source, incarnation, seq). `all` hands out
   * everything read: for a run whose sources have ended.
   */
  round(all = false): { events: SpooledEvent[]; progress: SpoolProgress[]; caughtUp: boolean } {
    const started = process.hrtime.bigint();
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
    const { events, progress } = this.#handOut(untilNs);
    for (const { queue, next } of this.#streams.values()) if (next < queue.length) caughtUp = false;
    return { events, progress, caughtUp };
  }

  /** Spools whose last bytes are damaged. */
  damagedEnds(): DamagedEnd[] {
    const ends: DamagedEnd[] = [];
    for (const { reader } of this.#streams.values()) {
      if (reader.tail !== 'damaged') continue;
      ends.push({ source: reader.source, incarnation: reader.incarnation, nextSeq: reader.nextSeq });
    }
    return ends;
  }

  /**
   * Deletes the files that were handed out whole and hold nothing newer than `beforeNs`; `first` is called before any of them goes. Who
   * has one open reads on in it. One that cannot be deleted now is tried again the next time.
   */
  removeRead(beforeNs: Nanoseconds, first: () => void = () => undefined): void {
    const read = [...this.#ended].filter(([, newestNs]) => newestNs < beforeNs);
    if (read.length > 0) first();
    for (const [file] of read) {
      try {
        rmSync(join(this.#folder, file), { force: true });
        this.#ended.delete(file);
        this.#removed.add(file);
      } catch {
        // Another program holds it, as a virus scanner does on Windows.
      }
    }
  }

  close(): void {
    for (const { reader } of this.#streams.values()) reader.close();
    this.#streams.clear();
    this.#sources.clear();
  }

  /** In the run's time; 0 until some spool has told when that began. */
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
      if (isKnown || spoolOwner(file) === undefined) continue;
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

  /** Up to which event an earlier recorder read the parts before this one, which may be gone. */
  #seqBefore({ source, incarnation, part }: SpoolReader): number {
    let seq = 1;
    for (let before = part - 1; before > 0 && seq === 1; before--)
      seq = this.#positions.get(spoolFileName(source, incarnation, before))?.seq ?? 1;
    return seq;
  }

  /**
   * An incarnation is read once those before it are at their end and little of them waits: of a long run with thousands of restarts
   * the beginnings of all would fill the memory. `readNs`: up to when the source is read.
   */
  #readSource(
    streams: Stream[],
    ahead: ReadAhead,
  ): { readAnything: boolean; readNs: Nanoseconds; atEnd: boolean } {
    let readAnything = false;
    let readNs = 0;
    let waiting = 0;
    for (const stream of [...streams]) {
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
      // Damage at the end of an incarnation is told when the run is over; within one the next part tells what is missing.
      if (isPart || stream.reader.tail !== 'damaged') this.#endIfOver(stream, streams);
    }
    return { readAnything, readNs, atEnd: true };
  }

  /** Where a later part or incarnation is written, this one is no more. */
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
    // What was handed out is let go of: of a busy source the queue is never empty.
    stream.queue =
      stream.next === stream.queue.length ? events : stream.queue.slice(stream.next).concat(events);
    stream.next = 0;
    return true;
  }

  #handOut(untilNs: Nanoseconds): { events: SpooledEvent[]; progress: SpoolProgress[] } {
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

interface Position {
  atNs: Nanoseconds;
  source: string;
  incarnation: number;
  seq: number;
}

/** The order of a trace. */
export function compareEvents(a: Position, b: Position): number {
  if (a.atNs !== b.atNs) return a.atNs - b.atNs;
  if (a.source !== b.source) return a.source < b.source ? -1 : 1;
  return a.incarnation - b.incarnation || a.seq - b.seq;
}
