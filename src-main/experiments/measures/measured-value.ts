import type { Nanoseconds } from '../../trace/model/events.ts';

/**
 * A trial's result for one measure: a value, a lower bound if the trial ended before the measurement was
 * complete, or null if there is no result.
 */
export type MeasuredValue = number | { readonly atLeast: number } | null;

/** Returns a time in milliseconds. */
export function toMeasuredValue(ns: Nanoseconds, isLowerBound: boolean): MeasuredValue {
  return isLowerBound ? { atLeast: ns / 1e6 } : ns / 1e6;
}
