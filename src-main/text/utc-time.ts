/** Formats wall-clock times in UTC, because they may be read in any time zone. */
import { formatEventTimestamp } from './time-format.ts';

/**
 * Returns the wall-clock time of an event in ISO 8601 format, to the microsecond. Returns undefined if the
 * start of the run is not a valid time.
 */
export function toUtcTimestamp(startedAt: string | number, atNs: number): string | undefined {
  const us = Math.round(atNs / 1_000);
  const time = new Date(new Date(startedAt).getTime() + Math.floor(us / 1_000));
  if (Number.isNaN(time.getTime())) return undefined;
  return time.toISOString().replace('Z', `${String(us % 1_000).padStart(3, '0')}Z`);
}

/** Formats the date and time of an event, such as `2026-05-01 10:00:01.004000 UTC`. */
export function formatUtcTimestamp(startedAt: string | number, atNs: number): string {
  return (
    toUtcTimestamp(startedAt, atNs)?.replace('T', ' ').replace('Z', ' UTC') ?? formatEventTimestamp(atNs)
  );
}

/**
 * Formats a time to the second, such as `2026-05-01 10:00:01 UTC`.
 *
 * @param time An ISO 8601 time, or microseconds since the Unix epoch.
 */
export function formatUtcTime(time: string | number): string {
  const start = typeof time === 'number' ? time / 1_000 : time;
  return toUtcTimestamp(start, 0) === undefined
    ? 'unknown'
    : formatUtcTimestamp(start, 0).replace(/\.\d+/, '');
}
