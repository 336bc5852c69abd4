/** The effects of faults on the receiving end of a connection. */
import type { Nanoseconds } from '../../trace/model/events.ts';

export interface ConnectionFaultEffects {
  /** A description of the faults, included in the reason if they close the connection. */
  readonly note: string;
  /**
   * Fault injection hook that may flip bits in a payload before its checksum is verified. Returns true if it
   * changed the payload.
   */
  readonly damage?: (payload: Buffer) => boolean;
  /** If true, nothing more is read, and the other end is not notified. */
  readonly deaf?: boolean;
  readonly slices?: ThrottledReadSettings;
  /** The delay before a close by the other end is noticed. */
  readonly slowCloseMs?: number;
}

/** Settings for reading a few bytes at a time, with pauses in between. */
interface ThrottledReadSettings {
  readonly bytes: number;
  readonly gapNs: Nanoseconds;
  readonly nowNs: () => Nanoseconds;
  readonly at: (atNs: Nanoseconds, task: () => void) => void;
}

/** Delivers incoming data in small slices. The socket is paused while data is waiting. */
export class ThrottledByteReader {
  readonly #slices: ThrottledReadSettings;
  readonly #read: (bytes: Buffer) => void;
  readonly #hold: (held: boolean) => void;
  #waiting: Buffer | undefined;
  #nextNs: Nanoseconds = 0;
  #over = false;

  constructor(slices: ThrottledReadSettings, read: (bytes: Buffer) => void, hold: (held: boolean) => void) {
    this.#slices = slices;
    this.#read = read;
    this.#hold = hold;
  }

  take(chunk: Buffer): void {
    this.#waiting = this.#waiting === undefined ? chunk : Buffer.concat([this.#waiting, chunk]);
    if (this.#waiting !== chunk) return;
    this.#hold(true);
    this.#nextNs = Math.max(this.#nextNs, this.#slices.nowNs());
    this.#wait();
  }

  /** Stops splitting the stream into small pieces, and delivers any waiting data immediately. */
  end(): void {
    this.#over = true;
    const waiting = this.#waiting;
    this.#waiting = undefined;
    if (waiting === undefined) return;
    this.#hold(false);
    this.#read(waiting);
  }

  #wait(): void {
    this.#slices.at(this.#nextNs, () => this.#next());
  }

  #next(): void {
    const waiting = this.#waiting;
    if (this.#over || waiting === undefined) return;
    const { bytes, gapNs } = this.#slices;
    this.#nextNs += gapNs;
    this.#waiting = waiting.length > bytes ? waiting.subarray(bytes) : undefined;
    this.#read(waiting.subarray(0, bytes));
    if (this.#waiting === undefined) this.#hold(false);
    else this.#wait();
  }
}
