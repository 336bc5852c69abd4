/** Enforces the size limits of a trace. Events are never dropped, so reaching a limit ends the run. */
import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { formatShortSize } from '../../text/amounts.ts';
import type { TraceLimits } from '../trace-messages.ts';
import { describeHowToFreeSpace, readFreeBytes } from '../../runtime/full-disk.ts';

/** The default free space to leave on the disk. Closing the trace needs some of it. */
const FREE_BYTES_MIN = 256e6;
/**
 * How often the limits are checked. Each check is a system call, and a busy cluster writes only a few
 * megabytes in between.
 */
const CHECK_INTERVAL_MS = 1_000;

export class TraceLimitChecker {
  readonly #file: string;
  readonly #traceBytesMax: number;
  readonly #freeBytesMin: number;
  readonly #freeBytes: (folder: string) => number;
  #checkedMs = -Infinity;
  #reached: string | undefined;
  #roomBytes = 0;

  /**
   * Creates a checker for one trace file.
   *
   * @param freeBytes Returns the free space on the disk that contains a folder.
   */
  constructor(
    file: string,
    { traceBytesMax = Infinity, freeBytesMin = FREE_BYTES_MIN }: TraceLimits,
    freeBytes: (folder: string) => number = (folder) => readFreeBytes(folder) ?? Infinity,
  ) {
    this.#file = file;
    this.#traceBytesMax = traceBytesMax;
    this.#freeBytesMin = freeBytesMin;
    this.#freeBytes = freeBytes;
  }

  /**
   * Returns a description of the limit that was reached, or undefined if none was. Once reached, a limit
   * stays reached.
   */
  reached(nowMs: number = performance.now()): string | undefined {
    if (this.#reached !== undefined || nowMs - this.#checkedMs < CHECK_INTERVAL_MS) return this.#reached;
    this.#checkedMs = nowMs;
    this.#reached = this.#check();
    return this.#reached;
  }

  /** How much the trace could still grow at the latest check. */
  get roomBytes(): number {
    return this.#reached === undefined ? this.#roomBytes : 0;
  }

  #check(): string | undefined {
    const bytes = getTraceSizeBytes(this.#file);
    if (bytes >= this.#traceBytesMax)
      return `the trace has reached its size limit (${formatShortSize(this.#traceBytesMax)}); raise the limit or record a shorter run`;
    const free = this.#freeBytes(dirname(this.#file));
    this.#roomBytes = Math.min(this.#traceBytesMax - bytes, free - this.#freeBytesMin);
    if (free < this.#freeBytesMin)
      return `only ${formatShortSize(free)} is left on the disk that holds ${this.#file}, and ${formatShortSize(this.#freeBytesMin)} must stay free; ${describeHowToFreeSpace(this.#file)}, or record to another disk`;
    return undefined;
  }
}

/** Returns the size of the trace, including its write-ahead log. */
export function getTraceSizeBytes(file: string): number {
  let bytes = 0;
  for (const name of [file, `${file}-wal`]) bytes += statSync(name, { throwIfNoEntry: false })?.size ?? 0;
  return bytes;
}
