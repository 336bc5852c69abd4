/** The times of the warnings that were read from server logs. This module does no I/O. */
import type { Nanoseconds, TraceEvent } from './events.ts';
import type { TimeInterval } from './time-intervals.ts';

export type ServerWarning = Extract<TraceEvent, { kind: 'complaint' }>;

/** A burst of warnings ends after this long without a new one. */
export const WARNINGS_QUIET_NS: Nanoseconds = 2e9;

/** Returns the time that a burst covers, from the start of its earliest duration until its last line. */
export function getWarningInterval({ atNs, agoNs, coversNs }: ServerWarning): TimeInterval {
  const toNs = atNs - agoNs;
  return { fromNs: toNs - coversNs, toNs };
}
