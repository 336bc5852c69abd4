WITH
since AS (
  SELECT l.*, (SELECT coalesce(max(x.at_ns), l.at_ns) FROM late x WHERE x.pos = l.pos) AS from_ns, (
    SELECT count(*) FROM change c WHERE c.kind = 'role' AND json_extract(c.body, '$.to') = 'leader'
      AND c.pos > l.pos AND c.pos <= coalesce(l.back_pos, 9e15)
  ) AS elections, (SELECT min(n.at_ns) FROM loss n WHERE n.pos > l.pos) AS next_ns
  FROM loss l
),
regained AS ( -- the same leader, without an election; whether it had anything to commit; what it committed next
  SELECT s.*, (
    SELECT max(json_extract(e.body, '$.last')) FROM event e
    WHERE e.kind = 'append' AND e.source = s.leader AND e.at_ns <= s.back_ns AND json_extract(e.body, '$.entries') IS NOT NULL
  ) > (
    SELECT coalesce(max(json_extract(e.body, '$.to')), 0) FROM event e WHERE e.kind = 'commit' AND e.source = s.leader AND e.at_ns < s.back_ns
  ) OR EXISTS (SELECT 1 FROM awaited w WHERE w.from_ns < s.back_ns AND w.to_ns >= s.back_ns) AS had_to_commit, (
    SELECT min(e.at_ns) FROM event e
    WHERE e.kind = 'commit' AND e.source = s.leader AND e.at_ns >= s.back_ns AND e.at_ns < coalesce(s.next_ns, 9e15)
  ) AS committed_ns
  FROM since s WHERE s.elections = 0 AND s.back_pos IS NOT NULL
),
wait AS ( -- from the last commit of the lost leader to the end, and up to each commit that it made while it seemed lost
  SELECT pos, from_ns, iif(had_to_commit, coalesce(committed_ns, iif(next_ns IS NULL, NULL, back_ns)), back_ns) AS to_ns, leader,
    CASE WHEN had_to_commit AND committed_ns IS NOT NULL THEN 'commit' WHEN had_to_commit AND next_ns IS NULL THEN NULL ELSE 'quorum' END AS ended_by
  FROM regained
  UNION ALL
  SELECT r.pos, lag(x.at_ns, 1, r.at_ns) OVER (PARTITION BY r.pos ORDER BY x.at_ns), x.at_ns, r.leader, 'commit'
  FROM regained r JOIN late x ON x.pos = r.pos
),
longest AS (
  SELECT *, row_number() OVER (PARTITION BY pos ORDER BY to_ns - from_ns DESC NULLS FIRST, from_ns DESC) AS place FROM wait
),
stretch AS (
  SELECT from_ns, to_ns, leader, ended_by, NULL AS election FROM longest WHERE place = 1
  UNION ALL
  SELECT from_ns, NULL, iif(elections = 0, leader, NULL), NULL, NULL FROM since WHERE back_pos IS NULL
  UNION ALL
  SELECT started_ns, iif(is_to_commit, NULL, iif(first_commit_ms IS NULL, elected_ns, first_commit_ns)), previous_leader,
    iif(is_to_commit, NULL, iif(first_commit_ms IS NULL, 'election', 'commit')), number
  FROM elected WHERE number > 1
)
SELECT * FROM stretch s
WHERE NOT EXISTS (SELECT 1 FROM stretch t WHERE t.from_ns = s.from_ns AND coalesce(t.election, 1e9) > coalesce(s.election, 1e9))
  AND (s.election IS NOT NULL OR NOT EXISTS (SELECT 1 FROM stretch t WHERE t.election IS NOT NULL AND t.from_ns < s.from_ns AND t.to_ns > s.from_ns))
ORDER BY from_ns;
