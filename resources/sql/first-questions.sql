-- Messages by type for each node:
SELECT sender AS node, type, count(*) AS messages
FROM message WHERE sent_ns IS NOT NULL
GROUP BY sender, type ORDER BY node, messages DESC;

-- Every change of role:
SELECT at_ns, source AS node, json_extract(body, '$.from') AS old_role, json_extract(body, '$.to') AS new_role,
  json_extract(body, '$.term') AS term, source || '/' || incarnation || '/' || seq AS event
FROM event WHERE kind = 'role' ORDER BY at_ns;
