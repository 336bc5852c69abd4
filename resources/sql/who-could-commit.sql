-- Builds temporary tables of which leader could commit after each change, and when a leader was lost.
-- `elections.sql` and `leaderless.sql` read them. Every lookup uses an index, so the time is linear in the
-- run's length.

-- The events that can change who can commit, numbered in trace order. Two lines apply only to traces from before version 6.
CREATE TEMP TABLE change (pos INTEGER PRIMARY KEY, at_ns INTEGER, source TEXT, incarnation INTEGER, seq INTEGER, kind TEXT, body TEXT);
INSERT INTO change (at_ns, source, incarnation, seq, kind, body)
SELECT * FROM (
  SELECT at_ns, source, incarnation, seq, kind, body FROM event
  WHERE kind IN ('node-started', 'node-stopped', 'process-exited', 'process-paused', 'process-resumed', 'role', 'term', 'configuration',
    'fault-started', 'fault-ended', 'fault-applied', 'fault-lifted', 'release')
  UNION ALL SELECT lifted_ns, 'lab', 0, 0, 'fault-ended', json_object('fault', id) FROM fault -- older traces: the inferred end of a fault
  WHERE lifted_ns IS NOT NULL AND applied_ns IS NULL
)
WHERE kind NOT LIKE 'fault-%' OR body ->> '$.fault' NOT IN ( -- faults on messages that neither commits nor heartbeats need
  SELECT id FROM fault WHERE json_type(parameters, '$.messages') = 'array' AND NOT EXISTS (
    SELECT 1 FROM json_each(parameters, '$.messages')
    WHERE value IN ('AppendEntries', 'AppendEntriesReply', 'Accept', 'Accepted', 'Heartbeat', 'HeartbeatReply', 'Prepare', 'Promise')))
ORDER BY at_ns,
  iif((SELECT body ->> '$.simulated' FROM event WHERE kind = 'run-started') IS NULL, 0, -- older traces: the lab reacted within the same nanosecond
    CASE WHEN kind = 'node-started' THEN 2 WHEN source = 'lab' THEN 1 ELSE 0 END),
  source, incarnation, seq;
CREATE INDEX temp.change_by_kind ON change (kind, source, pos);
CREATE INDEX temp.change_by_id ON change (source, incarnation, seq);

CREATE TEMP TABLE fault_change AS
SELECT CAST(body ->> '$.fault' AS TEXT) AS fault, kind, source, pos FROM change WHERE kind IN ('fault-ended', 'fault-applied', 'fault-lifted');
CREATE INDEX temp.fault_change_by_fault ON fault_change (fault, kind, source, pos);

-- Links on which entries or replies cannot pass, from when the receiver applied the fault until it lifted the fault.
CREATE TEMP TABLE cut AS
WITH link AS (
  SELECT f.pos, f.body, CAST(f.body ->> '$.fault' AS TEXT) AS fault, target.value AS link,
    substr(target.value, instr(target.value, '>') + 1) AS receiver
  FROM change f, json_each(f.body, '$.targets') AS target
  WHERE f.kind = 'fault-started' AND (f.body ->> '$.type' IN ('partition', 'clog', 'hold', 'half-open')
    OR (f.body ->> '$.type' IN ('loss', 'corrupt') AND f.body ->> '$.parameters.share' = 1))
),
needed (what, raft, paxos) AS (VALUES ('entries cut', 'AppendEntries', 'Accept'), ('replies cut', 'AppendEntriesReply', 'Accepted'))
SELECT what, link,
  iif(receiver IN (SELECT value FROM json_each(body, '$.confirmedBy')),
    (SELECT min(pos) FROM fault_change c WHERE c.fault = l.fault AND c.kind = 'fault-applied' AND c.source = receiver), l.pos) AS from_pos,
  coalesce((SELECT min(pos) FROM fault_change c
    WHERE c.fault = l.fault AND (c.kind = 'fault-ended' OR (c.kind = 'fault-lifted' AND c.source = receiver))), 9e15) AS to_pos
FROM link l, needed
WHERE body ->> '$.parameters.messages' IS NULL
  OR EXISTS (SELECT 1 FROM json_each(body, '$.parameters.messages') WHERE value IN (raft, paxos));

