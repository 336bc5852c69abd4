/**
 * Implements the `writesStop` and `writesGoOn` expectations, with either `for` or `during`. Only put, delete
 * and compare-and-set count as writes.
 */
import type { Expectation } from './language/expectation.ts';
import type { Measurement } from './performing/expectation-result.ts';

/** The default grace period for operations that are still in flight when writes are expected to stop. */
export const IN_FLIGHT_GRACE_PERIOD_MS = 500;

export interface WriteAvailabilityExpectation {
  readonly mustStop: boolean;
  /** The length of the interval, which starts when the step runs. Undefined if `during` is used. */
  readonly forMs: number | undefined;
  /** The name of the fault whose active period is the interval. Undefined if `for` is used. */
  readonly during: string | undefined;
  /**
   * The grace period at the start of the interval, in milliseconds. Writes acknowledged during the grace
   * period are not counted.
   */
  readonly graceMs: number;
  /** Evaluates the expectation, given the number of writes acknowledged in the interval. */
  meet(writes: number): Measurement;
}

/** Parses a `writesStop` or `writesGoOn` expectation. Returns undefined for any other expectation. */
export function parseWriteAvailabilityExpectation({
  writesStop,
  writesGoOn,
}: Expectation): WriteAvailabilityExpectation | undefined {
  const given = writesStop ?? writesGoOn;
  if (given === undefined) return undefined;
  const { for: forMs, during } = given;
  const mustStop = writesStop !== undefined;
  const atLeast = numberOr(writesGoOn?.['atLeast'], 1);
  return {
    mustStop,
    forMs,
    during,
    graceMs: mustStop ? numberOr(writesStop['after'], IN_FLIGHT_GRACE_PERIOD_MS) : 0,
    meet: (writes) => ({
      met: mustStop ? writes === 0 : writes >= atLeast,
      measured: `${writes} acknowledged`,
    }),
  };
}

function numberOr(value: unknown, fallback: number): number {
  return typeof value === 'number' ? value : fallback;
}
