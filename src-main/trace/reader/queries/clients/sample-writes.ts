/** Selects the writes that were invoked in a time range, or a sample of them. */
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { AND_IS_WRITE, INVOKED } from './operations.ts';

/** Rows are sampled by a Fibonacci hash of their key, because every n-th row could miss a periodic stall. */
const [HASH_FACTOR, HASH_VALUES] = [40_503, 65_536];

export const SAMPLED_WRITES = `${INVOKED} AND key * ${HASH_FACTOR} % ${HASH_VALUES} < ? ${AND_IS_WRITE}`;

/**
 * Returns the parameters with which `SAMPLED_WRITES` reads about `limit` operations, and the number of writes that each
 * row then represents.
 */
export function sampleWrites(
  trace: QueryableTrace,
  { fromNs, toNs }: TimeInterval,
  limit: number,
): { values: number[]; weight: number } {
  const operations = trace.statement(`SELECT count(*) ${INVOKED}`).pluck().get(fromNs, toNs) as number;
  const kept = operations <= limit ? HASH_VALUES : Math.ceil((HASH_VALUES * limit) / operations);
  return { values: [fromNs, toNs, kept], weight: HASH_VALUES / kept };
}
