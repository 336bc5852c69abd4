/**
 * The SQL queries that reproduce the charts of a run from its trace file. A test checks their results against
 * the charts.
 */
import type {
  ElectionMetric,
  DistributionMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';

export const ELECTIONS_SQL = `SELECT number, leader, term, elected_ns / 1e9 AS at_s,
  detection_ms + campaign_ms + coalesce(first_commit_ms, 0) AS leaderless_ms,
  detection_ms, campaign_ms, first_commit_ms, downtime_ms, split_votes
FROM election ORDER BY number`;

const PARTS: Readonly<Record<ElectionMetric, string>> = {
  election: 'detection_ms + campaign_ms',
  detection: 'detection_ms',
  campaign: 'campaign_ms',
  firstCommit: 'first_commit_ms',
  downtime: 'downtime_ms',
};

/** Returns an SQL query that lists each value of a metric together with its cumulative fraction (the CDF). */
export function buildDistributionSql(subject: DistributionMetric, endNs: number): string {
  if (subject === 'operation')
    return `SELECT (completed_ns - due_ns) / 1e6 AS ms,
  cume_dist() OVER (ORDER BY completed_ns - due_ns) AS share
FROM operation WHERE outcome = 'ok' ORDER BY ms`;
  if (subject === 'leaderless')
    return `SELECT ms, cume_dist() OVER (ORDER BY ms) AS share, is_lower_bound FROM (
  SELECT (coalesce(to_ns, ${endNs}) - from_ns) / 1e6 AS ms, to_ns IS NULL AS is_lower_bound
  FROM leaderless WHERE from_ns <= ${endNs}
) ORDER BY ms`;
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
