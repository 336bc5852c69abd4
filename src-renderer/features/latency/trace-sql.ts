/**
 * The SQL queries that reproduce the charts of a run from its trace file. A test checks their results against
 * the charts.
 */
import { IS_ANSWERED } from '../../../src-main/api/index.ts';
import {
  isLatencyMetric,
  type ElectionMetric,
  type DistributionMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import type { LatencyData } from './latency-data.ts';

/** Defines `longest_wait`, which has a row for each failover in which a client waited. */
const WITH_WAITS = `WITH last_step AS (
  SELECT coalesce(min(at_ns), (SELECT max(at_ns) FROM event)) AS end_ns FROM event
  WHERE kind = 'operator' AND json_extract(body, '$.command.kind') = 'end'
), sent AS (
  SELECT call = 'get' AS is_read, due_ns, coalesce(completed_ns, 9e15) AS ended_ns,
    ${IS_ANSWERED} AS is_answered
  FROM operation WHERE due_ns IS NOT NULL
), idle AS ( -- clients that have nothing outstanding for a second have given up
  SELECT *, due_ns - 1e9 > max(ended_ns) OVER (
    PARTITION BY is_read ORDER BY due_ns ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
  ) AS follows_idle FROM sent
), busy AS (
  SELECT *, total(follows_idle) OVER (PARTITION BY is_read ORDER BY due_ns) AS period FROM idle
), followed AS ( -- without an answer, a wait continues until the next answer of the same kind
  SELECT *, min(end_ns, max(ended_ns) OVER (PARTITION BY is_read, period)) AS limit_ns,
    coalesce(min(ended_ns) FILTER (WHERE is_answered) OVER (PARTITION BY is_read ORDER BY ended_ns DESC), 9e15) AS answer_ns
  FROM busy, last_step
), longest_wait AS (
  SELECT number, max(CASE WHEN is_answered THEN ended_ns ELSE min(answer_ns, limit_ns) END - due_ns) / 1e6 AS downtime_ms,
    max(NOT is_answered AND answer_ns > limit_ns) AS is_lower_bound
  FROM followed JOIN election ON previous_leader IS NOT NULL AND ended_ns >= started_ns
    AND due_ns <= elected_ns + coalesce(first_commit_ms, 0) * 1e6
  GROUP BY number
)`;

export const ELECTIONS_SQL = `${WITH_WAITS}
SELECT number, leader, term, elected_ns / 1e9 AS at_s,
  detection_ms + campaign_ms + coalesce(first_commit_ms, 0) AS leaderless_ms,
  detection_ms, campaign_ms, first_commit_ms, downtime_ms, is_lower_bound AS is_downtime_open, split_votes
FROM election LEFT JOIN longest_wait USING (number) ORDER BY number`;

const PARTS: Readonly<Record<Exclude<ElectionMetric, 'downtime'>, string>> = {
  election: 'detection_ms + campaign_ms',
  detection: 'detection_ms',
  campaign: 'campaign_ms',
  firstCommit: 'first_commit_ms',
};

/**
 * Returns an SQL query that lists each value of a metric together with its cumulative fraction (the CDF). A lower
 * bound counts towards the total, but has no fraction.
 */
export function buildDistributionSql(
  subject: DistributionMetric,
  { measuredEndNs: endNs, clients }: Pick<LatencyData, 'measuredEndNs' | 'clients'>,
): string {
  if (isLatencyMetric(subject)) {
    const { fromNs = 0, toNs = endNs } = clients?.measures.window ?? {};
    const count = clients?.latencies[subject === 'read' ? 'reads' : 'writes'].count ?? 0;
    return `SELECT (completed_ns - due_ns) / 1e6 AS ms,
  1.0 * count(*) OVER (ORDER BY completed_ns - due_ns) / ${count} AS share -- of all that were due, answered or not
FROM operation WHERE call ${subject === 'read' ? '=' : '<>'} 'get' AND completed_ns >= ${fromNs} AND due_ns <= ${toNs}
  AND ${IS_ANSWERED}
ORDER BY ms`;
  }
  const share = (ms: string): string =>
    `CASE WHEN NOT is_lower_bound THEN cume_dist() OVER (ORDER BY is_lower_bound, ${ms}) END AS share`;
  if (subject === 'leaderless')
    return `SELECT ms, ${share('ms')}, is_lower_bound FROM (
  SELECT (coalesce(to_ns, ${endNs}) - from_ns) / 1e6 AS ms, to_ns IS NULL AS is_lower_bound
  FROM leaderless WHERE from_ns <= ${endNs}
) ORDER BY ms`;
  if (subject === 'downtime')
    return `${WITH_WAITS}
SELECT number, downtime_ms AS ms, ${share('downtime_ms')}, is_lower_bound
FROM longest_wait ORDER BY ms`;
  const part = PARTS[subject];
  return `SELECT number, ${part} AS ms, cume_dist() OVER (ORDER BY ${part}) AS share
FROM election WHERE previous_leader IS NOT NULL AND ${part} IS NOT NULL ORDER BY ms`;
}

/** Returns a query for the throughput and latency of acknowledged operations, bucketed by completion time. */
export function buildOperationsSql(bucketNs: number, writesOnly = false): string {
  return `WITH took AS (
  SELECT completed_ns / ${bucketNs} AS bucket, (completed_ns - due_ns) / 1e6 AS ms
  FROM operation WHERE outcome = 'ok'${writesOnly ? ` AND call <> 'get'` : ''}
), ranked AS (
  SELECT bucket, ms, row_number() OVER (PARTITION BY bucket ORDER BY ms) AS rank,
    count(*) OVER (PARTITION BY bucket) AS count
  FROM took
)
SELECT bucket * ${bucketNs} / 1e9 AS from_s, count AS acknowledged, 1.0 * count / ${bucketNs / 1e9} AS per_second,
  min(ms) FILTER (WHERE rank >= 0.5 * count) AS p50_ms,
  min(ms) FILTER (WHERE rank >= 0.99 * count) AS p99_ms, max(ms) AS longest_ms
FROM ranked GROUP BY bucket`;
}
