/** Formats numbers for the UI, with their units and a stable width for their magnitude. */
import { millisecondsText as milliseconds, spanText as span } from '../../src-main/api/index.ts';
import type { Nanoseconds } from '../../src-main/api/index.ts';

export { capital, sizeText as bytes } from '../../src-main/api/index.ts';
export { milliseconds, span };

const plain = new Intl.NumberFormat('en');

/** Formats a number with thousands separators: `12,480`. */
export function count(value: number): string {
  return plain.format(value);
}

/** Formats a count with a singular or plural noun: `1 node`, `5 nodes`. */
export function counted(value: number, one: string, many = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** Durations from this length upwards are shown in seconds, because `59,296 ms` is hard to read. */
const IN_SECONDS_NS = 10e9;

/** Formats a duration in milliseconds or seconds: `812 ms`, `59.3 s`. */
export function elapsed(ns: Nanoseconds): string {
  return ns < IN_SECONDS_NS ? milliseconds(ns / 1e6) : span(ns);
}

/** Returns the number of decimal places needed to distinguish timestamps at a given playback speed. */
export function digitsAtRate(rate: number): number {
  return rate >= 1 ? 3 : rate >= 1 / 50 ? 4 : rate >= 1 / 1_000 ? 5 : 6;
}

/** Formats a date and time in the local time zone: `23 Nov 2025, 09:13`. */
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

/** Returns the message of a thrown value. */
export function sentenceOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

const AND = new Intl.ListFormat('en-GB');

/** Joins names into a list: `n1, n3 and n4`. */
export function listed(names: readonly string[]): string {
  return AND.format(names);
}
