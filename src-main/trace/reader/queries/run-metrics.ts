/** Computes summary metrics of a run, for reports and run comparisons. */
import type { Term } from '../../../consensus/replica.ts';
import type { MessageMetrics, OperationMetrics, RunMetrics } from '../../model/queries/run-metrics.ts';
import { isLeaderlessProtocol } from '../../model/protocols/protocols.ts';
import type { QueryParams } from '../../model/queries/queries.ts';
import type { OperationRow } from '../../model/queries/rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';

export function queryRunMetrics(
  trace: QueryableTrace,
  { fromNs = 0 }: QueryParams<'figures'> = {},
): RunMetrics {
  return {
    termMax: termMax(trace),
    messages: messages(trace, fromNs),
    operations: operations(trace, fromNs),
  };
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
function messages(trace: QueryableTrace, fromNs: number): MessageMetrics[] {
  return trace
    .statement(
      `SELECT type, count(*) AS sent, count(delivered_ns) AS delivered, coalesce(sum(bytes), 0) AS bytes
      FROM message WHERE +sent_ns >= ? AND type IS NOT NULL GROUP BY type ORDER BY sent DESC, type`,
    )
    .all(fromNs) as MessageMetrics[];
}

const OUTCOMES = ['ok', 'fail', 'unknown', 'open'] as const satisfies readonly OperationRow['outcome'][];

function operations(trace: QueryableTrace, fromNs: number): OperationMetrics[] {
  const counts = new Map(
    trace
      .statement(
        'SELECT outcome, count(*) FROM operation WHERE coalesce(invoked_ns, 0) >= ? GROUP BY outcome',
      )
      .raw()
      .all(fromNs) as [string, number][],
  );
  return OUTCOMES.map((outcome) => ({ outcome, count: counts.get(outcome) ?? 0 }));
}
