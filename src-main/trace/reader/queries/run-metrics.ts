/** Computes summary metrics for the whole run, for reports and run comparisons. */
import type { Term } from '../../../consensus/replica.ts';
import type { MessageMetrics, OperationMetrics, RunMetrics } from '../../model/queries/run-metrics.ts';
import { isLeaderlessProtocol } from '../../model/protocols/protocols.ts';
import type { OperationRow } from '../../model/queries/rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';

export function queryRunMetrics(trace: QueryableTrace): RunMetrics {
  return { termMax: termMax(trace), messages: messages(trace), operations: operations(trace) };
}

function termMax(trace: QueryableTrace): Term {
  const [kind, field] = isLeaderlessProtocol(trace.protocol) ? ['ballot', 'ballot'] : ['term', 'to'];
  const max = trace
    .statement(`SELECT max(body ->> '$.${field}') FROM event INDEXED BY event_by_kind WHERE kind = '${kind}'`)
    .pluck()
    .get() as Term | null;
  return max ?? 0;
}

/** Counts messages by type, most frequent first. Messages whose `send` event is missing are excluded. */
function messages(trace: QueryableTrace): MessageMetrics[] {
  return trace
    .statement(
      `SELECT type, count(*) AS sent, count(delivered_ns) AS delivered, coalesce(sum(bytes), 0) AS bytes
      FROM message WHERE sent_ns IS NOT NULL AND type IS NOT NULL GROUP BY type ORDER BY sent DESC, type`,
    )
    .all() as MessageMetrics[];
}

const OUTCOMES = ['ok', 'fail', 'unknown', 'open'] as const satisfies readonly OperationRow['outcome'][];

function operations(trace: QueryableTrace): OperationMetrics[] {
  const counts = new Map(
    trace.statement('SELECT outcome, count(*) FROM operation GROUP BY outcome').raw().all() as [
      string,
      number,
    ][],
  );
  return OUTCOMES.map((outcome) => ({ outcome, count: counts.get(outcome) ?? 0 }));
}
