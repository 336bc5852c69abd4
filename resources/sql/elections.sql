CREATE TEMP TABLE candidacy AS
SELECT source AS node, CAST(body ->> '$.term' AS INTEGER) AS term, at_ns FROM change WHERE kind = 'role' AND body ->> '$.to' = 'candidate';
CREATE INDEX temp.candidacy_by_term ON candidacy (term);
CREATE INDEX temp.candidacy_by_time ON candidacy (at_ns);

-- Everything that ends a pre-candidacy. An exit also ends a leadership.
CREATE TEMP TABLE ending AS
SELECT CAST(iif(kind = 'process-exited', body ->> '$.node', source) AS TEXT) AS node, pos, at_ns, kind FROM change
WHERE (kind = 'role' AND body ->> '$.to' <> 'pre-candidate') OR kind IN ('node-started', 'node-stopped', 'process-exited');
CREATE INDEX temp.ending_by_node ON ending (node, pos);

CREATE TEMP TABLE pre_candidacy AS
SELECT source AS node, CAST((body ->> '$.term') + 1 AS INTEGER) AS term, at_ns,
  (SELECT e.at_ns FROM ending e WHERE e.node = c.source AND e.pos > c.pos ORDER BY e.pos LIMIT 1) AS to_ns
FROM change c WHERE kind = 'role' AND body ->> '$.to' = 'pre-candidate' AND body ->> '$.from' <> 'pre-candidate';
CREATE INDEX temp.pre_candidacy_by_term ON pre_candidacy (term);

