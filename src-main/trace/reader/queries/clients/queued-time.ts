/** Reads how long operations waited for a free client. */
import type { OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { TimedOperation } from '../../../model/load/operation-log.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { readStartSettings } from '../overview.ts';
import { ANSWERED_FLAG } from './client-impact.ts';

/** The coarsest timer that the lab knows fires every 15.6 ms, and a client pauses for 20 ms after a failure. */
const LATENESS_NS_MAX = 25_000_000;

/**
 * Returns an SQL expression for the wait of a row of `operation`. It is null unless a rate scheduled the operation.
 *
 * On real processes, earlier releases also recorded the lateness of their timer. A short wait therefore counts only if
 * the client was still busy when the operation was due.
 */
export function buildQueuedSql(trace: QueryableTrace): string {
  const wasBusy = `EXISTS (SELECT 1 FROM operation earlier INDEXED BY operation_by_completion
    WHERE earlier.completed_ns BETWEEN operation.invoked_ns - ns - ${LATENESS_NS_MAX} AND operation.invoked_ns
      AND (earlier.completed_ns >= operation.invoked_ns - ns OR earlier.outcome <> 'ok') AND earlier.client = operation.client)`;
  const queued = readStartSettings(trace).simulated
    ? 'ns'
    : `CASE WHEN ns > 0 AND ns < ${LATENESS_NS_MAX} AND NOT ${wasBusy} THEN 0 ELSE ns END`;
  return `(SELECT ${queued} FROM (
    SELECT max(0, cast(body ->> '$.waitedNs' AS INTEGER)) AS ns FROM event INDEXED BY event_by_kind
    WHERE kind = 'invoke' AND at_ns = operation.invoked_ns AND json_valid(body) AND body ->> '$.operation' = operation.id LIMIT 1
  ))`;
}

export function readQueuedNs(trace: QueryableTrace, id: OperationId): Nanoseconds {
  const queuedNs = trace
    .statement(`SELECT ${buildQueuedSql(trace)} FROM operation WHERE id = ?`)
    .pluck()
    .get(id);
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
    hasRate ? buildQueuedSql(trace) : 'NULL',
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