-- The value of each fact from `pos` on: whether a node is up, is paused or leads, its term and configuration, and how many faults cut a link.
CREATE TEMP TABLE known (what TEXT, subject TEXT, pos INTEGER, value, PRIMARY KEY (what, subject, pos)) WITHOUT ROWID;
INSERT OR REPLACE INTO known
SELECT 'stopping', source, pos, 0 FROM change WHERE kind = 'node-started'
UNION ALL SELECT 'stopping', target.value, pos, 1 FROM change, json_each(body, '$.targets') AS target
  WHERE kind = 'fault-started' AND body ->> '$.type' = 'stop';
INSERT OR REPLACE INTO known
WITH ended AS (
  SELECT source AS node, pos, 1 AS is_graceful FROM change WHERE kind = 'node-stopped'
  UNION ALL SELECT body ->> '$.node', pos, body ->> '$.reason' = 'stopped' FROM change WHERE kind = 'process-exited'
),
down AS ( -- a graceful shutdown counts only if a fault caused it; otherwise the run is ending
  SELECT node, pos FROM ended e WHERE NOT is_graceful
    OR (SELECT value FROM known WHERE what = 'stopping' AND subject = e.node AND pos <= e.pos ORDER BY pos DESC LIMIT 1)
  UNION ALL SELECT target.value, pos FROM change, json_each(body, '$.targets') AS target
    WHERE kind = 'fault-started' AND body ->> '$.type' IN ('kill', 'bit-rot', 'stale-disk', 'wiped-disk') AND body ->> '$.parameters.point' IS NULL
),
cut_change AS (
  SELECT what, link, from_pos AS pos, 1 AS step FROM cut WHERE from_pos < to_pos
  UNION ALL SELECT what, link, to_pos, -1 FROM cut WHERE from_pos < to_pos
)
SELECT 'up', source, pos, 1 FROM change WHERE kind = 'node-started'
UNION ALL SELECT 'up', node, pos, 0 FROM down
UNION ALL SELECT 'paused', body ->> '$.node', pos, kind = 'process-paused' FROM change WHERE kind IN ('process-paused', 'process-resumed')
UNION ALL SELECT 'paused', source, pos, 0 FROM change WHERE kind = 'node-started'
UNION ALL SELECT 'leads', source, pos, kind = 'role' AND body ->> '$.to' = 'leader' FROM change WHERE kind IN ('role', 'term', 'node-started')
UNION ALL SELECT 'term', source, pos, body ->> iif(kind = 'term', '$.to', '$.term') FROM change WHERE kind IN ('role', 'term', 'node-started')
UNION ALL SELECT 'configuration', source, pos, body ->> '$.configuration' FROM change
  WHERE kind = 'node-started' OR (kind = 'configuration' AND body ->> '$.stage' <> 'committed')
UNION ALL SELECT 'term won', '', pos, max(body ->> '$.term') OVER (ORDER BY pos) FROM change WHERE kind = 'role' AND body ->> '$.to' = 'leader'
UNION ALL SELECT what, link, pos, sum(step) OVER (PARTITION BY what, link ORDER BY pos) FROM cut_change;

-- Each period in which a node was leader.
CREATE TEMP TABLE office AS
SELECT o.leader, o.pos, coalesce(o.to_pos, 9e15) AS to_pos, c.incarnation, c.seq, c.at_ns AS elected_ns, c.body ->> '$.term' AS term,
  coalesce(t.at_ns, 9e15) AS left_ns, t.seq AS left_seq
FROM (SELECT subject AS leader, pos, value, lead(pos) OVER (PARTITION BY subject ORDER BY pos) AS to_pos FROM known WHERE what = 'leads') o
JOIN change c ON c.pos = o.pos LEFT JOIN change t ON t.pos = o.to_pos WHERE o.value;
CREATE INDEX temp.office_by_leader ON office (leader, elected_ns, pos);
CREATE INDEX temp.office_by_pos ON office (pos);

