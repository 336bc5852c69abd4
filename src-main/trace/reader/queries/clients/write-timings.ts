/** Implements the `writeTimings` query: when the writes of several time ranges began, and how they ended. */
import type { QueryParams, QueryResult, WriteTimings } from '../../../model/queries/queries.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { ANSWERED_FLAG } from './client-impact.ts';

const INVOKED = 'FROM operation INDEXED BY operation_by_invocation WHERE invoked_ns >= ? AND invoked_ns < ?';
/** Rows are sampled by a Fibonacci hash of their key, because every n-th row could miss a periodic stall. */
const [HASH_FACTOR, HASH_VALUES] = [40_503, 65_536];

export function queryWriteTimings(
  trace: QueryableTrace,
  { ranges, limit }: QueryParams<'writeTimings'>,
): QueryResult<'writeTimings'> {
  return { timings: ranges.map((range) => readTimings(trace, range, limit)) };
}

function readTimings(trace: QueryableTrace, { fromNs, toNs }: TimeInterval, limit: number): WriteTimings {
  const operations = trace.statement(`SELECT count(*) ${INVOKED}`).pluck().get(fromNs, toNs) as number;
  const kept = operations <= limit ? HASH_VALUES : Math.ceil((HASH_VALUES * limit) / operations);
  const [invokedNs, tookNs, answered] = readColumns(
    trace,
    ['invoked_ns', 'completed_ns - invoked_ns', ANSWERED_FLAG].map(buildValueArraySql),
    `${INVOKED} AND key * ${HASH_FACTOR} % ${HASH_VALUES} < ? AND call <> 'get'`,
    [fromNs, toNs, kept],
  ) as [number[], (number | null)[], number[]];
  return { weight: HASH_VALUES / kept, invokedNs, tookNs, isAnswered: answered.map(Boolean) };
}
