/** Computes the distribution of latencies, and finds operations by their latency. */
import { countOperations, type LatencySample } from '../../../model/load/latency.ts';
import { getLatencyBucketEndMs, getLatencyBucketIndex } from '../../../model/queries/latency.ts';
import type { LatencyHistogram, QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import { IS_ANSWERED } from '../../../model/state/answers.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { AND_IS_WRITE, INVOKED, OPERATION_COLUMNS } from './operations.ts';
import { readClients } from './read-clients.ts';

const COMPLETED =
  'FROM operation INDEXED BY operation_by_completion WHERE completed_ns >= ? AND completed_ns < ?';

export function queryLatencies(trace: QueryableTrace): QueryResult<'latencies'> {
  const { meter, window } = readClients(trace);
  return {
    writes: toHistogram(meter.listLatencies([window], false)),
    reads: toHistogram(meter.listLatencies([window], true)),
  };
}

function toHistogram(sample: LatencySample): LatencyHistogram {
  const counts = new Map<number, number>();
  for (const ns of sample.answeredNs) {
    const at = getLatencyBucketIndex(ns);
    counts.set(at, (counts.get(at) ?? 0) + 1);
  }
  return {
    count: countOperations(sample),
    classes: [...counts].map(([at, count]) => ({ toMs: getLatencyBucketEndMs(at), count })),
  };
}

export function queryOperationByLatency(
  trace: QueryableTrace,
  { fromNs, toNs, isRead }: QueryParams<'operationTaking'>,
): QueryResult<'operationTaking'> {
  const { window } = readClients(trace);
  const row = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns >= ? AND due_ns <= ? AND completed_ns - due_ns > ? AND completed_ns - due_ns <= ?
        AND ${IS_ANSWERED} AND (call = 'get') = ?
      ORDER BY completed_ns - due_ns DESC LIMIT 1`,
    )
    .get(window.fromNs, window.toNs, fromNs, toNs, Number(isRead)) as OperationRow | undefined;
  return { operation: row ?? null };
}

/** Implements the `operationAtQuantile` query. It uses the nearest rank, as `operationBuckets` does. */
export function queryOperationAtQuantile(
  trace: QueryableTrace,
  { fromNs, toNs, quantile, writesOnly, byInvocation }: QueryParams<'operationAtQuantile'>,
): QueryResult<'operationAtQuantile'> {
  const selection = `${byInvocation ? INVOKED : COMPLETED} AND outcome = 'ok' AND invoked_ns IS NOT NULL ${writesOnly ? AND_IS_WRITE : ''}`;
  const count = trace.statement(`SELECT count(*) ${selection}`).pluck().get(fromNs, toNs) as number;
  const row = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS} FROM operation WHERE rowid =
        (SELECT rowid ${selection} ORDER BY completed_ns - due_ns DESC, completed_ns LIMIT 1 OFFSET ?)`,
    )
    .get(fromNs, toNs, count - Math.max(1, Math.ceil(quantile * count))) as OperationRow | undefined;
  return { operation: row ?? null };
}
