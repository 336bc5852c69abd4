-- Temporary tables: which leader could commit after each change, and when one was lost. The other two files read them.

CREATE TEMP TABLE change AS
SELECT row_number() OVER (ORDER BY at_ns, source, incarnation, seq) AS pos, at_ns, source, seq, kind, body FROM event
WHERE kind IN ('node-started', 'node-stopped', 'process-exited', 'process-paused', 'process-resumed', 'role', 'term', 'configuration',
  'fault-started', 'fault-ended');

-- What is known of a node from one change to the next: whether it is up, stands still, leads, its term, its configuration.
CREATE TEMP TABLE known AS
WITH stopped AS ( -- by a fault: who else ends in order ends with the run
  SELECT target.value AS node, f.pos AS from_pos,
    coalesce((SELECT min(s.pos) FROM change s WHERE s.kind = 'node-started' AND s.source = target.value AND s.pos > f.pos), 9e15) AS to_pos
  FROM change f, json_each(f.body, '$.targets') AS target WHERE f.kind = 'fault-started' AND json_extract(f.body, '$.type') = 'stop'
),
ended AS (
  SELECT source AS node, pos, 1 AS in_order FROM change WHERE kind = 'node-stopped'
  UNION ALL SELECT json_extract(body, '$.node'), pos, json_extract(body, '$.reason') = 'stopped' FROM change WHERE kind = 'process-exited'
),
said (node, what, pos, value) AS (
  SELECT source, 'up', pos, 1 FROM change WHERE kind = 'node-started'
  UNION ALL SELECT node, 'up', pos, 0 FROM ended e
    WHERE NOT in_order OR EXISTS (SELECT 1 FROM stopped s WHERE s.node = e.node AND e.pos BETWEEN s.from_pos AND s.to_pos)
  UNION ALL SELECT target.value, 'up', pos, 0 FROM change, json_each(body, '$.targets') AS target
    WHERE kind = 'fault-started' AND json_extract(body, '$.type') IN ('kill', 'bit-rot', 'stale-disk', 'wiped-disk')
      AND json_extract(body, '$.parameters.point') IS NULL
  UNION ALL SELECT json_extract(body, '$.node'), 'still', pos, kind = 'process-paused' FROM change
    WHERE kind IN ('process-paused', 'process-resumed', 'process-exited')
  UNION ALL SELECT source, 'leads', pos, kind = 'role' AND json_extract(body, '$.to') = 'leader' FROM change
    WHERE kind IN ('role', 'term', 'node-started')
  UNION ALL SELECT source, 'term', pos, json_extract(body, iif(kind = 'term', '$.to', '$.term')) FROM change
    WHERE kind IN ('role', 'term', 'node-started')
  UNION ALL SELECT source, 'configuration', pos, json_extract(body, '$.configuration') FROM change
    WHERE kind = 'node-started' OR (kind = 'configuration' AND json_extract(body, '$.stage') <> 'committed')
)
SELECT node, what, value, pos AS from_pos, lead(pos, 1, 9e15) OVER (PARTITION BY node, what ORDER BY pos) AS to_pos FROM said;
CREATE INDEX temp.known_by_what ON known (what, node, from_pos);

-- Links on which nothing passes, or not what a leader needs to commit.
CREATE TEMP TABLE cut AS
SELECT link.value AS link, f.pos AS from_pos,
  coalesce((SELECT min(e.pos) FROM change e
    WHERE e.kind = 'fault-ended' AND json_extract(e.body, '$.fault') = json_extract(f.body, '$.fault')), 9e15) AS to_pos,
  coalesce(json_extract(f.body, '$.parameters.messages'), '["AppendEntries","AppendEntriesReply"]') AS messages
FROM change f, json_each(f.body, '$.targets') AS link
WHERE f.kind = 'fault-started' AND (json_extract(f.body, '$.type') IN ('partition', 'clog', 'hold', 'half-open')
  OR (json_extract(f.body, '$.type') IN ('loss', 'corrupt') AND json_extract(f.body, '$.parameters.share') = 1));

