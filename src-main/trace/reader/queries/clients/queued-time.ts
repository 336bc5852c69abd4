/** Reads how long operations waited for a free client. */
import type { OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { TimedOperation } from '../../../model/load/operation-log.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { ANSWERED_FLAG } from './client-impact.ts';

/** An SQL expression for the wait of a row of `operation`. It is null unless a rate scheduled the operation. */
export const QUEUED_NS = `(SELECT max(0, cast(body ->> '$.waitedNs' AS INTEGER)) FROM event INDEXED BY event_by_kind
  WHERE kind = 'invoke' AND at_ns = operation.invoked_ns AND json_valid(body) AND body ->> '$.operation' = operation.id LIMIT 1)`;

export function readQueuedNs(trace: QueryableTrace, id: OperationId): Nanoseconds {
  const queuedNs = trace.statement(`SELECT ${QUEUED_NS} FROM operation WHERE id = ?`).pluck().get(id);
  return (queuedNs as Nanoseconds | null | undefined) ?? 0;
}

/**
 * @param selection The rest of a query of `operation`, starting with `FROM`.
 * @param hasRate False to skip the search for waits, which is most of the work.
 */
export function readTimedOperations(
  trace: QueryableTrace,
  selection: string,
  values: readonly number[],
  hasRate: boolean,
): TimedOperation[] {
  const columns = [
    'id',
    'call',
    'outcome',
    'invoked_ns',
    'completed_ns',
    ANSWERED_FLAG,
    hasRate ? QUEUED_NS : 'NULL',
  ];
  const [ids, calls, outcomes, invokedNs, completedNs, answered, queuedNs] = readColumns(
    trace,
    columns.map(buildValueArraySql),
    selection,
    values,
  ) as [string[], string[], string[], number[], (number | null)[], number[], (number | null)[]];
  return ids.map((id, at) => ({
    id,
    isRead: calls[at] === 'get',
    invokedNs: invokedNs[at] ?? 0,
    queuedNs: queuedNs[at] ?? null,
    endedNs: completedNs[at] ?? Infinity,
    isAnswered: answered[at] === 1,
    isAcknowledged: outcomes[at] === 'ok',
  }));
}
