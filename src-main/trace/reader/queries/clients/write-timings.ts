/** Implements the `writeTimings` query: when the writes of several time ranges began, and how they ended. */
import type { QueryParams, QueryResult, WriteTimings } from '../../../model/queries/queries.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { readClientHistory } from './backlog.ts';
import { ANSWERED_FLAG } from './client-impact.ts';
import { buildQueuedSql } from './queued-time.ts';
import { SAMPLED_WRITES, sampleWrites } from './sample-writes.ts';

export function queryWriteTimings(
  trace: QueryableTrace,
  { ranges, limit }: QueryParams<'writeTimings'>,
): QueryResult<'writeTimings'> {
  const queuedSql =
    readClientHistory(trace).periods.length > 0 ? `coalesce(${buildQueuedSql(trace)}, 0)` : '0';
  return { timings: ranges.map((range) => readTimings(trace, range, limit, queuedSql)) };
}

function readTimings(
  trace: QueryableTrace,
  range: TimeInterval,
  limit: number,
  queuedSql: string,
): WriteTimings {
  const { values, weight } = sampleWrites(trace, range, limit);
  const [invokedNs, tookNs, answered, queuedNs] = readColumns(
    trace,
    ['invoked_ns', 'completed_ns - invoked_ns', ANSWERED_FLAG, queuedSql].map(buildValueArraySql),
    SAMPLED_WRITES,
    values,
  ) as [number[], (number | null)[], number[], number[]];
  return { weight, invokedNs, tookNs, isAnswered: answered.map(Boolean), queuedNs };
}
