/**
 * Determines the time of each line of one program. The server's own timestamp is preferred. Where it lacks a
 * time zone, or is missing, the wrapper and the neighbouring lines supply the zone and the year.
 */
import { roundToZone, ZONE_MAX_US } from '../../formats/files/logged-time.ts';
import type { LineTime } from '../lines/log-line.ts';
import type { Timestamp, WrapperTimestamp, YearlessTimestamp } from '../lines/timestamps.ts';

const MINUTE_US = 60_000_000;
const DAY_US = 1_440 * MINUTE_US;
/** A log takes its year from another only if that puts their last lines at most this far apart. */
const SAME_PERIOD_US = 31 * DAY_US;

export class LineClock {
  /** A local time near the next line, from which a missing year is taken. */
  #nearUs: number | undefined;
  readonly #modifiedUs: number;
  readonly #correctEarlier: (shiftUs: number, isZoned: boolean) => void;
  /** The offset of a wrapper that states no zone, relative to the server's own timestamps. */
  #wrapperOffsetUs = 0;
  /** The offset from UTC of the server's timestamps that state no zone. */
  #ownOffsetUs = 0;
  #hasYear = false;
  #isZoned = false;
  /** The time of the last line that states its year. */
  #datedUs: number | undefined;

  /**
   * @param modifiedMs The modification time of the file. It gives the year if no line does.
   * @param correctEarlier Called when a line reveals the year or the zone, with the correction for all earlier
   *   lines.
   */
  constructor(modifiedMs: number, correctEarlier: (shiftUs: number, isZoned: boolean) => void) {
    this.#modifiedUs = modifiedMs * 1_000;
    this.#correctEarlier = correctEarlier;
  }

  /** Returns the time of the next line, or undefined if it has no timestamp at all. */
  next(own: Timestamp | undefined, wrapper: WrapperTimestamp | undefined): LineTime | undefined {
    if (wrapper !== undefined && 'localUs' in wrapper && wrapper.offsetUs !== undefined) {
      const wrapperUs = wrapper.localUs - wrapper.offsetUs;
      this.#learnZone(-wrapper.offsetUs);
      return this.#toTime(own === undefined ? wrapperUs : this.#toUtc(own, wrapperUs), own ?? wrapper);
    }
    if (wrapper === undefined) {
      if (own?.offsetUs !== undefined) this.#learnZone(-(this.#ownOffsetUs = own.offsetUs));
      return own && this.#toTime(own.localUs - this.#ownOffsetUs, own);
    }
    const wrapperUs = this.#toLocal(wrapper) - this.#wrapperOffsetUs;
    if (own === undefined) return this.#toTime(wrapperUs, wrapper);
    if (own.offsetUs === undefined && this.#isZoned) return this.#toTime(this.#toUtc(own, wrapperUs), own);
    const atUs = own.localUs - (own.offsetUs ?? 0);
    const shiftUs = roundToZone(atUs - wrapperUs);
    if (own.offsetUs !== undefined) this.#learnZone(shiftUs);
    else if (!this.#hasYear) this.#correctEarlier(shiftUs, false);
    this.#hasYear = true;
    this.#nearUs = own.localUs;
    this.#wrapperOffsetUs = roundToZone(this.#toLocal(wrapper) - atUs);
    return this.#toTime(atUs, own);
  }

  /**
   * If no line stated a year, moves all lines to the year of another log from the same weeks. Call it after the last
   * line.
   */
  takeYearFrom(others: readonly LineClock[]): void {
    const lastUs = this.#nearUs;
    if (this.#datedUs !== undefined || lastUs === undefined) return;
    const lastMs = Math.floor(lastUs / 1_000);
    const shiftsUs = others.flatMap((other) => {
      const datedUs = other.#datedUs;
      if (datedUs === undefined) return [];
      const year = new Date(datedUs / 1_000).getUTCFullYear();
      return [year - 1, year, year + 1]
        .map((near) => (new Date(lastMs).setUTCFullYear(near) - lastMs) * 1_000)
        .filter((shiftUs) => Math.abs(lastUs + shiftUs - datedUs) <= SAME_PERIOD_US);
    });
    const [shiftUs = 0] = shiftsUs.sort((a, b) => Math.abs(a) - Math.abs(b));
    if (shiftUs !== 0) this.#correctEarlier(shiftUs, false);
  }

  #learnZone(shiftUs: number): void {
    if (!this.#isZoned) this.#correctEarlier(shiftUs, true);
    this.#isZoned = true;
  }

  /** Converts the server's own timestamp to UTC, given roughly the right answer from the wrapper. */
  #toUtc(own: Timestamp, wrapperUs: number): number {
    if (own.offsetUs !== undefined) return own.localUs - own.offsetUs;
    const offsetUs = roundToZone(own.localUs - wrapperUs);
    // A log service may stamp a line long after it was written, which says nothing about the zone.
    const isPrompt = Math.abs(own.localUs - offsetUs - wrapperUs) <= MINUTE_US;
    if (isPrompt && Math.abs(offsetUs) <= ZONE_MAX_US) this.#ownOffsetUs = offsetUs;
    return own.localUs - this.#ownOffsetUs;
  }

  #toLocal(stamp: WrapperTimestamp): number {
    this.#nearUs = 'localUs' in stamp ? stamp.localUs : this.#addYear(stamp);
    return this.#nearUs;
  }

  /** Picks the matching date nearest to the previous line, or else the last one before the file was modified. */
  #addYear({ month, day, timeOfDayUs }: YearlessTimestamp): number {
    const nearUs = this.#nearUs ?? this.#modifiedUs;
    const near = new Date(nearUs / 1_000);
    const [year, nearMonth] = [near.getUTCFullYear(), near.getUTCMonth()];
    let bestUs = -Infinity;
    for (const step of [-1, 0, 1]) {
      const dayMs =
        month === undefined ? Date.UTC(year, nearMonth + step, day) : Date.UTC(year + step, month, day);
      const atUs = dayMs * 1_000 + timeOfDayUs;
      const isBetter =
        this.#nearUs === undefined
          ? atUs <= nearUs + DAY_US
          : Math.abs(atUs - nearUs) < Math.abs(bestUs - nearUs);
      if (isBetter) bestUs = atUs;
    }
    return bestUs;
  }

  #toTime(atUs: number, stamp: WrapperTimestamp): LineTime {
    if ('localUs' in stamp) this.#datedUs = atUs;
    return { atUs, withinUs: stamp.withinUs, isZoned: this.#isZoned };
  }
}
