/** Reads how long operations waited for a free client. */
import type { TimedOperation } from '../../../model/load/operation-log.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { buildValueArraySql, readColumns } from '../columns.ts';
import { ANSWERED_FLAG } from './client-impact.ts';
import { IS_MANUAL } from './operations.ts';

/** An SQL expression for how long a row of `operation` waited for a free client. */
const QUEUED_NS = 'invoked_ns - due_ns';

/**
 * @param selection The rest of a query of `operation`, starting with `FROM`.
 * @param hasRate False if no workload with a rate scheduled these operations. None schedules a manual operation.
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
    hasRate ? `iif(${IS_MANUAL}, NULL, ${QUEUED_NS})` : 'NULL',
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
