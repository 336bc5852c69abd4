/** How numbers read: always with a unit, always of steady width for their size. */
import { millisecondsText as milliseconds, spanText as span } from '../../src-main/api/index.ts';
import type { Nanoseconds } from '../../src-main/api/index.ts';

export { capital, sizeText as bytes } from '../../src-main/api/index.ts';
export { milliseconds, span };

const plain = new Intl.NumberFormat('en');

/** `12,480`. */
export function count(value: number): string {
  return plain.format(value);
}

/** `1 node`, `5 nodes`. */
export function counted(value: number, one: string, many = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** From here on a duration reads better in seconds: nobody reads `59,296 ms`. */
const IN_SECONDS_NS = 10e9;

/** How long something took: `812 ms`, `59 s`. */
export function elapsed(ns: Nanoseconds): string {
  return ns < IN_SECONDS_NS ? milliseconds(ns / 1e6) : span(ns);
}

/** The digits after the point that tell moments apart at a playback rate. */
export function digitsAtRate(rate: number): number {
  return rate >= 1 ? 3 : rate >= 1 / 50 ? 4 : rate >= 1 / 1_000 ? 5 : 6;
}

/** A wall clock moment on this machine: `23 Nov 2025, 09:13`. */
export function wallClock(iso: string): string {
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return '—';
  return new Intl.DateTimeFormat('en-GB', {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
  }).format(date);
}

/** The sentence of whatever was thrown. */
export function sentenceOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

const AND = new Intl.ListFormat('en-GB');

/** `n1, n3 and n4`. */
export function listed(names: readonly string[]): string {
  return AND.format(names);
}
