-- Message and operation totals:
SELECT count(*) FILTER (WHERE kind = 'send') AS sent,
  count(DISTINCT json_extract(body, '$.message')) FILTER (WHERE kind = 'deliver' AND json_extract(body, '$.message') IN (
    SELECT source || '/' || incarnation || '/' || seq FROM event WHERE kind = 'send'
  )) AS delivered,
  count(*) FILTER (WHERE kind = 'invoke') AS invoked,
  count(*) FILTER (WHERE kind = 'complete' AND json_extract(body, '$.outcome') = 'ok') AS acknowledged,
  count(*) FILTER (WHERE kind = 'complete' AND json_extract(body, '$.outcome') = 'fail') AS failed,
  count(*) FILTER (WHERE kind = 'complete' AND json_extract(body, '$.outcome') = 'unknown') AS unknown
FROM event;

-- The members of each configuration, and when it was appended to the log and committed:
SELECT json_extract(body, '$.index') AS entry, json_extract(body, '$.configuration.voters') AS voters, json_extract(body, '$.configuration.outgoing') AS outgoing,
  json_extract(body, '$.configuration.learners') AS learners,
  min(at_ns) FILTER (WHERE json_extract(body, '$.stage') = 'adopted') AS adopted_ns,
  min(at_ns) FILTER (WHERE json_extract(body, '$.stage') = 'committed') AS committed_ns
FROM event WHERE kind = 'configuration' AND json_extract(body, '$.stage') IN ('adopted', 'committed')
GROUP BY entry, voters, outgoing, learners ORDER BY adopted_ns;

-- How many entries each node removed because a snapshot replaced them:
SELECT e.node, sum(e.last - e.first + 1) AS entries, count(DISTINCT e.to_ns) AS times
FROM entry e WHERE e.to_ns IS NOT NULL AND EXISTS (
  SELECT 1 FROM event v WHERE v.source = e.node AND v.at_ns = e.to_ns
    AND (v.kind = 'compact' AND json_extract(v.body, '$.to') >= e.last OR v.kind = 'snapshot' AND json_extract(v.body, '$.stage') = 'installed')
)
GROUP BY e.node ORDER BY e.node;

-- The longest wait of a client in each failover:
WITH last_step AS (
  SELECT coalesce(min(at_ns), (SELECT max(at_ns) FROM event)) AS end_ns FROM event
  WHERE kind = 'operator' AND json_extract(body, '$.command.kind') = 'end'
), sent AS (
  SELECT call = 'get' AS is_read, due_ns, coalesce(completed_ns, 9e15) AS ended_ns,
    outcome = 'ok' OR (outcome = 'fail' AND (log_index IS NOT NULL OR error IS 'compared unequal')) AS is_answered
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
)
SELECT number, leader, downtime_ms, is_lower_bound FROM longest_wait JOIN election USING (number) ORDER BY number;
