/** Formats timestamps and durations for the UI, the command line and reports. */
import { formatInteger } from './amounts.ts';

/**
 * Formats a time since the start of the run: `2.478 s`, `1:04.500` from one minute onwards, or `1:04:09.500`
 * from one hour onwards.
 *
 * @param decimals The number of decimal places. Keep the default unless the precision depends on a zoom level
 *   or playback speed.
 */
export function formatTimestamp(atNs: number, decimals = 3): string {
  const unit = 10 ** (9 - decimals);
  // Round once, to an integer, so that a carry reaches every part (59.9996 s becomes 1:00.000).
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

/**
 * Formats a timestamp to the microsecond. Use it only to list or inspect single events, because several of them
 * often fall within one millisecond.
 */
export function formatEventTimestamp(atNs: number): string {
  return formatTimestamp(atNs, 6);
}

/**
 * Formats a duration: `42 µs`, `0.16 ms`, `4.3 ms`, `1,204 ms`, `12.4 s`, `3 min 20 s`. Durations up to ten
 * seconds stay in milliseconds, so that election times are easy to compare and add.
 */
export function formatDuration(ns: number): string {
  if (ns < 0) return `-${formatDuration(-ns)}`;
  if (ns === 0) return '0 ms';
  if (Math.round(ns) < 1_000) return `${Math.round(ns)} ns`;
  if (ns < 99_500) return `${(ns / 1e3).toFixed(ns < 9_950 ? 1 : 0)} µs`;
  return ns < 9_999.5e6 ? formatMilliseconds(ns / 1e6) : formatSeconds(ns, 1);
}

/** Formats an estimated duration, rounded to whole seconds: `12 s`, `3 min 20 s`. */
export function formatEstimatedDuration(ns: number): string {
  return formatSeconds(ns, 0);
}

/**
 * Formats a duration in milliseconds regardless of its length, so that values shown together have the same
 * unit: `0.16 ms`, `59,296 ms`.
 */
export function formatMilliseconds(ms: number): string {
  return `${formatMillisecondsValue(ms)} ms`;
}

/** Formats milliseconds without a unit, for a table or an axis whose heading names the unit. */
export function formatMillisecondsValue(ms: number): string {
  if (Math.abs(ms) < 0.0005) return '0';
  const decimals = getMillisecondsDecimals(Math.abs(ms));
  return decimals > 0 ? ms.toFixed(decimals) : formatInteger(ms);
}

/** Returns the number of decimal places that {@link formatMilliseconds} shows for a value. */
export function getMillisecondsDecimals(ms: number): number {
  if (Math.round(ms * 1_000) < 100) return 3;
  if (Math.round(ms * 100) < 100) return 2;
  return Math.round(ms * 10) < 1_000 ? 1 : 0;
}

/**
 * Formats a duration in seconds, or in larger units from one minute.
 *
 * @param decimals The number of decimal places for durations under a minute.
 */
function formatSeconds(ns: number, decimals: number): string {
  const seconds = Math.round((ns / 1e9) * 10 ** decimals) / 10 ** decimals;
  if (seconds < 60) return `${seconds.toFixed(decimals)} s`;
  const whole = Math.round(seconds);
  if (whole < 3_600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  const minutes = Math.round(whole / 60);
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
