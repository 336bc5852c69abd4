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
