WITH
since AS MATERIALIZED (
  SELECT l.*, coalesce((SELECT max(x.at_ns) FROM late x WHERE x.pos = l.pos), l.since_ns) AS from_ns,
    (SELECT count(*) FROM office o WHERE o.pos > l.pos AND o.pos <= coalesce(l.back_pos, 9e15)) AS elections,
    (SELECT max(o.elected_ns) FROM office o WHERE o.leader = l.leader AND o.elected_ns <= l.at_ns) AS elected_ns
  FROM loss l
),
regained AS MATERIALIZED ( -- the same leader regained its quorum: whether it had anything to commit, and when it next committed
  SELECT s.*, (
    SELECT p.last FROM proposal p WHERE p.source = s.leader AND p.at_ns BETWEEN s.elected_ns AND s.back_ns ORDER BY p.at_ns DESC, p.seq DESC LIMIT 1
  ) > coalesce((
    SELECT e.body ->> '$.to' FROM event e INDEXED BY event_by_kind
    WHERE e.kind = 'commit' AND e.at_ns >= s.elected_ns AND e.at_ns < s.back_ns AND e.source = s.leader ORDER BY e.at_ns DESC, e.seq DESC LIMIT 1
  ), 0) OR (SELECT writes > 0 FROM client w WHERE w.at_ns < s.back_ns ORDER BY w.at_ns DESC, w.pos DESC LIMIT 1)
  AND s.back_ns + (SELECT ns FROM idle_after) >= min(coalesce(s.next_ns, 9e15), coalesce((
    SELECT min(p.at_ns) FROM proposal p WHERE p.source = s.leader AND p.at_ns >= s.back_ns
  ), (SELECT last_ns FROM idle_after))) AS had_to_commit, (
    SELECT e.at_ns FROM event e INDEXED BY event_by_kind
    WHERE e.kind = 'commit' AND e.at_ns >= s.back_ns AND e.at_ns <= coalesce(s.next_ns, 9e15) AND e.source = s.leader ORDER BY e.at_ns LIMIT 1
  ) AS committed_ns
  FROM since s WHERE s.elections = 0 AND s.back_pos IS NOT NULL
),
idle AS MATERIALIZED ( -- the run ended, and that leader had heard from a quorum again and had no entry to commit
  SELECT pos FROM (
    SELECT r.*,
      (SELECT value FROM known WHERE what = 'configuration' AND subject = r.leader ORDER BY pos DESC LIMIT 1) AS configuration,
      (SELECT value FROM known WHERE what = 'term' AND subject = r.leader ORDER BY pos DESC LIMIT 1) AS term
    FROM regained r WHERE committed_ns IS NULL AND next_ns IS NULL AND EXISTS (SELECT 1 FROM event WHERE kind = 'run-stopped')
  ) r WHERE (SELECT coalesce(max(p.last), 0) FROM proposal p WHERE p.source = r.leader AND p.at_ns >= r.elected_ns) <= (
    SELECT coalesce(max(e.body ->> '$.to'), 0) FROM event e INDEXED BY event_by_kind
    WHERE e.kind = 'commit' AND e.at_ns >= r.elected_ns AND e.source = r.leader
  ) AND NOT EXISTS (
    SELECT 1 FROM (SELECT coalesce(configuration ->> '$.voters', (SELECT nodes FROM run)) AS half UNION ALL SELECT configuration ->> '$.outgoing')
    WHERE json_array_length(half) > 0 AND coalesce(nullif((SELECT options ->> '$.quorums.accept' FROM run), 0), json_array_length(half) / 2 + 1) > (
      SELECT count(*) FROM json_each(half) AS v WHERE EXISTS (
        SELECT 1 FROM event e INDEXED BY event_by_kind
        WHERE e.kind = 'deliver' AND e.at_ns > r.back_ns AND e.source = r.leader AND v.value IN (r.leader, e.body ->> '$.from')
          AND e.body ->> '$.term' = r.term AND e.body ->> '$.type' IN ('AppendEntriesReply', 'Accepted', 'HeartbeatReply')
      )
    )
  )
),
period AS (
  SELECT from_ns, iif(had_to_commit, coalesce(committed_ns, iif(next_ns IS NULL, NULL, back_ns)), back_ns) AS to_ns, leader,
    CASE WHEN had_to_commit AND committed_ns IS NOT NULL THEN 'commit' WHEN had_to_commit AND next_ns IS NULL THEN NULL ELSE 'quorum' END AS ended_by,
    NULL AS election, 0 AS has_failed
  FROM regained WHERE pos NOT IN idle
  UNION ALL
  SELECT from_ns, back_ns, leader, 'quorum', NULL, 0 FROM regained WHERE pos IN idle
  UNION ALL
  SELECT from_ns, NULL, iif(elections = 0, leader, NULL), NULL, NULL, 0 FROM since WHERE back_pos IS NULL
  UNION ALL
  SELECT started_ns, iif(unfinished IS NOT NULL, NULL, iif(first_commit_ms IS NULL, elected_ns, first_commit_ns)),
    previous_leader,
    iif(unfinished IS NOT NULL, NULL, iif(first_commit_ms IS NULL, 'election', 'commit')), number, unfinished = 'failed'
  FROM elected WHERE number > 1
),
ranked AS ( -- keep the last of several periods with the same start; a loss before a new leader's first commit belongs to its election
  SELECT *, row_number() OVER (PARTITION BY from_ns ORDER BY election DESC NULLS FIRST) AS place,
    first_value(leader) OVER (PARTITION BY from_ns ORDER BY election NULLS LAST) AS lost_leader,
    max(iif(election IS NULL, NULL, coalesce(to_ns, 9e15))) OVER (ORDER BY from_ns GROUPS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS election_to_ns
  FROM period
)
SELECT from_ns, to_ns, lost_leader AS leader, ended_by, iif(has_failed, NULL, election) AS election FROM ranked
WHERE place = 1 AND (election IS NOT NULL OR coalesce(election_to_ns, 0) <= from_ns) ORDER BY from_ns;
