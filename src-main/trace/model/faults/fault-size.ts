/** Reads the size of a recorded fault. The trace may be external, so nothing is assumed about the parameters. */
import { isRecord } from '../../../text/records.ts';
import type { Nanoseconds } from '../events.ts';
import { getQuantileForZScore } from './distribution.ts';
import type { DelayDistribution } from './fault.ts';

/** Returns a numeric parameter, or undefined if the fault has none of that name. */
export function readFaultNumber(parameters: object, name: string): number | undefined {
  const value = (parameters as Record<string, unknown>)[name];
  return typeof value === 'number' ? value : undefined;
}

/**
 * Returns a value of a fault's delay distribution, or undefined if the parameter is not a distribution.
 *
 * @param z The percentile, as a standard normal value. 0 gives the median.
 */
export function readFaultDelayNs(parameters: object, name: string, z: number): Nanoseconds | undefined {
  const distribution = (parameters as Record<string, unknown>)[name];
  if (!isRecord(distribution)) return undefined;
  try {
    const ns = getQuantileForZScore(distribution as DelayDistribution, z) * 1e6;
    return Number.isFinite(ns) ? ns : undefined;
  } catch {
    // The buckets or regions are malformed. Their schema needs zod, which replay pages do not include.
    return undefined;
  }
}
