/**
 * Rewrites the timestamps in logs to simulate other clocks, because a test must not set the clock of a shared
 * machine.
 */

/** A server's time zone and clock offset. */
export interface Clock {
  /** The time zone's offset from UTC, in minutes. */
  readonly zoneMin: number;
  readonly aheadMs: number;
}

const MINUTE_MS = 60_000;
const STAMP = /(\d{4})([-/])(\d\d)\2(\d\d)([ T])(\d\d:\d\d:\d\d)((?:\.\d+)?)(Z|[+-]\d\d:?\d\d)?(?=["\s])/g;

/**
 * Shifts the timestamps in a log line, in both text and JSON logs. Writes a time zone only if the original
 * had one.
 */
export function shiftTimestamps(line: string, { zoneMin, aheadMs }: Clock): string {
  return line.replace(
    STAMP,
    (
      _stamp,
      year: string,
      dash: string,
      month: string,
      day: string,
      between: string,
      time: string,
      fraction: string,
      zone?: string,
    ) => {
      const toldMs = Date.parse(`${year}-${month}-${day}T${time}${zone ?? 'Z'}`);
      const local = new Date(toldMs + aheadMs + zoneMin * MINUTE_MS).toISOString();
      const date = local.slice(0, 10).replaceAll('-', dash);
      return `${date}${between}${local.slice(11, 19)}${fraction}${zone === undefined ? '' : zoneWords(zoneMin)}`;
    },
  );
}

/** Formats a time zone offset as Go's loggers do, such as `+0530`. */
function zoneWords(zoneMin: number): string {
  const minutes = Math.abs(zoneMin);
  const digits = (count: number): string => String(count).padStart(2, '0');
  return `${zoneMin < 0 ? '-' : '+'}${digits(Math.floor(minutes / 60))}${digits(minutes % 60)}`;
}
