/** The files through which the processes of a run agree on when the machine slept. See README.md. */
import { closeSync, fstatSync, openSync, readSync, writeFileSync, writeSync } from 'node:fs';
import path from 'node:path';

/** A shorter gap counts as a stall, which a busy machine can also cause. */
export const SLEEP_MS_MIN = 5_000;
/** A process may use the clock for this long after its heartbeat. That much of each sleep counts as awake. */
export const HEARTBEAT_VALID_MS = 10;
/**
 * A longer gap is written to the log, even if it is no sleep. Otherwise two processes that measure just under and
 * just over `SLEEP_MS_MIN` would disagree.
 */
const GAP_MS_MIN = 1_000;
const SLOT_BYTES = Float64Array.BYTES_PER_ELEMENT;
/** Allocated in advance, so that heartbeats continue on a full disk. */
const INITIAL_SLOTS = 512;

export interface MachineClocks {
  /** The monotonic clock, which is the same in all processes. */
  monotonicMs(): number;
  wallMs(): number;
  /** The total time of the sleeps in which the monotonic clock stopped, plus any constant. */
  suspendedMs(): number;
}

/** A time range in which no process ran. */
export interface Gap {
  /** The position in the log. Of several lines with the same index, the first is valid. */
  readonly index: number;
  /** The monotonic clock at the end of the gap. */
  readonly endMs: number;
  /** {@link MachineClocks.suspendedMs} at the end of the gap. */
  readonly suspendedMs: number;
  /** The length of the sleep, or 0 if the gap was a stall. */
  readonly sleptMs: number;
  /** How far the awake clock is behind the monotonic clock from then on, in whole milliseconds. */
  readonly skippedMs: number;
}

export class SleepLog {
  readonly #clocks: MachineClocks;
  readonly #slot: number;
  readonly #heartbeats: number;
  readonly #log: number;
  readonly #gaps: Gap[] = [];
  #previous = { monotonicMs: -Infinity, wallMs: -Infinity };

  /** Creates the files in an existing folder. */
  static create(folder: string, clocks: MachineClocks, skippedMs: number): void {
    const suspendedMs = clocks.suspendedMs();
    const start: Gap = { index: 0, endMs: clocks.monotonicMs(), suspendedMs, sleptMs: 0, skippedMs };
    writeFileSync(path.join(folder, 'heartbeats'), new Float64Array(INITIAL_SLOTS));
    writeFileSync(path.join(folder, 'gaps'), `${JSON.stringify(start)}\n`);
  }

  /** @param slot The position of this process's heartbeat. No other process may use it. */
  constructor(folder: string, slot: number, clocks: MachineClocks) {
    this.#clocks = clocks;
    this.#slot = slot;
    this.#heartbeats = openSync(path.join(folder, 'heartbeats'), 'r+');
    this.#log = openSync(path.join(folder, 'gaps'), 'a+');
  }

  /** The gaps up to the latest heartbeat, oldest first. */
  get gaps(): readonly Gap[] {
    return this.#gaps;
  }

  /** Reports that this process is running, updates `gaps`, and returns the monotonic time of the heartbeat. */
  beat(): number {
    for (;;) {
      const now = { monotonicMs: this.#clocks.monotonicMs(), wallMs: this.#clocks.wallMs() };
      const { monotonicMs, wallMs } = this.#previous;
      if (Math.max(now.monotonicMs - monotonicMs, now.wallMs - wallMs) > GAP_MS_MIN)
        this.#findGap(now.monotonicMs);
      writeSync(this.#heartbeats, Float64Array.of(now.monotonicMs), 0, SLOT_BYTES, this.#slot * SLOT_BYTES);
      this.#previous = now;
      // The machine may have fallen asleep before the heartbeat was written.
      if (this.#clocks.monotonicMs() - now.monotonicMs <= GAP_MS_MIN) return now.monotonicMs;
    }
  }

  close(): void {
    closeSync(this.#heartbeats);
    closeSync(this.#log);
  }

  #findGap(endMs: number): void {
    // A process logs a gap before it writes its next heartbeat, so the files must be read in the opposite order.
    const heartbeats = new Float64Array(readAll(this.#heartbeats));
    this.#readGaps();
    const last = this.#gaps.at(-1);
    if (last === undefined) return;
    const awakeUntilMs = heartbeats.reduce((a, b) => Math.max(a, b), last.endMs) + HEARTBEAT_VALID_MS;
    const silentMs = Math.max(0, Math.floor(endMs - awakeUntilMs));
    const suspendedMs = this.#clocks.suspendedMs();
    const gapMs = silentMs + Math.max(0, Math.round(suspendedMs - last.suspendedMs));
    if (gapMs <= GAP_MS_MIN) return;
    const isSleep = gapMs >= SLEEP_MS_MIN;
    const gap: Gap = {
      index: last.index + 1,
      endMs,
      suspendedMs,
      sleptMs: isSleep ? gapMs : 0,
      skippedMs: last.skippedMs + (isSleep ? silentMs : 0),
    };
    writeSync(this.#log, `${JSON.stringify(gap)}\n`);
    this.#readGaps();
  }

  #readGaps(): void {
    // The pattern skips a line that is still being written, or that a full disk cut short.
    for (const [line] of Buffer.from(readAll(this.#log))
      .toString()
      .matchAll(/\{[^{}]*\}/g)) {
      const gap = JSON.parse(line) as Gap;
      if (gap.index === this.#gaps.length) this.#gaps.push(gap);
    }
  }
}

function readAll(descriptor: number): ArrayBuffer {
  const bytes = new Uint8Array(fstatSync(descriptor).size);
  readSync(descriptor, bytes, 0, bytes.length, 0);
  return bytes.buffer;
}
