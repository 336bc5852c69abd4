/** Chooses how many decimal places a timestamp needs for a zoom level or in a list of events. */
import { EVENT_DECIMALS, type Rounding } from '../../text/time-format.ts';

const SECOND = 1_000_000_000;

/**
 * Returns the number of decimal places, in seconds, needed to distinguish two timestamps that are `stepNs`
 * apart.
 */
export function getDecimalsForTimeStep(stepNs: number): number {
  if (stepNs >= SECOND) return 0;
  return Math.min(9, Math.max(0, 9 - Math.floor(Math.log10(Math.max(stepNs, 1)) + 1e-9)));
}

/** Removes the unit or time zone from a formatted timestamp, for a narrow column. */
export function dropTimeUnit(timestamp: string): string {
  return timestamp.replace(/ (?:s|UTC)$/, '');
}

/**
 * Returns the fewest decimal places, from milliseconds to microseconds, at which neighbouring rows of a list of
 * events show different times. Rows that are less than a microsecond apart count as simultaneous.
 */
export function getDecimalsForRows(timesNs: readonly number[]): number {
  const differ = (decimals: number, row: number): boolean => {
    const [a = 0, b = 0] = [timesNs[row - 1], timesNs[row]].map((ns = 0) =>
      Math.round(ns / 10 ** (9 - decimals)),
    );
    return a !== b;
  };
  let decimals = 3;
  for (let row = 1; row < timesNs.length; row++) {
    if (!differ(EVENT_DECIMALS, row) || differ(decimals, row)) continue;
    // More places can round an earlier pair to the same text, so check all rows again.
    decimals += 1;
    row = 0;
  }
  return decimals;
}

/** Returns how to round a time that follows the given word, so that the statement stays true. */
export function getBoundRounding(word: string | undefined): Rounding {
  return word === 'before' || word === 'by' ? 'up' : word === 'after' ? 'down' : 'nearest';
}
