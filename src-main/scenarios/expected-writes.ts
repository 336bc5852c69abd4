/** `writesStop` and `writesGoOn`, with `for` or with `during`. Only writes count: put, delete and compare-and-set. */
import type { Expectation } from './language/expectation.ts';
import type { MetExpectation } from './performing/met.ts';

/** By default, operations that are in flight when writes should stop get this long to finish. */
export const IN_FLIGHT_MS = 500;

export interface ExpectedWrites {
  readonly mustStop: boolean;
  /** The length of the interval, which begins now. Undefined with `during`. */
  readonly forMs: number | undefined;
  /** The name of the fault whose duration is the interval. Undefined with `for`. */
  readonly during: string | undefined;
  /** Counting begins this long after the start. */
  readonly graceMs: number;
  readonly text: string;
  /** Judges the number of writes that were acknowledged in the interval. */
  meet(writes: number): MetExpectation;
}

/** Returns undefined for any other expectation. */
export function expectedWrites({ writesStop, writesGoOn }: Expectation): ExpectedWrites | undefined {
  const given = writesStop ?? writesGoOn;
  if (given === undefined) return undefined;
  const { for: forMs, during } = given;
  const interval = (preposition: string): string =>
    during === undefined ? `${preposition} ${forMs} ms` : `during ${during}`;
  const mustStop = writesStop !== undefined;
  const atLeast = numberOr(writesGoOn?.['atLeast'], 1);
  const text = mustStop
    ? `no write is acknowledged ${interval('for')}`
    : `at least ${atLeast} writes are acknowledged ${interval('in')}`;
  return {
    mustStop,
    forMs,
    during,
    graceMs: mustStop ? numberOr(writesStop['after'], IN_FLIGHT_MS) : 0,
    text,
    meet: (writes) => ({
      text,
      met: mustStop ? writes === 0 : writes >= atLeast,
      measured: `${writes} acknowledged`,
    }),
  };
}

function numberOr(value: unknown, fallback: number): number {
  return typeof value === 'number' ? value : fallback;
}
