/** Stores the time that a trial measured among its values, and reads it back. */
import { WINDOW_OPENINGS, type MeasuredTime } from '../../text/measured-time.ts';
import type { MeasuredValue } from './measured-value.ts';

type Readings = Readonly<Record<string, MeasuredValue>>;

export const WINDOW_VALUES = {
  ms: 'measuredMs',
  /** An index into `WINDOW_OPENINGS`. */
  opening: 'measuredFrom',
  writes: 'measuredWrites',
  reads: 'measuredReads',
  unanswered: 'measuredUnanswered',
} as const satisfies Record<keyof MeasuredTime, string>;

const FIELDS = Object.keys(WINDOW_VALUES) as (keyof MeasuredTime)[];

export function toWindowValues(time: MeasuredTime): Readings {
  const numbers = { ...time, opening: WINDOW_OPENINGS.indexOf(time.opening) };
  return Object.fromEntries(FIELDS.map((field) => [WINDOW_VALUES[field], numbers[field]]));
}

/** Returns undefined for a trial that has no measure of the window, or that an earlier version ran. */
export function readMeasuredTime(readings: Readings): MeasuredTime | undefined {
  const read = (field: keyof MeasuredTime): number => Number(readings[WINDOW_VALUES[field]]);
  const opening = WINDOW_OPENINGS[read('opening')];
  return (
    opening &&
    ({ ...Object.fromEntries(FIELDS.map((field) => [field, read(field)])), opening } as MeasuredTime)
  );
}
