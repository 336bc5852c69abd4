/** Formats timestamps and durations: `2.47753 s`, `1:04:09.5`, `14.2 ms`, `0.094 ms`. */

import { grouped as groupThousands, spanText } from '../../src-main/api/index.ts';

export { groupThousands };

const SECOND = 1_000_000_000;

/**
 * Returns the number of decimal places, in seconds, needed to distinguish two timestamps that are `stepNs`
 * apart.
 */
export function decimalsFor(stepNs: number): number {
  if (stepNs >= SECOND) return 0;
  return Math.min(9, Math.max(0, 9 - Math.floor(Math.log10(Math.max(stepNs, 1)) + 1e-9)));
}

/**
 * Formats a time since the start of the run with `decimals` decimal places. Uses `m:ss` from one minute, and
 * `h:mm:ss` from one hour.
 */
export function formatMoment(atNs: number, decimals = 5): string {
  const unit = 10 ** (9 - decimals);
  // Round once, to an integer, so that a carry reaches every part (59.9999996 s becomes 1:00.00000).
  const ticks = Math.round(Math.max(atNs, 0) / unit);
  const perSecond = 10 ** decimals;
  const seconds = Math.floor(ticks / perSecond);
  const fraction = decimals > 0 ? '.' + String(ticks - seconds * perSecond).padStart(decimals, '0') : '';
  if (seconds < 60) return `${seconds}${fraction} s`;
  const tail = String(seconds % 60).padStart(2, '0') + fraction;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}:${tail}`;
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${tail}`;
}

/** Formats the cursor's time to the precision of one pixel, between a millisecond and a nanosecond. */
export function formatCursor(atNs: number, nsPerPx: number): string {
  return formatMoment(atNs, Math.max(3, decimalsFor(nsPerPx)));
}

/**
 * Formats a duration with three significant digits and a unit. Durations up to ten seconds stay in
 * milliseconds, like election times, so that they are easy to compare and add.
 */
export function formatDuration(ns: number): string {
  const size = Math.abs(ns);
  if (Math.round(size) < 1_000) return `${Math.round(ns)} ns`;
  if (size < 9_995) return `${significant(ns / 1_000)} µs`;
  if (size < 9_999.5e6) return `${significant(ns / 1e6)} ms`;
  return size < 59.95 * SECOND ? `${significant(ns / SECOND)} s` : `${ns < 0 ? '-' : ''}${spanText(size)}`;
}

/** Formats milliseconds with three significant digits and no unit. */
export function formatMs(ms: number): string {
  return Math.abs(ms) < 0.0005 ? '0' : significant(ms);
}

function significant(value: number): string {
  const size = Math.abs(Number(value.toPrecision(3)));
  if (size >= 100) return groupThousands(value);
  if (size >= 10) return value.toFixed(1);
  if (size >= 1) return value.toFixed(2);
  return value.toFixed(3);
}
