/**
 * The SQL that counts the lost writes of a trace, for `resources/sql/measures.sql`. Trials take their count from the
 * checks, which can also read the disks. The twin `lost-writes` compares the two.
 */
export const LOST_WRITES_SQL = `-- This equals operations.lost of "run --json", except for losses that only the nodes' disks show, because it reads only the trace.
-- It gives a number even where the disks leave the count unknown, and null if the trace does not record logs, commits or clients.
WITH RECURSIVE forced AS MATERIALIZED ( -- a forced new cluster discards the entries from its own index on
  SELECT at_ns AS forced_ns, body ->> '$.index' AS forced_index FROM event WHERE kind = 'configuration' AND body ->> '$.forced'
),
created AS MATERIALIZED (
  SELECT *, min(at_ns) OVER (PARTITION BY id) AS first_ns,
    EXISTS (SELECT 1 FROM forced WHERE forced_ns > at_ns AND forced_index <= log_index) AS is_discarded
  FROM (
    SELECT one.value ->> '$.id' AS id, (body ->> '$.first') + one.key AS log_index, term, at_ns
    FROM event, json_each(body, '$.entries') one WHERE kind IN ('append', 'accept', 'revealed', 'inherited')
  )
),
acknowledged AS MATERIALIZED ( -- by a node, even if the reply did not reach the client
  SELECT body ->> '$.operation' AS id, body ->> '$.index' AS log_index, min(at_ns) AS at_ns, max(kind = 'complete') AS is_received
  FROM event WHERE kind IN ('answer', 'complete') AND body ->> '$.outcome' = 'ok' GROUP BY 1, 2
),
written AS MATERIALIZED (
  SELECT id, c.log_index, term, is_discarded, is_received,
    a.at_ns > min(a.at_ns) OVER same AND a.at_ns = max(a.at_ns) OVER same AS is_last_rival
  FROM acknowledged a JOIN operation USING (id) JOIN created c USING (id)
  WHERE call <> 'get' AND c.log_index = coalesce(a.log_index, c.log_index) AND c.at_ns <= max(a.at_ns, first_ns)
  WINDOW same AS (PARTITION BY c.log_index)
),
final_log AS MATERIALIZED ( -- compacted is the index up to which the node has only a snapshot
  SELECT source AS node, max(CASE kind
    WHEN 'compact' THEN body ->> '$.to'
    WHEN 'snapshot' THEN body ->> '$.index'
    ELSE min(coalesce(body ->> '$.snapshot.index', 0), coalesce((body ->> '$.log[0].first') - 1, 9e15))
  END) AS compacted, iif(kind = 'node-started', 0, coalesce(term, 0)) AS compacted_term
  FROM event JOIN (SELECT source, max(incarnation) AS incarnation FROM event WHERE kind = 'node-started' GROUP BY source) USING (source, incarnation)
  WHERE kind IN ('node-started', 'compact', 'snapshot') AND (kind <> 'snapshot' OR body ->> '$.stage' = 'installed')
    AND ( -- if the logs are inferred from messages, only the most up-to-date one counts
      (SELECT extent FROM coverage WHERE aspect = 'logs') = 'full'
      OR source = (SELECT node FROM entry WHERE to_ns IS NULL ORDER BY term DESC, last DESC LIMIT 1)
    )
  GROUP BY source
),
held AS MATERIALIZED ( -- how many final logs have each term at a write's index; the term is 0 in a snapshot, and null without an entry
  SELECT log_index, CASE WHEN log_index < compacted THEN 0 WHEN log_index = compacted THEN compacted_term ELSE (
    SELECT iif(e.last >= log_index, e.term, NULL) FROM entry e
    WHERE e.node = final_log.node AND e.first <= log_index AND e.to_ns IS NULL ORDER BY e.first DESC LIMIT 1
  ) END AS term, count(*) AS logs
  FROM (SELECT DISTINCT log_index FROM written), final_log GROUP BY 1, 2
),
learned AS ( -- a Paxos node with a planted bug can learn a value that no node proposed
  SELECT body ->> '$.first' AS log_index, body ->> '$.last' AS last, term FROM event WHERE kind = 'choose'
  UNION ALL SELECT log_index + 1, last, term FROM learned WHERE log_index < last
),
contested AS MATERIALIZED (
  SELECT log_index, term FROM (
    SELECT *, count(*) OVER (PARTITION BY log_index) AS terms
    FROM (SELECT log_index, term FROM created WHERE NOT is_discarded UNION SELECT log_index, term FROM learned)
  ) WHERE terms > 1
),
committed AS MATERIALIZED ( -- the contested entries that a node committed
  SELECT DISTINCT log_index, c.term FROM contested c JOIN entry e ON e.term = c.term AND log_index BETWEEN first AND last WHERE EXISTS (
    SELECT 1 FROM event WHERE kind = 'commit' AND at_ns >= from_ns AND at_ns < coalesce(to_ns, 9e15)
      AND source = node AND log_index BETWEEN (body ->> '$.from') + 1 AND body ->> '$.to'
  )
),
compared AS (
  SELECT w.*, h.term AS held_term, c.term IS NOT NULL AS is_overwritten,
    first_value(h.term) OVER (PARTITION BY w.log_index ORDER BY h.term > 0 DESC, logs DESC, h.term DESC) AS kept_term
  FROM written w LEFT JOIN held h USING (log_index) LEFT JOIN committed c ON c.log_index = w.log_index AND c.term <> w.term
),
judged AS ( -- of several writes that were acknowledged at one compacted index, the last one survives
  SELECT min(CASE
    WHEN is_discarded THEN is_received
    WHEN kept_term = term OR (kept_term = 0 AND is_last_rival) THEN 0
    ELSE is_overwritten OR coalesce(held_term NOT IN (0, term), 1)
  END) AS is_lost FROM compared GROUP BY id
)
SELECT CASE
  WHEN EXISTS (SELECT 1 FROM coverage WHERE aspect IN ('logs', 'commits', 'clients') AND extent = 'none') THEN NULL
  WHEN EXISTS (SELECT 1 FROM event WHERE kind = 'forgotten') THEN ( -- events were discarded, so use the count of the live checks
    SELECT iif(one.value ->> '$.verdict' = 'holds', 0, one.value ->> '$.lostWrites') FROM event, json_each(body, '$.rules') one
    WHERE kind = 'verdict' AND one.value ->> '$.rule' = 'acknowledged-never-lost' ORDER BY at_ns DESC LIMIT 1
  )
  ELSE (SELECT count(*) FROM judged WHERE is_lost)
END AS lostWrites`;
