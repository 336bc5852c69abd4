/** Implements the queries about what clients experienced: their latency and waits, and how their operations ended. */
import type { OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { Backlog } from '../../../model/load/backlog.ts';
import type { ClientWait } from '../../../model/load/client-waits.ts';
import { findWorstBacklog } from '../../../model/load/find-backlog.ts';
import type { ClientImpact, LongestWait, QueryParams, QueryResult } from '../../../model/queries/queries.ts';
import { IS_ANSWERED } from '../../../model/state/answers.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readClients } from './read-clients.ts';
import { countOutcomesInRange } from './operations.ts';

export function queryClientMeasures(
  trace: QueryableTrace,
  { ranges }: QueryParams<'clientMeasures'>,
): QueryResult<'clientMeasures'> {
  const { meter, window } = readClients(trace);
  const measures = meter.measure(ranges ?? [window]);
  const typical = measures.writes.p50?.operation;
  return {
    ...measures,
    window,
    longestWait: addOperation(trace, measures.longestWait),
    typicalWrite: typical
      ? findAnswered(trace, typical.dueNs, typical.dueNs + typical.queuedNs + typical.answerNs)
      : null,
  };
}

export function queryClientImpact(trace: QueryableTrace, range: QueryParams<'clientImpact'>): ClientImpact {
  const wait = readClients(trace).meter.findLongestWait(range);
  return { ...countOutcomesInRange(trace, range), longestWait: addOperation(trace, wait) };
}

export function queryBacklog(trace: QueryableTrace): { backlog: Backlog | null } {
  const clients = readClients(trace);
  if (clients.isPartial) return { backlog: clients.history.recordedBacklog ?? null };
  const { kept, window } = clients;
  return { backlog: findWorstBacklog(clients, { ...kept, endNs: window.endNs }, kept) ?? null };
}

export function queryCasMismatches(trace: QueryableTrace): { count: number } {
  const count = trace
    .statement(
      `SELECT count(*) FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns >= 0 AND outcome = 'fail' AND call = 'cas' AND ${IS_ANSWERED}`,
    )
    .pluck()
    .get() as number;
  return { count };
}

function addOperation(trace: QueryableTrace, wait: ClientWait | null): LongestWait | null {
  return wait && { ...wait, operation: findAnswered(trace, wait.fromNs, wait.toNs) };
}

/** Returns an operation that was answered at a time, if possible one that was due at `dueNs`. */
function findAnswered(trace: QueryableTrace, dueNs: Nanoseconds, atNs: Nanoseconds): OperationId | null {
  const id = trace
    .statement(
      `SELECT id FROM operation INDEXED BY operation_by_completion WHERE completed_ns = ? AND ${IS_ANSWERED}
      ORDER BY due_ns IS ? DESC LIMIT 1`,
    )
    .pluck()
    .get(atNs, dueNs) as OperationId | undefined;
  return id ?? null;
}
