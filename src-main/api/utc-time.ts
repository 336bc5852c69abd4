/** Converts times in a run to UTC, for the window and the command line. */
import { formatEventTimestamp } from '../text/time-format.ts';

/**
 * Returns the wall-clock time of an event in ISO 8601 format, to the microsecond. Returns undefined if the
 * start of the run is not a valid time.
 */
export function toUtcTimestamp(startedAt: string, atNs: number): string | undefined {
  const us = Math.round(atNs / 1_000);
  const time = new Date(Date.parse(startedAt) + Math.floor(us / 1_000));
  if (Number.isNaN(time.getTime())) return undefined;
  return time.toISOString().replace('Z', `${String(us % 1_000).padStart(3, '0')}Z`);
}

/** Formats the date and time of an event, such as `2026-05-01 10:00:01.004000 UTC`. */
export function formatUtcTimestamp(startedAt: string, atNs: number): string {
  return (
    toUtcTimestamp(startedAt, atNs)?.replace('T', ' ').replace('Z', ' UTC') ?? formatEventTimestamp(atNs)
  );
}
