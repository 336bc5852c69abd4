/**
 * Formats timestamps and durations for the UI, the command line and reports. Both have at least three significant
 * digits. A timestamp is always in seconds, so that an axis or a list has one unit. Long durations have minutes.
 */
import { formatMeasurement } from './amounts.ts';

/** A lower bound is rounded `down` and an upper bound `up`, so that the text stays true. */
export type Rounding = 'nearest' | 'down' | 'up';

/** A number of decimal places of a second, or how to round to the default number of places. */
export type TimePrecision = number | Rounding;

/** Microseconds, which single events need because several often fall within one millisecond. */
export const EVENT_DECIMALS = 6;

const SECOND_NS = 1e9;
const MINUTE_NS = 60e9;
const HOUR_NS = 3_600e9;

/** Formats a time since the start of the run: `0.204 s`, `2.48 s`, `24.6 s`, `134.4 s`. */
export function formatTimestamp(atNs: number, precision: TimePrecision = 'nearest'): string {
  const ns = Math.max(atNs, 0);
  if (typeof precision === 'number') return formatSeconds(ns, precision);
  const shownNs = roundToStep(ns, 10 ** (9 - getTimestampDecimals(ns)), precision);
  return formatSeconds(shownNs, getTimestampDecimals(shownNs));
}

/** Returns the number of decimal places that {@link formatTimestamp} shows by default. */
export function getTimestampDecimals(atNs: number): number {
  if (atNs <= 0) return 0;
  return atNs < SECOND_NS ? 3 : atNs < 10 * SECOND_NS ? 2 : 1;
}

/** Formats the timestamp of a single event, to the microsecond. */
export function formatEventTimestamp(atNs: number): string {
  return formatTimestamp(atNs, EVENT_DECIMALS);
}

/** Formats a duration: `42.0 µs`, `4.31 ms`, `204 ms`, `1.74 s`, `24.6 s`, `3 min 20 s`, `2 h 5 min`. */
export function formatDuration(ns: number, rounding: Rounding = 'nearest'): string {
  if (ns < 0) return `-${formatDuration(-ns, OPPOSITE[rounding])}`;
  const shownNs = roundToStep(ns, getDurationStepNs(ns), rounding);
  if (shownNs === 0) return '0 ms';
  if (shownNs < 1e3) return `${shownNs} ns`;
  if (shownNs < 1e6) return `${formatMeasurement(shownNs / 1e3)} µs`;
  if (shownNs < SECOND_NS) return `${formatMeasurement(shownNs / 1e6)} ms`;
  return shownNs < MINUTE_NS ? formatTimestamp(shownNs) : formatMinutes(shownNs);
}

const OPPOSITE = { nearest: 'nearest', down: 'up', up: 'down' } as const;

/** {@link formatDuration} for a value in milliseconds. */
export function formatMilliseconds(ms: number, rounding: Rounding = 'nearest'): string {
  return formatDuration(ms * 1e6, rounding);
}

/** Formats an estimated duration, rounded to whole seconds: `12 s`, `3 min 20 s`. */
export function formatEstimatedDuration(ns: number, rounding: Rounding = 'nearest'): string {
  const shownNs = roundToStep(ns, Math.max(getDurationStepNs(ns), SECOND_NS), rounding);
  return shownNs < MINUTE_NS ? formatSeconds(shownNs, 0) : formatMinutes(shownNs);
}

/** Rounds a time to a multiple of `stepNs`. */
export function roundToStep(ns: number, stepNs: number, rounding: Rounding): number {
  // The events of one log line are a few nanoseconds apart, which must not cost a bound a whole step.
  const slackNs = Math.min(stepNs / 1_000, 1_000);
  if (rounding === 'down') return Math.floor((ns + slackNs) / stepNs) * stepNs;
  if (rounding === 'up') return Math.ceil((ns - slackNs) / stepNs) * stepNs;
  return Math.round(ns / stepNs) * stepNs;
}

/** Returns the value of the last digit that {@link formatDuration} shows. */
function getDurationStepNs(ns: number): number {
  if (ns >= MINUTE_NS) return ns >= HOUR_NS ? MINUTE_NS : SECOND_NS;
  return 10 ** Math.max(Math.floor(Math.log10(ns)) - 2, 0);
}

function formatSeconds(ns: number, decimals: number): string {
  return `${(Math.round(ns / 10 ** (9 - decimals)) / 10 ** decimals).toFixed(decimals)} s`;
}

function formatMinutes(ns: number): string {
  const seconds = Math.round(ns / SECOND_NS);
  const hours = seconds < 3_600 ? '' : `${Math.floor(seconds / 3_600)} h `;
  return `${hours}${Math.floor(seconds / 60) % 60} min${seconds % 60 === 0 ? '' : ` ${seconds % 60} s`}`;
}
