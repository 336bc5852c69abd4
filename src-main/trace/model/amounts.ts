/**
 * Formats sizes and durations. Sizes use decimal units (1 kB is 1,000 bytes). A value that rounds up to the
 * next unit is shown in that unit.
 */

/** Formats a size in bytes: `412 B`, `4.1 kB`, `0.4 MB`, `2.50 GB`. */
export function sizeText(bytes: number): string {
  if (Math.round(bytes) < 1_000) return `${Math.round(bytes)} B`;
  if (Math.round(bytes / 1e2) < 1_000) return `${(bytes / 1e3).toFixed(1)} kB`;
  if (Math.round(bytes / 1e5) < 10_000) return `${(bytes / 1e6).toFixed(1)} MB`;
  return `${(bytes / 1e9).toFixed(2)} GB`;
}

const UNITS = [
  ['B', 1],
  ['kB', 1e3],
  ['MB', 1e6],
  ['GB', 1e9],
] as const;

/** Formats a size without trailing zeros, as a user would type it: `300 kB`, `750 MB`, `1.5 GB`. */
export function shortSizeText(bytes: number): string {
  const tenths = (unit: number): number => Math.round((bytes / unit) * 10);
  const [name, unit] = UNITS.find(([, size]) => tenths(size) < 10_000) ?? ['GB', 1e9];
  return `${tenths(unit) / 10} ${name}`;
}

/** Formats a duration given in nanoseconds: `0.4 s`, `12.4 s`, `3 min 20 s`, `2 h 5 min`. */
export function spanText(ns: number): string {
  return inUnits(ns, 1);
}

/** Formats an estimated duration, rounded to whole seconds: `12 s`, `3 min 20 s`. */
export function wholeSpanText(ns: number): string {
  return inUnits(ns, 0);
}

/** @param digits The number of decimal places for durations under a minute. */
function inUnits(ns: number, digits: number): string {
  const seconds = Math.round((ns / 1e9) * 10 ** digits) / 10 ** digits;
  if (seconds < 60) return `${seconds.toFixed(digits)} s`;
  const whole = Math.round(seconds);
  if (whole < 3_600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  const minutes = Math.round(whole / 60);
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Formats a duration given in milliseconds: `0.16 ms`, `4.3 ms`, `493 ms`, `1,204 ms`. */
export function millisecondsText(ms: number): string {
  const decimals = millisecondsDecimals(ms);
  return `${decimals > 0 ? ms.toFixed(decimals) : grouped(ms)} ms`;
}

/** The number of decimal places that {@link millisecondsText} shows. */
export function millisecondsDecimals(ms: number): number {
  if (Math.round(ms * 100) < 100) return 2;
  return Math.round(ms * 10) < 1_000 ? 1 : 0;
}

/** Rounds a number to an integer and adds thousands separators: `12,031`. */
export function grouped(value: number): string {
  return String(Math.round(value)).replace(/\B(?=(\d{3})+(?!\d))/g, ',');
}