-- Each election, before it is joined with the failed elections that precede it.
CREATE TEMP TABLE tenure AS
WITH
half AS (
  SELECT * FROM (
    SELECT body ->> '$.configuration.voters' AS voters, body ->> '$.configuration.outgoing' AS outgoing FROM change
    WHERE kind = 'node-started' AND json_array_length(body, '$.configuration.voters') > 0 ORDER BY pos LIMIT 1
  )
  UNION ALL SELECT nodes, '[]' FROM run
  LIMIT 1
),
first_start AS (
  SELECT source AS node, min(at_ns) AS at_ns FROM change WHERE kind = 'node-started' GROUP BY source
),
majority_up AS MATERIALIZED (
  SELECT max(
    (SELECT at_ns FROM first_start WHERE node IN (SELECT value FROM json_each(voters))
     ORDER BY at_ns LIMIT 1 OFFSET (SELECT coalesce(nullif((SELECT options ->> '$.quorums.prepare' FROM run), 0) - 1, json_array_length(voters) / 2) FROM half)),
    iif(json_array_length(outgoing) = 0, 0,
      (SELECT at_ns FROM first_start WHERE node IN (SELECT value FROM json_each(outgoing))
       ORDER BY at_ns LIMIT 1 OFFSET (SELECT json_array_length(outgoing) / 2 FROM half)))
  ) AS at_ns FROM half
),
in_order AS MATERIALIZED (
  SELECT o.*, CAST(row_number() OVER by_term AS INTEGER) AS number, lag(leader) OVER by_term AS previous_leader, lag(term, 1, 0) OVER by_term AS previous_term,
    min(elected_ns) OVER (ORDER BY term DESC GROUPS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS replaced_ns,
    (SELECT e.at_ns FROM ending e WHERE e.node = o.leader AND e.pos > o.pos ORDER BY e.pos LIMIT 1) AS ended_ns,
    (SELECT iif(coalesce(l.back_pos, 9e15) < o.pos, NULL, coalesce((SELECT max(x.at_ns) FROM late x WHERE x.pos = l.pos AND x.at_ns < o.elected_ns), l.since_ns))
     FROM loss l WHERE l.pos < o.pos ORDER BY l.pos DESC LIMIT 1) AS lost_ns
  FROM office o WINDOW by_term AS (ORDER BY term, pos)
),
started AS MATERIALIZED (
  SELECT o.*, min(coalesce(replaced_ns, 9e15), coalesce(ended_ns, 9e15)) AS until_ns,
    (SELECT min(c.at_ns) FROM candidacy c WHERE c.at_ns BETWEEN o.lost_ns AND o.elected_ns AND c.term <= o.term) AS after_ns,
    min(elected_ns, coalesce((SELECT min(+c.at_ns) FROM candidacy c WHERE c.term > o.previous_term AND c.term <= o.term), elected_ns)) AS before_ns
  FROM in_order o
),
asked AS MATERIALIZED (
  SELECT s.*, min(coalesce(after_ns, before_ns), coalesce((
    SELECT min(p.at_ns) FROM pre_candidacy p
    WHERE p.term > s.previous_term AND p.term <= s.term AND (p.to_ns IS NULL OR p.to_ns >= coalesce(s.after_ns, s.before_ns))
      AND iif(s.after_ns IS NULL, p.node IN (SELECT c.node FROM candidacy c WHERE c.term > s.previous_term AND c.term <= s.term), p.at_ns >= s.lost_ns)
  ), 9e15)) AS first_candidacy_ns
  FROM started s
),
committed AS MATERIALIZED (
  SELECT a.*, iif(previous_leader IS NULL,
    min(first_candidacy_ns, coalesce((SELECT at_ns FROM majority_up), first_candidacy_ns)),
    coalesce(lost_ns, first_candidacy_ns)
  ) AS own_start_ns, (
    SELECT c.at_ns FROM event c INDEXED BY event_by_kind
    WHERE c.kind = 'commit' AND c.at_ns BETWEEN a.elected_ns AND a.until_ns AND c.source = a.leader AND c.incarnation = a.incarnation
      AND c.seq > a.seq AND (c.at_ns < a.until_ns OR (c.at_ns = a.left_ns AND c.seq < a.left_seq)) ORDER BY c.at_ns LIMIT 1
  ) AS first_commit_ns, coalesce(( -- the leader created an entry as soon as it was elected
    SELECT p.step = (SELECT step FROM event e WHERE (e.source, e.incarnation, e.seq) = (a.leader, a.incarnation, a.seq)) FROM proposal p
    WHERE p.source = a.leader AND p.at_ns BETWEEN a.elected_ns AND a.until_ns AND p.seq > a.seq AND coalesce(p.ballot, a.term) = a.term
    ORDER BY p.at_ns, p.seq LIMIT 1
  ), 0) OR coalesce((SELECT writes > 0 FROM client w WHERE w.at_ns < a.elected_ns ORDER BY w.at_ns DESC, w.pos DESC LIMIT 1), 0) AND NOT (
    -- A write was waiting, but none reached this leader within a heartbeat interval.
    (SELECT leader FROM able WHERE pos = a.pos) IS a.leader AND a.elected_ns + (SELECT ns FROM idle_after) < min(a.until_ns, coalesce((
      SELECT min(p.at_ns) FROM proposal p WHERE p.source = a.leader AND p.at_ns >= a.elected_ns AND p.seq > a.seq AND coalesce(p.ballot, a.term) = a.term
    ), (SELECT last_ns FROM idle_after)), coalesce((
      SELECT min(c.at_ns) FROM event c INDEXED BY event_by_kind
      WHERE c.kind = 'commit' AND c.at_ns BETWEEN a.elected_ns AND a.elected_ns + (SELECT ns FROM idle_after) AND c.source = a.leader AND c.seq > a.seq
    ), 9e15))
  ) AS had_to_commit
  FROM asked a
)
SELECT *, number > 2 AND lag(first_commit_ns IS NULL) OVER by_number
  AND (lag(had_to_commit) OVER by_number OR lag(elected_ns) OVER by_number > elected_ns) AS follows_failure
FROM committed WINDOW by_number AS (ORDER BY number);
CREATE INDEX temp.tenure_by_number ON tenure (number);

CREATE TEMP TABLE elected AS
WITH RECURSIVE
-- After a leader that was lost before its first commit, the same failover continues, unless it began after this election.
chain (number, started_ns, noticed_ns) AS (
  SELECT number, own_start_ns, first_candidacy_ns FROM tenure WHERE number = 1
  UNION ALL SELECT t.number,
    iif(t.follows_failure AND max(started_ns, noticed_ns) <= t.elected_ns, started_ns, t.own_start_ns),
    iif(t.follows_failure AND max(started_ns, noticed_ns) <= t.elected_ns, noticed_ns, t.first_candidacy_ns)
  FROM chain c JOIN tenure t ON t.number = c.number + 1
),
failover AS MATERIALIZED (SELECT * FROM chain JOIN tenure USING (number))
SELECT number, term, leader, previous_leader, iif(previous_leader IS NULL, NULL, lost_ns) AS lost_ns, started_ns, noticed_ns AS first_candidacy_ns,
  elected_ns, first_commit_ns,
  (max(started_ns, noticed_ns) - started_ns) / 1e6 AS detection_ms,
  (elected_ns - max(started_ns, noticed_ns)) / 1e6 AS campaign_ms,
  iif(had_to_commit, (first_commit_ns - elected_ns) / 1e6, NULL) AS first_commit_ms,
  (SELECT count(DISTINCT c.term) FROM candidacy c JOIN candidacy rival ON rival.term = c.term AND rival.node <> c.node
    WHERE c.term > previous_term AND c.term < e.term AND max(c.at_ns, rival.at_ns) <= e.elected_ns) AS split_votes,
  leader || '/' || incarnation || '/' || seq AS event,
  CASE WHEN had_to_commit AND first_commit_ns IS NULL AND number = (SELECT max(number) FROM failover) THEN CASE
    WHEN until_ns = 9e15 THEN 'awaiting commit'
    WHEN EXISTS (SELECT 1 FROM loss WHERE back_pos IS NULL) THEN 'failed'
    WHEN until_ns - elected_ns > (SELECT options ->> '$.heartbeatMs' FROM run) * 1e6 THEN 'awaiting commit' -- unless the run ended at once
  END END AS unfinished
FROM failover e ORDER BY number;
