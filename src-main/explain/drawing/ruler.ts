/**
 * The time scales of the Timeline ruler: time since the start of the run, time relative to a chosen origin,
 * and wall-clock time.
 */
import {
  formatTimestamp,
  getTimestampDecimals,
  roundToStep,
  type TimePrecision,
} from '../../text/time-format.ts';
import { hasServerClocks, hasTimesOfDay } from '../../trace/model/coverage/coverage.ts';
import type { MachineSleep, TraceInfo } from '../../trace/model/queries/queries.ts';
import { getDecimalsForTimeStep } from '../wording/time.ts';
import type { Viewport } from './viewport.ts';

export type RulerMode = 'absolute' | 'relative' | 'wall';

export const RULER_MODES = ['absolute', 'relative', 'wall'] as const satisfies readonly RulerMode[];
export const RULER_MODE_LABELS: Record<RulerMode, string> = {
  absolute: 'time since start of run',
  relative: 'time relative to a chosen point',
  wall: 'wall-clock time (UTC)',
};

/** Formats timestamps for one ruler mode. */
export interface TimeScale {
  readonly mode: RulerMode;
  /**
   * The time, relative to the start of the run, that is displayed as zero. For wall-clock time this is the
   * preceding midnight, so it is usually negative.
   */
  readonly zeroNs: number;
  /** A short label for the scale. */
  readonly name: string;
  /** Formats a timestamp to the given number of decimal places of a second. */
  write(atNs: number, decimals: number): string;
  /** Formats the day of a timestamp, such as `27 Dec`. Only wall-clock time has days. */
  readonly writeDay?: (atNs: number) => string;
}

const SECOND = 1_000_000_000;
const DAY_MS = 86_400_000;
const UNITS = [
  { name: 's', ns: SECOND, decimals: 0 },
  { name: 'ms', ns: 1e6, decimals: 3 },
  { name: 'µs', ns: 1e3, decimals: 6 },
  { name: 'ns', ns: 1, decimals: 9 },
] as const;

export const RUN_TIME_SCALE: TimeScale = {
  mode: 'absolute',
  zeroNs: 0,
  name: 'run time',
  write: formatTimestamp,
};

/**
 * Creates a scale that shows offsets from `originNs`, such as `+1.5 ms` or `−200 µs`. The whole view uses one
 * unit, chosen for its largest offset.
 */
export function createRelativeScale(originNs: number, view: Viewport): TimeScale {
  const furthestNs = Math.max(Math.abs(view.fromNs - originNs), Math.abs(view.toNs - originNs));
  const unit = UNITS.find(({ ns }) => furthestNs >= ns) ?? UNITS[3];
  return {
    mode: 'relative',
    zeroNs: originNs,
    name: 'relative',
    write(atNs, decimals) {
      const sinceNs = atNs - originNs;
      const digits = Math.max(0, Math.min(decimals, 9) - unit.decimals);
      const text = `${(Math.abs(sinceNs) / unit.ns).toFixed(digits)} ${unit.name}`;
      if (/^[0.]+ /.test(text)) return `0 ${unit.name}`;
      return `${sinceNs < 0 ? '−' : '+'}${text}`;
    },
  };
}

/**
 * Creates a scale that shows UTC, such as `09:00:02.477`, which is how logs from different machines are
 * usually compared. The time jumps at each sleep, so ticks are round only between the sleeps around `alignedAtNs`.
 */
export function createWallClockScale(
  startedAt: string,
  sleeps: readonly MachineSleep[] = [],
  alignedAtNs = 0,
): TimeScale {
  const startedMs = Date.parse(startedAt);
  const sinceMidnightMs = Number.isNaN(startedMs) ? 0 : ((startedMs % DAY_MS) + DAY_MS) % DAY_MS;
  const zeroNs = -sinceMidnightMs * 1e6;
  const sleptNs = (untilNs: number): number =>
    sleeps.reduce((sum, { atNs, forNs }) => (atNs <= untilNs ? sum + forNs : sum), 0);
  return {
    mode: 'wall',
    zeroNs: zeroNs - sleptNs(alignedAtNs),
    name: 'UTC',
    write: (atNs, decimals) => formatClock(atNs + sleptNs(atNs) - zeroNs, decimals),
    writeDay: (atNs) =>
      new Date(startedMs + (atNs + sleptNs(atNs)) / 1e6).toUTCString().slice(5, 11).replace(/^0/, ''),
  };
}

/**
 * Formats a time of day, wrapping at 24 hours. Rounds before splitting into fields, so that 59.9996 s becomes
 * the next minute instead of `60.000`.
 */
function formatClock(sinceMidnightNs: number, decimals: number): string {
  const perSecond = 10 ** decimals;
  const ticks = Math.round(sinceMidnightNs / 10 ** (9 - decimals));
  const seconds = Math.floor(ticks / perSecond);
  const two = (value: number): string => String(value).padStart(2, '0');
  const clock = `${two(Math.floor(seconds / 3_600) % 24)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return decimals === 0 ? clock : `${clock}.${String(ticks - seconds * perSecond).padStart(decimals, '0')}`;
}

export type RunTiming = Pick<TraceInfo, 'coverage' | 'startedAt'>;

/** Returns UTC for imported server logs, and otherwise the time since the start of the run. */
export function getDefaultTimeScale(run: RunTiming | null): TimeScale {
  return run !== null && hasTimesOfDay(run.coverage) ? createWallClockScale(run.startedAt) : RUN_TIME_SCALE;
}

/**
 * Formats a time on the run's default scale, for text that has no ruler to name the scale: `24.6 s`, or
 * `05:46:19 UTC` for server logs.
 */
export function formatRunTime(
  run: RunTiming | null,
  atNs: number,
  precision: TimePrecision = 'nearest',
): string {
  if (run?.coverage.times === 'none' && hasServerClocks(run.coverage)) return 'an unknown time';
  const { mode, zeroNs } = getDefaultTimeScale(run);
  if (mode !== 'wall') return formatTimestamp(atNs, precision);
  if (typeof precision === 'number') return `${formatClock(atNs - zeroNs, precision)} UTC`;
  // A clock shows the second that has begun.
  return `${formatClock(roundToStep(atNs - zeroNs, SECOND, precision === 'up' ? 'up' : 'down'), 0)} UTC`;
}

export function createTimeScale(
  mode: RulerMode,
  given: {
    view: Viewport;
    originNs: number;
    startedAt: string | null;
    sleeps?: readonly MachineSleep[] | undefined;
  },
): TimeScale {
  if (mode === 'relative') return createRelativeScale(given.originNs, given.view);
  if (mode === 'wall' && given.startedAt !== null)
    return createWallClockScale(given.startedAt, given.sleeps, given.view.fromNs);
  return RUN_TIME_SCALE;
}

/**
 * Formats a timestamp with the default precision, or with more digits once the view is zoomed in so far that the
 * last digit would cover more than five pixels.
 */
export function formatTimeAtZoom(scale: TimeScale, atNs: number, nsPerPx: number): string {
  const usual = scale.mode === 'absolute' ? getTimestampDecimals(atNs) : 0;
  return scale.write(atNs, Math.max(usual, getDecimalsForTimeStep(nsPerPx * 5)));
}
