/** Decides where a history belongs on the time axis of the server logs. This module does no I/O. */
import type { LoggedSpan } from '../../server-logs/clocks/logged-spans.ts';
import type { HistoryAlignment } from '../../trace/model/coverage/coverage.ts';
import type { HistoryTimes } from '../history/history-times.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import { formatList } from '../../text/words.ts';
import type { TestTimes } from './test-times.ts';
import { findServerZonesUs, findZoneDifferenceUs, type TestSpan } from './time-zones.ts';

export interface HistoryPlacement {
  /** The wall-clock time at which the history's clock read zero. If undefined, the history follows the logs. */
  readonly originUs: number | undefined;
  /** Undefined if the history is aligned with the logs. */
  readonly alignment: HistoryAlignment | undefined;
  readonly note: string;
}

/** The wall-clock time at which the history's clock read zero. */
interface Origin {
  /** A time without a known zone is read as UTC. */
  readonly atUs: number;
  readonly isZoned: boolean;
  readonly source: string;
  /** The reason why the time may be wrong, whatever its zone is. */
  readonly doubt?: string;
}

/**
 * The largest distance between a history and the logs of the same test. Healthy servers log nothing, so the
 * two need not overlap. The distance is smaller than any difference between time zones.
 */
const DISTANCE_MAX_US = 10 * 60 * 1e6;
const ZONE_DIFFERENCE_MIN_US = 30 * 60 * 1e6;

export class HistoryAligner {
  readonly #history: HistoryTimes;
  readonly #test: TestTimes;
  readonly #origin: Origin | undefined;
  /** The offsets from UTC that `findZonesUs` gave to the servers. */
  #zonesUs: readonly number[] = [];

  /** @param isLocal True if the history's own wall-clock times have no time zone. */
  constructor(history: HistoryTimes, isLocal: boolean, test: TestTimes) {
    this.#history = history;
    this.#test = test;
    this.#origin = history.isTimed ? findOrigin(history, isLocal, test) : undefined;
  }

  /** Returns the offset from UTC of each server's timestamps, as far as the times of the test show it. */
  findZonesUs(servers: readonly LoggedSpan[]): readonly number[] {
    const origin = this.#origin;
    if (origin !== undefined && origin.doubt === undefined)
      this.#zonesUs = findServerZonesUs(servers, this.#getTestSpan(origin), origin.isZoned);
    return this.#zonesUs;
  }

  /** @param logs The times of all logs on their common clock. */
  place(logs: LoggedSpan): HistoryPlacement {
    const origin = this.#origin;
    if (!this.#history.isTimed) return placeAfterLogs('order-only', 'The history has no timestamps.');
    if (origin === undefined)
      return placeAfterLogs(
        'unknown',
        'The history has no wall-clock times. To align it, import it together with its jepsen.log.',
      );
    const test = this.#getTestSpan(origin);
    const isZoned = origin.isZoned && logs.isZoned;
    const differenceUs = isZoned || origin.doubt ? undefined : findZoneDifferenceUs([logs], test);
    if (differenceUs !== undefined) return this.#placeAt(origin, differenceUs);
    const isNear = (shiftUs: number): boolean =>
      test.fromUs + shiftUs <= logs.toUs + DISTANCE_MAX_US &&
      test.toUs + shiftUs >= logs.fromUs - DISTANCE_MAX_US;
    // The servers may have logged the local time of the control node.
    const shiftUs = [0, ...(logs.isZoned ? [] : [this.#test.zoneUs ?? 0])].find(isNear);
    if (shiftUs === undefined)
      return placeAfterLogs(
        'unknown',
        `The history starts at ${formatUtcTime(origin.atUs)}, but the logs cover ${formatUtcTime(logs.fromUs)} to ${formatUtcTime(logs.toUs)}. Check that they come from the same test.`,
      );
    const isAmbiguous = isNear(shiftUs - ZONE_DIFFERENCE_MIN_US) || isNear(shiftUs + ZONE_DIFFERENCE_MIN_US);
    const zoneDoubt = 'Some times have no time zone, so they may be off by hours.';
    return this.#placeAt(origin, shiftUs, origin.doubt ?? (!isZoned && isAmbiguous ? zoneDoubt : undefined));
  }

  #placeAt({ atUs, source }: Origin, shiftUs: number, doubt?: string): HistoryPlacement {
    const originUs = atUs + shiftUs;
    if (doubt !== undefined)
      return {
        originUs,
        alignment: 'estimated',
        note: `The alignment of the history with the server logs is only an estimate. It is based on ${source}. ${doubt}`,
      };
    const zones = [...new Set(this.#zonesUs)].filter((zoneUs) => zoneUs !== 0).map(formatZone);
    const sentences = [
      `The history is aligned with the server logs by ${source}. This assumes that the clocks of the clients and the nodes agree.`,
      zones.length > 0 && `Logs without a time zone were read as ${formatList(zones)}, to fit the test.`,
      shiftUs !== 0 && `The times of the test were moved by ${formatOffset(shiftUs)}, to fit the logs.`,
    ];
    return { originUs, alignment: undefined, note: sentences.filter(Boolean).join(' ') };
  }

  #getTestSpan({ atUs }: Origin): TestSpan {
    const { firstNs, lastNs } = this.#history;
    return { setupUs: this.#test.setupUs ?? 0, fromUs: atUs + firstNs / 1e3, toUs: atUs + lastNs / 1e3 };
  }
}

function formatZone(zoneUs: number): string {
  return `UTC${formatOffset(zoneUs)}`;
}

/** Returns a text such as `+05:45`. */
function formatOffset(us: number): string {
  const minutes = Math.abs(us) / 60e6;
  const parts = [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0'));
  return `${us < 0 ? '-' : '+'}${parts.join(':')}`;
}

function placeAfterLogs(alignment: HistoryAlignment, reason: string): HistoryPlacement {
  return {
    originUs: undefined,
    alignment,
    note: `The alignment of the history with the server logs is unknown. ${reason} Its operations and faults keep their order, and are shown after the last log line.`,
  };
}

function findOrigin(
  { originUs, firstNs }: HistoryTimes,
  isLocal: boolean,
  { startUs, localOriginUs, localFirstOpUs, zoneUs }: TestTimes,
): Origin | undefined {
  const fromLocalTime = (atUs: number, source: string): Origin => ({
    atUs: atUs - (zoneUs ?? 0),
    isZoned: zoneUs !== undefined,
    source,
  });
  if (originUs !== undefined)
    return isLocal
      ? fromLocalTime(originUs, 'its own timestamps')
      : { atUs: originUs, isZoned: true, source: 'its own timestamps' };
  const loggedUs =
    localOriginUs ?? (localFirstOpUs === undefined ? undefined : localFirstOpUs - firstNs / 1e3);
  if (loggedUs !== undefined) return fromLocalTime(loggedUs, 'the times in jepsen.log');
  if (startUs === undefined) return undefined;
  const doubt =
    'Jepsen sets up the nodes before it starts the history’s clock, so operations and faults appear too early by the setup time. To align the history, import it together with its jepsen.log.';
  return { atUs: startUs, isZoned: true, source: 'the start time of the test', doubt };
}
