/** The limits that keep one node of a user's program from flooding the machine. */
import type { GroupSize } from '../../processes/group-size.ts';
import { formatInteger } from '../../text/amounts.ts';

export type OutputStream = 'standard output' | 'standard error';

const MB = 1_000_000;
export const LINES_PER_SECOND: Record<OutputStream, number> = {
  'standard output': 2_000,
  'standard error': 10_000,
};
export const MB_PER_SECOND = 50;
/** A node may write this much time's worth of output at once. */
export const BURST_MS = 5_000;
const CREDIT_MS_MAX = 60_000;
export const THREADS_MAX = 2_000;
export const PROCESSES_MAX = 200;

/** Detects a flood. Its methods return a predicate whose subject is the node, or undefined within the limits. */
export class FloodGuard {
  readonly #limits = {
    'standard output': createLimits('standard output'),
    'standard error': createLimits('standard error'),
  };

  countOutput(stream: OutputStream, lines: number, bytes: number, nowMs: number): string | undefined {
    const [lineLimit, byteLimit] = this.#limits[stream];
    const excess = lineLimit.add(lines, nowMs) ?? byteLimit.add(bytes / MB, nowMs);
    return (
      excess &&
      `${excess}. Look for a loop that writes without waiting, or a message that causes ever more messages`
    );
  }

  /** Allows `ms` milliseconds' worth of output on top of the limits, for work that the lab has caused. */
  grant(ms: number): void {
    for (const limit of Object.values(this.#limits).flat()) limit.grant(ms);
  }

  checkSize({ processes, threads }: GroupSize): string | undefined {
    if (processes > PROCESSES_MAX) return describeCount(processes, 'processes', PROCESSES_MAX);
    return threads !== undefined && threads > THREADS_MAX
      ? describeCount(threads, 'threads', THREADS_MAX)
      : undefined;
  }
}

function describeCount(count: number, unit: string, max: number): string {
  return `had ${formatInteger(count)} ${unit} at once. The limit is ${formatInteger(max)}. Look for ${unit} that never end`;
}

function createLimits(stream: OutputStream): readonly [lines: RateLimit, bytes: RateLimit] {
  return [
    new RateLimit(LINES_PER_SECOND[stream], 'lines', stream),
    new RateLimit(MB_PER_SECOND, 'MB', stream),
  ];
}

/** A leaky bucket. Its level is the time that the output would take at the permitted rate. */
class RateLimit {
  readonly #perSecond: number;
  readonly #unit: string;
  readonly #stream: OutputStream;
  #levelMs = 0;
  /** Pays for output that overflows the bucket. */
  #creditMs = 0;
  #lastMs = 0;
  /** When the bucket was last empty, and the amount since then. */
  #since = { ms: 0, amount: 0 };

  constructor(perSecond: number, unit: string, stream: OutputStream) {
    this.#perSecond = perSecond;
    this.#unit = unit;
    this.#stream = stream;
  }

  grant(ms: number): void {
    this.#creditMs = Math.min(CREDIT_MS_MAX, this.#creditMs + ms);
  }

  add(amount: number, nowMs: number): string | undefined {
    this.#levelMs = Math.max(0, this.#levelMs - (nowMs - this.#lastMs));
    this.#lastMs = nowMs;
    if (this.#levelMs === 0) this.#since = { ms: nowMs, amount: 0 };
    this.#since.amount += amount;
    this.#levelMs += (1_000 * amount) / this.#perSecond;
    if (this.#levelMs <= BURST_MS) return undefined;
    this.#creditMs -= this.#levelMs - BURST_MS;
    this.#levelMs = BURST_MS;
    return this.#creditMs < 0 ? this.#describe(nowMs) : undefined;
  }

  #describe(nowMs: number): string {
    const seconds = (Math.max(100, nowMs - this.#since.ms) / 1_000).toFixed(1);
    const burst = formatInteger((this.#perSecond * BURST_MS) / 1_000);
    return `wrote ${formatInteger(Math.round(this.#since.amount))} ${this.#unit} to ${this.#stream} within ${seconds} s. The limit is ${formatInteger(this.#perSecond)} ${this.#unit} per second, after a burst of ${burst}`;
  }
}
