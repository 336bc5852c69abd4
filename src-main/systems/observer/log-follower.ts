import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import type { LogLine } from '../../server-logs/lines/log-line.ts';
import { parseJsonObject, parseStructuredLine } from '../../server-logs/lines/line-formats.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';

/** Allows for coarse timestamps, and for a member that dates a line before it writes it. */
const LATE_LINE_MS_MAX = 2_000;

const buffer = Buffer.alloc(64 * 1024);

/** Reads the JSON lines that a member appends to its log file. Other lines are ignored. */
export class LogFollower {
  readonly #descriptor: number;
  readonly #decoder = new StringDecoder();
  readonly #handle: (line: LogLine, ageNs: number) => void;
  #position: number;
  #partialLine = '';
  #caughtUpMs = readAwakeMs();

  /**
   * Starts at the file's current end, and creates the file if it is missing.
   *
   * @param handle Receives each line, and how long ago it was written according to its timestamp.
   */
  constructor(file: string, handle: (line: LogLine, ageNs: number) => void) {
    this.#descriptor = openSync(file, 'a+');
    this.#position = fstatSync(this.#descriptor).size;
    this.#handle = handle;
  }

  /** Handles all complete lines that have been written since the last call. */
  read(): void {
    for (;;) {
      const length = readSync(this.#descriptor, buffer, 0, buffer.length, this.#position);
      if (length === 0) break;
      this.#position += length;
      const lines = (this.#partialLine + this.#decoder.write(buffer.subarray(0, length))).split('\n');
      this.#partialLine = lines.pop() ?? '';
      for (const text of lines) this.#parse(text);
    }
    this.#caughtUpMs = readAwakeMs();
  }

  close(): void {
    closeSync(this.#descriptor);
  }

  #parse(text: string): void {
    const fields = parseJsonObject(text);
    const parsed = fields && parseStructuredLine(fields);
    if (parsed === undefined) return;
    const { stamp } = parsed;
    const ageUs = stamp === undefined ? 0 : Date.now() * 1e3 - (stamp.localUs - (stamp.offsetUs ?? 0));
    // A line cannot be much older than the previous read, unless the wall clock has jumped, as it does in a sleep.
    const unreadMs = readAwakeMs() - this.#caughtUpMs;
    const ageMs = ageUs / 1e3 > unreadMs + LATE_LINE_MS_MAX ? unreadMs : ageUs / 1e3;
    this.#handle(parsed.line, Math.max(0, Math.round(ageMs * 1e6)));
  }
}