-- After each change, the leader that can commit, if there is one.
CREATE TEMP TABLE able (pos INTEGER PRIMARY KEY, at_ns INTEGER, leader TEXT);
INSERT INTO able SELECT pos, at_ns, NULL FROM change;
INSERT OR REPLACE INTO able
WITH latest AS MATERIALIZED (
  SELECT c.pos, c.at_ns, o.leader, o.term,
    (SELECT value FROM known WHERE what = 'configuration' AND subject = o.leader AND pos <= c.pos ORDER BY pos DESC LIMIT 1) AS configuration
  FROM office o CROSS JOIN change c ON c.pos >= o.pos AND c.pos < o.to_pos
  WHERE o.term >= (SELECT value FROM known WHERE what = 'term won' AND subject = '' AND pos <= c.pos ORDER BY pos DESC LIMIT 1)
    AND (SELECT value FROM known WHERE what = 'up' AND subject = o.leader AND pos <= c.pos ORDER BY pos DESC LIMIT 1)
    AND NOT (SELECT value FROM known WHERE what = 'paused' AND subject = o.leader AND pos <= c.pos ORDER BY pos DESC LIMIT 1)
)
SELECT pos, at_ns, leader FROM latest l WHERE NOT EXISTS (
  SELECT 1 FROM (SELECT coalesce(configuration ->> '$.voters', (SELECT nodes FROM run)) AS half UNION ALL SELECT configuration ->> '$.outgoing')
  WHERE json_array_length(half) > 0 AND coalesce(nullif((SELECT options ->> '$.quorums.accept' FROM run), 0), json_array_length(half) / 2 + 1) > (
    SELECT count(*) FROM json_each(half) AS v WHERE v.value = leader OR (
      (SELECT k.value FROM known k WHERE what = 'up' AND subject = v.value AND pos <= l.pos ORDER BY pos DESC LIMIT 1)
      AND NOT (SELECT k.value FROM known k WHERE what = 'paused' AND subject = v.value AND pos <= l.pos ORDER BY pos DESC LIMIT 1)
      AND (SELECT k.value FROM known k WHERE what = 'term' AND subject = v.value AND pos <= l.pos ORDER BY pos DESC LIMIT 1) <= term
      AND coalesce((SELECT k.value FROM known k WHERE what = 'entries cut' AND subject = leader || '>' || v.value AND pos <= l.pos
        ORDER BY pos DESC LIMIT 1), 0) = 0
      AND coalesce((SELECT k.value FROM known k WHERE what = 'replies cut' AND subject = v.value || '>' || leader AND pos <= l.pos
        ORDER BY pos DESC LIMIT 1), 0) = 0)
  )
);

-- The entries that leaders created or, in Paxos, proposed again.
CREATE TEMP TABLE proposal AS
SELECT source, at_ns, seq, step, body ->> '$.last' AS last, body ->> '$.ballot' AS ballot FROM event
WHERE kind = 'accept' OR (kind = 'append' AND body ->> '$.entries' IS NOT NULL);
CREATE INDEX temp.proposal_by_source ON proposal (source, at_ns, seq);

-- For the lab's own nodes, a waiting write counts as the leader's work only if it reaches the leader within `ns`.
-- The trace shows that a leader stayed idle only until `last_ns`.
CREATE TEMP TABLE idle_after AS SELECT iif(
  EXISTS (SELECT 1 FROM change WHERE kind = 'role' AND body ->> '$.via' IS NOT NULL), 9e15, coalesce((options ->> '$.heartbeatMs') * 1e6, 9e15)
) AS ns, max((SELECT max(at_ns) FROM change), coalesce((
  SELECT max(at_ns) FROM event WHERE kind IN ('deliver', 'invoke', 'complete', 'request', 'commit', 'apply', 'tally', 'run-stopped')
), 0)) AS last_ns FROM run;

-- When a leader was lost, which one it was, when a leader could commit again, and when one was lost next.
CREATE TEMP TABLE loss AS
WITH switch AS (
  SELECT * FROM (SELECT *, lag(leader) OVER (ORDER BY pos) AS before FROM able) WHERE (leader IS NULL) <> (before IS NULL)
)
SELECT pos, at_ns, at_ns AS since_ns, leader, able_ns, back_pos, back_ns, next_ns FROM (
  SELECT pos, at_ns, before AS leader, lag(at_ns) OVER later AS able_ns, lead(pos) OVER later AS back_pos, lead(at_ns) OVER later AS back_ns, lead(at_ns, 2) OVER later AS next_ns
  FROM switch WINDOW later AS (ORDER BY pos)
) WHERE leader IS NOT NULL;
CREATE INDEX temp.loss_by_pos ON loss (pos);

