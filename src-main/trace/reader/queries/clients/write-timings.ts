/** Implements the `writeTimings` query: when the writes of several time ranges began, and how they ended. */
import type { QueryParams, QueryResult, WriteTimings } from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { ANSWERED_FLAG } from './read-clients.ts';
import { AND_IS_WRITE } from './operations.ts';
import { SAMPLED_WRITES, sampleWrites } from './sample-writes.ts';

/** No comparison calls a faster write slow on its own, so those need no sorting. */
const SLOW_NS_MIN = 10e6;
const SLOWEST_WRITES = `FROM operation WHERE key IN (
  SELECT key FROM operation INDEXED BY operation_by_completion
  WHERE completed_ns >= ? AND completed_ns < ? AND invoked_ns >= ? AND completed_ns - invoked_ns > ${SLOW_NS_MIN}
  ORDER BY completed_ns - invoked_ns DESC LIMIT ?
) ${AND_IS_WRITE}`;

export function queryWriteTimings(
  trace: QueryableTrace,
  { ranges, limit }: QueryParams<'writeTimings'>,
): QueryResult<'writeTimings'> {
  const read = (selection: string, values: readonly number[], weight: number): WriteTimings => {
    const [invokedNs, tookNs, answered, queuedNs, clients, nodes] = readColumns(
      trace,
      ['invoked_ns', 'completed_ns - invoked_ns', ANSWERED_FLAG, 'invoked_ns - due_ns', 'client', 'node'].map(
        buildValueArraySql,
      ),
      selection,
      values,
    ) as [number[], (number | null)[], number[], number[], (string | null)[], (string | null)[]];
    return { weight, invokedNs, tookNs, isAnswered: answered.map(Boolean), queuedNs, clients, nodes };
  };
  return {
    timings: ranges.map((range) => {
      const { values, weight } = sampleWrites(trace, range, limit);
      const sample = read(SAMPLED_WRITES, values, weight);
      if (weight === 1) return sample;
      return { ...sample, slowest: read(SLOWEST_WRITES, [range.fromNs, range.toNs, range.fromNs, limit], 1) };
    }),
  };
}
