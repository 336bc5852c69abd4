CREATE TEMP TABLE elected AS
WITH
office AS (
  SELECT e.source AS leader, e.incarnation, e.seq, e.step, e.term, e.at_ns AS elected_ns, e.source || '/' || e.incarnation || '/' || e.seq AS event, (
    SELECT from_ns FROM ( -- the longest of the waits between the loss, the commits since, and the election
      SELECT at_ns AS from_ns, lead(at_ns) OVER (ORDER BY at_ns) AS to_ns FROM (
        SELECT l.at_ns FROM loss l WHERE l.pos < c.pos AND coalesce(l.back_pos, 9e15) >= c.pos
        UNION ALL
        SELECT x.at_ns FROM loss l JOIN late x ON x.pos = l.pos AND x.at_ns < e.at_ns WHERE l.pos < c.pos AND coalesce(l.back_pos, 9e15) >= c.pos
        UNION ALL SELECT e.at_ns
      )
    ) WHERE to_ns IS NOT NULL ORDER BY to_ns - from_ns DESC, from_ns DESC LIMIT 1
  ) AS lost_ns
  FROM event e JOIN change c ON c.kind = 'role' AND c.at_ns = e.at_ns AND c.source = e.source AND c.body = e.body
  WHERE e.kind = 'role' AND json_extract(e.body, '$.to') = 'leader'
),
candidacy AS (
  SELECT source AS node, term, at_ns FROM event WHERE kind = 'role' AND json_extract(body, '$.to') = 'candidate'
),
exited AS (
  SELECT json_extract(body, '$.node') AS node, at_ns FROM event WHERE kind = 'process-exited'
),
ended AS (
  SELECT source AS node, at_ns FROM event
  WHERE (kind = 'role' AND json_extract(body, '$.to') <> 'pre-candidate') OR kind IN ('node-started', 'node-stopped')
  UNION ALL SELECT node, at_ns FROM exited
),
pre_candidacy AS (
  SELECT source AS node, term + 1 AS term, at_ns,
    (SELECT min(c.at_ns) FROM ended c WHERE c.node = e.source AND c.at_ns >= e.at_ns) AS to_ns
  FROM event e
  WHERE kind = 'role' AND json_extract(body, '$.to') = 'pre-candidate' AND json_extract(body, '$.from') <> 'pre-candidate'
),
half AS (
  SELECT * FROM (
    SELECT json_extract(body, '$.configuration.voters') AS voters, json_extract(body, '$.configuration.outgoing') AS outgoing FROM event
    WHERE kind = 'node-started' AND json_array_length(body, '$.configuration.voters') > 0
    ORDER BY at_ns, source, incarnation, seq LIMIT 1
  )
  UNION ALL SELECT nodes, '[]' FROM run
  LIMIT 1
),
first_start AS (
  SELECT source AS node, min(at_ns) AS at_ns FROM event WHERE kind = 'node-started' GROUP BY source
),
majority_up AS (
  SELECT max(
    (SELECT at_ns FROM first_start WHERE node IN (SELECT value FROM json_each(voters))
      ORDER BY at_ns LIMIT 1 OFFSET (SELECT coalesce(nullif((SELECT json_extract(options, '$.quorums.prepare') FROM run), 0) - 1, json_array_length(voters) / 2) FROM half)),
    iif(json_array_length(outgoing) = 0, 0,
      (SELECT at_ns FROM first_start WHERE node IN (SELECT value FROM json_each(outgoing))
        ORDER BY at_ns LIMIT 1 OFFSET (SELECT json_array_length(outgoing) / 2 FROM half)))
  ) AS at_ns FROM half
),
acknowledged AS (
  SELECT at_ns, lead(at_ns) OVER (ORDER BY at_ns) AS next_ns
  FROM event WHERE kind = 'complete' AND json_extract(body, '$.outcome') = 'ok'
),
in_order AS (
  SELECT *, row_number() OVER (ORDER BY term) AS number, lag(leader) OVER (ORDER BY term) AS previous_leader,
    lag(term, 1, 0) OVER (ORDER BY term) AS previous_term
  FROM office
),
stood AS (
  SELECT o.*, (SELECT min(c.at_ns) FROM candidacy c WHERE c.at_ns BETWEEN o.lost_ns AND o.elected_ns AND c.term <= o.term) AS after_ns,
    min(elected_ns, coalesce(
      (SELECT min(c.at_ns) FROM candidacy c WHERE c.term > o.previous_term AND c.term <= o.term), elected_ns
    )) AS before_ns
  FROM in_order o
),
asked AS (
  SELECT s.*, min(coalesce(after_ns, before_ns), coalesce((
    SELECT min(p.at_ns) FROM pre_candidacy p
    WHERE p.term > s.previous_term AND p.term <= s.term AND (p.to_ns IS NULL OR p.to_ns >= coalesce(s.after_ns, s.before_ns))
      AND iif(s.after_ns IS NULL, p.node IN (
        SELECT c.node FROM candidacy c WHERE c.term > s.previous_term AND c.term <= s.term
      ), p.at_ns >= s.lost_ns)
  ), 9e15)) AS first_candidacy_ns
  FROM stood s
),
committed AS (
  SELECT a.*, iif(previous_leader IS NULL,
    min(first_candidacy_ns, coalesce((SELECT at_ns FROM majority_up), first_candidacy_ns)),
    coalesce(lost_ns, first_candidacy_ns)
  ) AS started_ns, (
    SELECT min(c.at_ns) FROM event c
    WHERE c.kind = 'commit' AND c.source = a.leader AND c.incarnation = a.incarnation AND c.at_ns >= a.elected_ns
      AND NOT EXISTS (SELECT 1 FROM event r WHERE r.kind = 'role' AND r.source = a.leader AND r.incarnation = a.incarnation
        AND r.seq > a.seq AND r.seq < c.seq)
      AND NOT EXISTS (SELECT 1 FROM office o WHERE o.term > a.term AND o.elected_ns <= c.at_ns)
      AND NOT EXISTS (SELECT 1 FROM exited x WHERE x.node = a.leader AND x.at_ns BETWEEN a.elected_ns AND c.at_ns)
  ) AS first_commit_ns, EXISTS (
    SELECT 1 FROM event n WHERE n.kind = 'append' AND n.source = a.leader AND n.incarnation = a.incarnation AND n.step = a.step
      AND json_extract(n.body, '$.entries') IS NOT NULL
  ) OR EXISTS (SELECT 1 FROM awaited w WHERE w.from_ns < a.elected_ns AND w.to_ns >= a.elected_ns) AS had_to_commit
  FROM asked a
)
SELECT number, term, leader, previous_leader, iif(previous_leader IS NULL, NULL, lost_ns) AS lost_ns, started_ns, first_candidacy_ns,
  elected_ns, first_commit_ns,
  (max(started_ns, first_candidacy_ns) - started_ns) / 1e6 AS detection_ms,
  (elected_ns - max(started_ns, first_candidacy_ns)) / 1e6 AS campaign_ms,
  iif(had_to_commit, (first_commit_ns - elected_ns) / 1e6, NULL) AS first_commit_ms,
  CASE WHEN EXISTS (SELECT 1 FROM acknowledged a WHERE a.at_ns <= started_ns)
    AND EXISTS (SELECT 1 FROM acknowledged a WHERE a.at_ns > coalesce(first_commit_ns, elected_ns))
    THEN (
      SELECT max(a.next_ns - a.at_ns) / 1e6 FROM acknowledged a
      WHERE a.at_ns <= coalesce(first_commit_ns, elected_ns) AND a.next_ns > started_ns
    ) END AS downtime_ms,
  (SELECT count(DISTINCT c.term) FROM candidacy c JOIN candidacy rival ON rival.term = c.term AND rival.node <> c.node
    WHERE c.term > previous_term AND c.term < e.term) AS split_votes,
  event, had_to_commit AND first_commit_ns IS NULL
    AND NOT EXISTS (SELECT 1 FROM office o WHERE o.term > e.term)
    AND NOT EXISTS (SELECT 1 FROM exited x WHERE x.node = e.leader AND x.at_ns >= e.elected_ns)
    AND NOT EXISTS (SELECT 1 FROM event r WHERE r.kind IN ('role', 'node-stopped') AND r.source = e.leader
      AND (r.incarnation, r.seq) > (e.incarnation, e.seq)) AS is_to_commit
FROM committed e ORDER BY number;