-- A leader that stepped down or was deposed after it had waited for a commit for more than one heartbeat
-- interval was lost when that wait began, or with a fault that began within one interval of it.
WITH deposed AS MATERIALIZED (
  SELECT l.*, (SELECT options ->> '$.heartbeatMs' FROM run) * 1e6 AS heartbeat_ns,
    (SELECT max(elected_ns) FROM office o WHERE o.leader = l.leader AND o.elected_ns <= l.at_ns) AS elected_ns
  FROM loss l JOIN change c ON c.pos = l.pos WHERE c.kind IN ('role', 'term')
),
progress AS MATERIALIZED (
  SELECT d.*, coalesce(c.at_ns, 0) AS committed_ns, coalesce(c.body ->> '$.to', 0) AS committed FROM deposed d LEFT JOIN event c ON c.key = (
    SELECT key FROM event e INDEXED BY event_by_kind
    WHERE e.kind = 'commit' AND e.at_ns BETWEEN d.elected_ns AND d.at_ns AND e.source = d.leader
      AND (SELECT (e.at_ns, e.source, e.seq) < (x.at_ns, x.source, x.seq) FROM change x WHERE x.pos = d.pos)
    ORDER BY e.at_ns DESC, e.seq DESC LIMIT 1
  )
),
waiting AS MATERIALIZED (
  SELECT pos, at_ns, heartbeat_ns, max(able_ns, committed_ns, (
    SELECT min(p.at_ns) FROM proposal p WHERE p.source = leader AND p.at_ns BETWEEN elected_ns AND progress.at_ns AND p.last > committed
  ), ( -- a transfer of leadership ends the wait
    SELECT coalesce(max(t.at_ns), 0) FROM event t INDEXED BY event_by_kind
    WHERE t.kind = 'transfer' AND t.at_ns BETWEEN elected_ns AND progress.at_ns AND t.source = leader AND t.body ->> '$.stage' = 'timeout-now'
  )) AS from_ns FROM progress
)
UPDATE loss SET since_ns = coalesce((
  SELECT min(f.at_ns) FROM change f WHERE f.kind = 'fault-started' AND f.at_ns BETWEEN w.from_ns AND w.from_ns + w.heartbeat_ns
), w.from_ns) FROM waiting w WHERE w.pos = loss.pos AND w.at_ns - w.from_ns > w.heartbeat_ns;

