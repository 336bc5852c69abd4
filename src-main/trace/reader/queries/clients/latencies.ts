/** Computes the latencies of acknowledged operations, and finds operations by their latency. */
import { getLatencyBucketEndMs, getLatencyBucketIndex } from '../../../model/queries/latency.ts';
import type { QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { AND_IS_WRITE, OPERATION_COLUMNS } from './operations.ts';
import { hasAtMostRows, overlapsDiscardedRange } from '../timeline/time-slots.ts';

/**
 * The maximum number of operations to read individually. Beyond that, the precomputed histograms are used.
 */
const LOOKED_AT_MAX = 4_000;
const ACKNOWLEDGED = `FROM operation INDEXED BY operation_by_completion WHERE completed_ns >= 0 AND outcome = 'ok'`;

/** Implements the `latencies` query. It reads time slots if more than `rowsMax` operations were acknowledged. */
export function queryLatencies(
  trace: QueryableTrace,
  _params: QueryParams<'latencies'>,
  rowsMax = LOOKED_AT_MAX,
): QueryResult<'latencies'> {
  const isExact =
    hasAtMostRows(trace, ACKNOWLEDGED, [], rowsMax) &&
    !overlapsDiscardedRange(trace, { fromNs: 0, toNs: Infinity });
  const counts = isExact ? oneByOne(trace) : bySlots(trace);
  return {
    classes: [...counts]
      .sort(([one], [other]) => one - other)
      .map(([at, count]) => ({ toMs: getLatencyBucketEndMs(at), count })),
  };
}

function oneByOne(trace: QueryableTrace): Map<number, number> {
  const counts = new Map<number, number>();
  const took = trace.statement(`SELECT completed_ns - coalesce(due_ns, completed_ns) ${ACKNOWLEDGED}`);
  for (const ns of took.pluck().iterate() as Iterable<number>) {
    const at = getLatencyBucketIndex(ns);
    counts.set(at, (counts.get(at) ?? 0) + 1);
  }
  return counts;
}

function bySlots(trace: QueryableTrace): Map<number, number> {
  const counts = new Map<number, number>();
  const rows = trace.statement('SELECT latencies FROM operation_density WHERE slot_ns = ?').pluck();
  for (const text of rows.iterate(COARSE_SLOT_WIDTHS_NS.at(-1)) as Iterable<string>)
    for (const [at, count] of Object.entries(JSON.parse(text) as Record<string, number>))
      counts.set(Number(at), (counts.get(Number(at)) ?? 0) + count);
  return counts;
}

export function queryOperationByLatency(
  trace: QueryableTrace,
  { fromNs, toNs }: QueryParams<'operationTaking'>,
): QueryResult<'operationTaking'> {
  const row = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} ${ACKNOWLEDGED} AND completed_ns - due_ns > ? AND completed_ns - due_ns <= ?
      ORDER BY completed_ns - due_ns DESC LIMIT 1`,
    )
    .get(fromNs, toNs) as OperationRow | undefined;
  return { operation: row ?? null };
}

/** Implements the `operationAtQuantile` query. It uses the nearest rank, as `operationBuckets` does. */
export function queryOperationAtQuantile(
  trace: QueryableTrace,
  { fromNs, toNs, quantile, writesOnly }: QueryParams<'operationAtQuantile'>,
): QueryResult<'operationAtQuantile'> {
  const selection = `FROM operation INDEXED BY operation_by_completion WHERE completed_ns >= ? AND completed_ns < ?
    AND outcome = 'ok' AND invoked_ns IS NOT NULL ${writesOnly ? AND_IS_WRITE : ''}`;
  const count = trace.statement(`SELECT count(*) ${selection}`).pluck().get(fromNs, toNs) as number;
  const row = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} FROM operation WHERE rowid =
        (SELECT rowid ${selection} ORDER BY completed_ns - due_ns DESC, completed_ns LIMIT 1 OFFSET ?)`,
    )
    .get(fromNs, toNs, count - Math.max(1, Math.ceil(quantile * count))) as OperationRow | undefined;
  return { operation: row ?? null };
}
