/** Parses the flags that name a time in a run, such as `--at` and `--from`. */
import { parseDuration } from '../../text/parse-duration.ts';
import { formatUtcTime, toUtcTimestamp } from '../../text/utc-time.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { UsageError } from '../output.ts';
import { TIME_FLAG_FORMS } from '../definitions/constants.ts';

type RunSpan = Pick<TraceInfo, 'startedAt' | 'durationNs'>;

const DAY_NS = 86_400e9;
const UTC_TIME = /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d:\d\d:\d\d)(\.\d{1,9})?(?:Z| UTC)?$/;

export function isUtcTimeFlag(text: string | undefined): boolean {
  return text !== undefined && UTC_TIME.test(text);
}

/**
 * Returns the nanoseconds since the start of the run. A UTC time before the start gives 0.
 *
 * @param run Needed only for a UTC time.
 */
export function parseTimeFlag(flag: string, text: string, run?: RunSpan): number {
  const ms = text === '0' ? 0 : parseTimeSinceStart(text);
  const atNs = Math.round(ms === undefined ? (run ? parseUtcTime(flag, text, run) : NaN) : ms * 1e6);
  if (Number.isNaN(atNs))
    throw new UsageError(`${flag} "${text}" is not a valid time. Give a time ${TIME_FLAG_FORMS}.`);
  if (!Number.isSafeInteger(atNs))
    throw new UsageError(`${flag} "${text}" is too large. Give a time within the run.`);
  return atNs;
}

/** Parses `2.5s`, or a time with several units, such as `2 min 14.361 s`. Returns milliseconds. */
function parseTimeSinceStart(text: string): number | undefined {
  const parts = text.split(/(?<=h|min) (?=\d)/).map(parseDuration);
  return parts.every((ms) => ms !== undefined) ? parts.reduce((sum, ms) => sum + ms, 0) : undefined;
}

/** Returns NaN if the text is not a UTC time. A time without a date is on the day that is closest to the run. */
function parseUtcTime(flag: string, text: string, { startedAt, durationNs }: RunSpan): number {
  const [, date, time, fraction = 0] = UTC_TIME.exec(text) ?? [];
  const ms = Date.parse(`${date ?? toUtcTimestamp(startedAt, 0)?.slice(0, 10)}T${time}Z`);
  const atNs = (ms - Date.parse(startedAt)) * 1e6 + Number(fraction) * 1e9;
  if (date !== undefined) return Math.max(atNs, 0);
  const nextNs = (atNs + DAY_NS) % DAY_NS;
  if (nextNs + DAY_NS <= durationNs)
    throw new UsageError(
      `${flag} "${text}" occurs on several days of this run. Add the date, as in "${formatUtcTime(startedAt)}".`,
    );
  return nextNs - durationNs > DAY_NS - nextNs ? 0 : nextNs;
}