-- If such a leader had not heard from a quorum for 1.4 heartbeat intervals, it was lost at its last contact at the latest,
-- or with a fault that began within one interval of it. The loss of a leader that slept dates from the last fault on that
-- leader or on its links to half of the nodes.
WITH deposed AS MATERIALIZED (
  SELECT l.*, o.elected_ns, o.term, (SELECT options ->> '$.heartbeatMs' FROM run) * 1e6 AS heartbeat_ns,
    (SELECT value FROM known WHERE what = 'configuration' AND subject = l.leader AND pos <= l.pos ORDER BY pos DESC LIMIT 1) AS configuration
  FROM loss l JOIN change c ON c.pos = l.pos
  JOIN office o ON o.pos = (SELECT pos FROM office WHERE leader = l.leader AND elected_ns <= l.at_ns ORDER BY elected_ns DESC, pos DESC LIMIT 1)
  WHERE c.kind IN ('role', 'term')
),
seen AS MATERIALIZED ( -- the latest reply of each follower, and the leader's latest event of each other kind
  SELECT d.pos, e.kind, iif(e.kind = 'deliver', e.body ->> '$.from', NULL) AS follower, max(e.at_ns) AS at_ns
  FROM deposed d CROSS JOIN event e INDEXED BY event_by_kind
  WHERE e.kind IN ('deliver', 'commit', 'transfer', 'sleep', 'wake') AND e.at_ns BETWEEN d.elected_ns AND d.at_ns AND e.source = d.leader
    AND (SELECT (e.at_ns, e.source, e.seq) < (x.at_ns, x.source, x.seq) FROM change x WHERE x.pos = d.pos)
    AND (e.kind <> 'deliver' OR (e.body ->> '$.term' = d.term AND e.body ->> '$.type' IN ('AppendEntriesReply', 'Accepted', 'HeartbeatReply')))
    AND (e.kind <> 'transfer' OR e.body ->> '$.stage' = 'timeout-now')
  GROUP BY 1, 2, 3
),
contact AS MATERIALIZED (
  SELECT d.pos, d.at_ns, heartbeat_ns,
    (SELECT iif(kind = 'sleep', 9e15, at_ns) FROM seen s WHERE s.pos = d.pos AND kind IN ('sleep', 'wake') ORDER BY at_ns DESC LIMIT 1) AS woke_ns,
    max(able_ns, (SELECT coalesce(max(at_ns), 0) FROM seen s WHERE s.pos = d.pos AND kind IN ('commit', 'transfer')), (
      SELECT max(r.at_ns) FROM seen r WHERE r.pos = d.pos AND r.kind = 'deliver' AND NOT EXISTS (
        SELECT 1 FROM (SELECT coalesce(configuration ->> '$.voters', (SELECT nodes FROM run)) AS half UNION ALL SELECT configuration ->> '$.outgoing')
        WHERE json_array_length(half) > 0 AND coalesce(nullif((SELECT options ->> '$.quorums.accept' FROM run), 0), json_array_length(half) / 2 + 1) > (
          SELECT count(*) FROM json_each(half) AS v
          WHERE v.value = d.leader OR EXISTS (SELECT 1 FROM seen s WHERE s.pos = d.pos AND s.follower = v.value AND s.at_ns >= r.at_ns)
        )
      )
    )) AS from_ns
  FROM deposed d
)
UPDATE loss SET since_ns = min(since_ns, (
  SELECT iif(c.woke_ns > c.from_ns, coalesce(max(f.at_ns), c.at_ns), coalesce(min(f.at_ns) FILTER (WHERE f.at_ns <= c.from_ns + c.heartbeat_ns), c.from_ns))
  FROM change f WHERE f.kind = 'fault-started' AND f.at_ns BETWEEN c.from_ns AND c.at_ns AND (coalesce(c.woke_ns, 0) <= c.from_ns OR (
    SELECT max(t.value = loss.leader) OR 2 * count(DISTINCT n.value) >= (SELECT json_array_length(nodes) FROM run)
    FROM json_each(f.body, '$.targets') t LEFT JOIN json_each((SELECT nodes FROM run)) n
      ON t.value IN (loss.leader || '>' || n.value, n.value || '>' || loss.leader)
  ))
)) FROM contact c WHERE c.pos = loss.pos AND c.at_ns - c.from_ns > 1.4 * c.heartbeat_ns;

-- Commits after a loss, caused by replies already in flight. They count until a node resumes, a fault ends or
-- a message is released.
CREATE TEMP TABLE late AS
SELECT l.pos, c.at_ns FROM (
  SELECT pos, at_ns, coalesce((
    SELECT r.at_ns FROM change r NOT INDEXED WHERE r.pos > loss.pos AND r.pos < coalesce(back_pos, 9e15)
      AND r.kind IN ('process-resumed', 'fault-lifted', 'fault-ended', 'release') ORDER BY r.pos LIMIT 1
  ), back_ns, 9e15) AS until_ns FROM loss
) l CROSS JOIN event c ON c.kind = 'commit' AND c.at_ns >= l.at_ns AND c.at_ns < l.until_ns
WHERE (SELECT (c.at_ns, c.seq) < (left_ns, left_seq) FROM office WHERE leader = c.source AND elected_ns <= c.at_ns ORDER BY elected_ns DESC, pos DESC LIMIT 1);
CREATE INDEX temp.late_by_loss ON late (pos, at_ns);

-- After each invocation or completion: how many writes are in flight.
CREATE TEMP TABLE invoked (operation TEXT PRIMARY KEY, is_write INTEGER);
INSERT OR IGNORE INTO invoked SELECT body ->> '$.operation', body ->> '$.call' <> 'get' FROM event WHERE kind = 'invoke';
CREATE TEMP TABLE client AS
SELECT row_number() OVER so_far AS pos, at_ns, total(iif(kind = 'invoke', 1, -1) * is_write) OVER so_far AS writes
FROM event LEFT JOIN invoked ON operation = body ->> '$.operation' WHERE kind IN ('invoke', 'complete')
WINDOW so_far AS (ORDER BY at_ns, incarnation, seq);
CREATE INDEX temp.client_by_time ON client (at_ns, pos);
