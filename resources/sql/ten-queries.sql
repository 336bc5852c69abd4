-- A summary of the run:
SELECT title, status, status_reason, printf('%.1f s', duration_ns / 1e9) AS lasted, events, messages, operations, gaps FROM run;

-- Each leader, with its election time, detection time and campaign time:
SELECT number, term, leader, printf('%.3f', elected_ns / 1e9) AS elected_s, round(detection_ms, 1) AS detection_ms,
  round(campaign_ms, 1) AS campaign_ms, split_votes
FROM election ORDER BY number;

-- How long each node spent in each status and role:
SELECT node, lane.status, role, count(*) AS times, round(sum(coalesce(to_ns, duration_ns) - from_ns) / 1e9, 3) AS seconds
FROM lane, run GROUP BY node, lane.status, role ORDER BY node, seconds DESC;

-- Message counts and delivery times by type:
SELECT type, count(*) AS sent, count(*) FILTER (WHERE fate = 'delivered') AS delivered,
  count(*) FILTER (WHERE fate IN ('dropped', 'lost')) AS lost,
  round(avg(delivered_ns - sent_ns) / 1e6, 3) AS mean_ms, round(max(delivered_ns - sent_ns) / 1e6, 3) AS longest_ms
FROM message WHERE sent_ns IS NOT NULL GROUP BY type ORDER BY sent DESC;

-- Where messages were lost, and why:
SELECT sender, receiver, reason, count(*) AS messages, printf('%.3f', min(sent_ns) / 1e9) AS first_s,
  printf('%.3f', max(sent_ns) / 1e9) AS last_s
FROM message WHERE fate IN ('dropped', 'lost') AND sent_ns IS NOT NULL
GROUP BY sender, receiver, reason ORDER BY messages DESC LIMIT 20;

-- The slowest operations, from when they were due:
SELECT id, call, op_key, outcome, attempts, node, printf('%.3f', invoked_ns / 1e9) AS invoked_s,
  round((completed_ns - due_ns) / 1e6, 1) AS took_ms, error
FROM operation WHERE completed_ns IS NOT NULL ORDER BY completed_ns - due_ns DESC LIMIT 20;

-- Operations per second:
WITH RECURSIVE counts AS (SELECT * FROM operation_density WHERE slot_ns = 1000000000),
  clock(second, last) AS (SELECT min(slot), max(slot) FROM counts GROUP BY slot_ns
    UNION ALL SELECT second + 1, last FROM clock WHERE second < last),
  -- A second without a row had no operations, unless its row may have been discarded.
  absent(n) AS (SELECT CASE WHEN EXISTS (SELECT 1 FROM event WHERE kind = 'forgotten') THEN NULL ELSE 0 END)
SELECT second, coalesce(acknowledged, n) AS acknowledged, coalesce(invoked, n) AS invoked,
  coalesce(failed, n) AS failed, coalesce(unknown, n) AS unknown, round(max_ns / 1e6, 1) AS longest_ms
FROM clock LEFT JOIN counts ON slot = second, absent ORDER BY second;

-- Disk write times per node:
SELECT source AS node, count(*) AS writes, round(avg(json_extract(body, '$.tookNs')) / 1e6, 3) AS mean_ms,
  round(max(json_extract(body, '$.tookNs')) / 1e6, 3) AS longest_ms
FROM event WHERE kind = 'persist-completed' GROUP BY source ORDER BY source;

-- The entries in each log when the latest fault started:
WITH fault_at AS MATERIALIZED (SELECT max(from_ns) AS at_ns FROM fault)
SELECT term, min(first) AS first, max(last) AS last, node FROM entry, fault_at
WHERE from_ns <= at_ns AND (to_ns IS NULL OR to_ns > at_ns) GROUP BY node, term ORDER BY term, node;

-- The causal chain of the latest election, newest event first:
WITH RECURSIVE chain AS (
  SELECT 0 AS back, event AS id FROM (SELECT event FROM election ORDER BY number DESC LIMIT 1)
  UNION ALL
  SELECT back + 1, cause FROM chain JOIN event ON (source, incarnation, seq) = (
    substr(id, 1, instr(id, '/') - 1),
    CAST(substr(id, instr(id, '/') + 1) AS INTEGER),
    CAST(substr(id, instr(id, '/') + 1 + instr(substr(id, instr(id, '/') + 1), '/')) AS INTEGER)
  ) WHERE cause IS NOT NULL AND back < 50
)
SELECT back, printf('%.6f', at_ns / 1e9) AS at_s, id, kind, json_extract(body, '$.type') AS type, json_extract(body, '$.reason') AS reason
FROM chain JOIN event ON (source, incarnation, seq) = (
  substr(id, 1, instr(id, '/') - 1),
  CAST(substr(id, instr(id, '/') + 1) AS INTEGER),
  CAST(substr(id, instr(id, '/') + 1 + instr(substr(id, instr(id, '/') + 1), '/')) AS INTEGER)
)
ORDER BY back;