-- After each change, the leader that can commit, if there is one.
CREATE TEMP TABLE able AS
WITH office AS (
  SELECT c.pos, l.node AS leader, t.value AS term,
    coalesce(json_extract(s.value, '$.voters'), (SELECT nodes FROM run)) AS voters, coalesce(json_extract(s.value, '$.outgoing'), '[]') AS outgoing
  FROM change c
  JOIN known l ON l.what = 'leads' AND l.value AND c.pos >= l.from_pos AND c.pos < l.to_pos
  JOIN known t ON t.what = 'term' AND t.node = l.node AND c.pos >= t.from_pos AND c.pos < t.to_pos
  LEFT JOIN known s ON s.what = 'configuration' AND s.node = l.node AND c.pos >= s.from_pos AND c.pos < s.to_pos
  WHERE t.value >= (SELECT max(json_extract(w.body, '$.term')) FROM change w
    WHERE w.pos <= c.pos AND w.kind = 'role' AND json_extract(w.body, '$.to') = 'leader')
),
reached AS (
  SELECT o.pos, o.leader, u.node FROM office o
  JOIN known u ON u.what = 'up' AND u.value AND o.pos >= u.from_pos AND o.pos < u.to_pos
  JOIN known t ON t.what = 'term' AND t.node = u.node AND o.pos >= t.from_pos AND o.pos < t.to_pos AND t.value <= o.term
  WHERE NOT EXISTS (SELECT 1 FROM known s
      WHERE s.what = 'still' AND s.value AND s.node = u.node AND o.pos >= s.from_pos AND o.pos < s.to_pos)
    AND NOT EXISTS (SELECT 1 FROM cut x WHERE o.pos >= x.from_pos AND o.pos < x.to_pos AND (
      (x.link = o.leader || '>' || u.node AND (x.messages LIKE '%"AppendEntries"%' OR x.messages LIKE '%"Accept"%'))
      OR (x.link = u.node || '>' || o.leader AND (x.messages LIKE '%"AppendEntriesReply"%' OR x.messages LIKE '%"Accepted"%'))))
)
SELECT c.pos, c.at_ns, (
  SELECT o.leader FROM office o
  WHERE o.pos = c.pos AND EXISTS (SELECT 1 FROM reached r WHERE r.pos = o.pos AND r.leader = o.leader AND r.node = o.leader)
    AND NOT EXISTS (
      SELECT 1 FROM (SELECT o.voters AS half UNION ALL SELECT o.outgoing) WHERE json_array_length(half) > 0 AND coalesce(
        nullif((SELECT json_extract(options, '$.quorums.accept') FROM run), 0), json_array_length(half) / 2 + 1
      ) > (
        SELECT count(*) FROM json_each(half) AS voter JOIN reached r ON r.pos = o.pos AND r.leader = o.leader AND r.node = voter.value
      )
    )
) AS leader FROM change c;
CREATE INDEX temp.able_by_pos ON able (pos, leader);

-- When a leader was lost, who it was, and when one could commit again; and what was committed meanwhile all the same.
CREATE TEMP TABLE loss AS
WITH lost AS (
  SELECT a.pos, a.at_ns, b.leader, (SELECT min(n.pos) FROM able n WHERE n.pos > a.pos AND n.leader IS NOT NULL) AS back_pos
  FROM able a JOIN able b ON b.pos = a.pos - 1 WHERE a.leader IS NULL AND b.leader IS NOT NULL
)
SELECT l.*, (SELECT at_ns FROM change WHERE pos = back_pos) AS back_ns FROM lost l;
CREATE TEMP TABLE late AS
SELECT l.pos, c.source, c.at_ns FROM loss l JOIN event c ON c.kind = 'commit' AND c.at_ns >= l.at_ns AND c.at_ns < coalesce(l.back_ns, 9e15)
WHERE EXISTS (SELECT 1 FROM known k JOIN change f ON f.pos = k.from_pos LEFT JOIN change t ON t.pos = k.to_pos
  WHERE k.what = 'leads' AND k.value AND k.node = c.source AND f.at_ns <= c.at_ns
    AND (coalesce(t.at_ns, 9e15) > c.at_ns OR (t.at_ns = c.at_ns AND t.source = c.source AND t.seq > c.seq)));

-- How long clients waited for writes.
CREATE TEMP TABLE completed AS
SELECT json_extract(body, '$.operation') AS operation, at_ns FROM event WHERE kind = 'complete';
CREATE INDEX temp.completed_by_operation ON completed (operation, at_ns);
CREATE TEMP TABLE awaited AS
SELECT at_ns AS from_ns, coalesce(
  (SELECT min(c.at_ns) FROM completed c WHERE c.operation = json_extract(body, '$.operation')), 9e15
) AS to_ns
FROM event WHERE kind = 'invoke' AND json_extract(body, '$.call') <> 'get';
