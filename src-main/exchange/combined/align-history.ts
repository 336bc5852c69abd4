/** Decides where a history belongs on the time axis of the server logs. This module does no I/O. */
import type { HistoryAlignment } from '../../trace/model/coverage/coverage.ts';
import type { HistoryTimes } from '../history/history-times.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import type { TestTimes } from './test-times.ts';

/** A time range in microseconds since 1970. */
interface WallClockRange {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface HistoryPlacement {
  /** The wall-clock time at which the history's clock read zero. If undefined, the history follows the logs. */
  readonly originUs: number | undefined;
  /** Undefined if the history is aligned with the logs. */
  readonly alignment: HistoryAlignment | undefined;
  readonly note: string;
}

/** A possible wall-clock time of the history's origin. */
interface Origin {
  readonly atUs: number;
  readonly source: string;
  /** The reason why the time may be wrong. */
  readonly doubt?: string | undefined;
}

/**
 * The largest distance between a history and the logs of the same test. Healthy servers log nothing, so the
 * two need not overlap. The distance is smaller than any difference between time zones.
 */
const DISTANCE_MAX_US = 10 * 60 * 1e6;
const ZONE_DIFFERENCE_MIN_US = 30 * 60 * 1e6;

/** @param isLocal True if the history's own wall-clock times have no time zone. */
export function alignHistory(
  history: HistoryTimes,
  isLocal: boolean,
  test: TestTimes,
  logs: WallClockRange,
): HistoryPlacement {
  if (!history.isTimed) return placeAfterLogs('order-only', 'The history has no timestamps.');
  const fits = (originUs: number): boolean =>
    originUs + history.firstNs / 1e3 <= logs.toUs + DISTANCE_MAX_US &&
    originUs + history.lastNs / 1e3 >= logs.fromUs - DISTANCE_MAX_US;
  const origins = listOrigins(history, isLocal, test, fits);
  const origin = origins.find(({ atUs }) => fits(atUs));
  if (origin === undefined)
    return placeAfterLogs(
      'unknown',
      origins[0] === undefined
        ? 'The history has no wall-clock times. To align it, import it together with its jepsen.log.'
        : `The history starts at ${formatUtcTime(origins[0].atUs)}, but the logs cover ${formatUtcTime(logs.fromUs)} to ${formatUtcTime(logs.toUs)}. Check that they come from the same test.`,
    );
  const { atUs: originUs, source, doubt } = origin;
  return doubt === undefined
    ? {
        originUs,
        alignment: undefined,
        note: `The history is aligned with the server logs by ${source}. This assumes that the clocks of the clients and the nodes agree.`,
      }
    : {
        originUs,
        alignment: 'estimated',
        note: `The alignment of the history with the server logs is only an estimate. It is based on ${source}. ${doubt}`,
      };
}

function placeAfterLogs(alignment: HistoryAlignment, reason: string): HistoryPlacement {
  return {
    originUs: undefined,
    alignment,
    note: `The alignment of the history with the server logs is unknown. ${reason} Its operations and faults keep their order, and are shown after the last log line.`,
  };
}

/** Returns the possible origins, most reliable first. */
function listOrigins(
  { originUs, firstNs }: HistoryTimes,
  isLocal: boolean,
  { startUs, localOriginUs, localFirstOpUs, zoneUs }: TestTimes,
  fits: (originUs: number) => boolean,
): Origin[] {
  const fromLocalTime = (atUs: number, source: string): Origin[] => {
    const isAmbiguous = fits(atUs - ZONE_DIFFERENCE_MIN_US) || fits(atUs + ZONE_DIFFERENCE_MIN_US);
    const doubt = 'Those times have no time zone, so they may be off by hours.';
    // The servers may have logged the same local time, also without a zone.
    const asWritten = { atUs, source, doubt: isAmbiguous ? doubt : undefined };
    return zoneUs === undefined ? [asWritten] : [{ atUs: atUs - zoneUs, source }, asWritten];
  };
  if (originUs !== undefined)
    return isLocal
      ? fromLocalTime(originUs, 'its own timestamps')
      : [{ atUs: originUs, source: 'its own timestamps' }];
  const loggedUs =
    localOriginUs ?? (localFirstOpUs === undefined ? undefined : localFirstOpUs - firstNs / 1e3);
  if (loggedUs !== undefined) return fromLocalTime(loggedUs, 'the times in jepsen.log');
  if (startUs === undefined) return [];
  const doubt =
    'Jepsen sets up the nodes before it starts the history’s clock, so operations and faults appear too early by the setup time. To align the history, import it together with its jepsen.log.';
  return [{ atUs: startUs, source: 'the start time of the test', doubt }];
}
