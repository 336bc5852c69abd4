/** The SQL that defines the measures, using the trace's tables and the views below. */
import {
  CATCH_UP_TYPES,
  CHAIN_START_KINDS,
  ELECTION_START_NS,
  HAS_APPLIED_ENTRY,
  IS_ACKNOWLEDGED_WRITE,
  IS_LOG_CHANGE_OR_WRITE,
  IS_MESSAGE_OF_ELECTION,
  IS_RESTART,
  STARTS_WITHOUT_ENTRY,
} from '../../trace/reader/queries/costs/cost-sql.ts';
import { LATENCY_SQL, LONGEST_WAIT_SQL, WINDOW_VIEWS_SQL } from './client-sql.ts';
import { LOST_WRITES_SQL } from './lost-writes-sql.ts';

/**
 * SQL views shared by the queries that compute measures. The views exclude the history that builds given logs, and
 * the cluster's shutdown after the scenario's last step.
 */
export const MEASURE_VIEWS_SQL = `CREATE TEMP VIEW trial_time AS SELECT
  coalesce(min(at_ns) FILTER (WHERE body ->> '$.command.kind' = 'logs-built'), 0) AS begin_ns,
  coalesce(min(at_ns) FILTER (WHERE kind = 'operator' AND body ->> '$.command.kind' = 'end'), (SELECT duration_ns FROM run)) AS end_ns
FROM event WHERE kind = 'operator';
CREATE TEMP VIEW trial AS SELECT * FROM event WHERE at_ns BETWEEN (SELECT begin_ns FROM trial_time) AND (SELECT end_ns FROM trial_time);
CREATE TEMP VIEW decided AS SELECT nullif(max(body ->> '$.to') - (
  SELECT coalesce(max(body ->> '$.to'), 0) FROM event WHERE kind = 'commit' AND at_ns < (SELECT begin_ns FROM trial_time)
), 0) AS decisions FROM trial WHERE kind = 'commit';
${WINDOW_VIEWS_SQL}
-- SQL cannot evaluate a changed copiesNeeded or acceptsNeeded rule. For such a run, insert its result for each number of voters.
CREATE TEMP TABLE commit_quorum (voters INTEGER PRIMARY KEY, needed INTEGER);
CREATE TEMP VIEW loss AS WITH period AS MATERIALIZED (
  SELECT l.from_ns, iif(l.to_ns <= end_ns, l.to_ns, NULL) AS to_ns, end_ns FROM measured m JOIN leaderless l ON l.from_ns < coalesce(stop_ns, end_ns + 1)
  WHERE coalesce(l.to_ns, 9e15) > coalesce(start_ns, -1) AND NOT EXISTS (SELECT 1 FROM setup s WHERE l.from_ns >= s.from_ns AND l.to_ns <= s.to_ns)
),
begun AS ( -- a fault that removes a leader before its first commit starts another failover
  SELECT *, from_ns AS lost_ns FROM period
  UNION SELECT p.*, coalesce(f.applied_ns, f.from_ns) FROM period p JOIN election e ON e.started_ns = p.from_ns AND e.number > 1
  JOIN fault f ON f.from_ns >= e.elected_ns AND f.from_ns < coalesce(p.to_ns, p.end_ns)
  JOIN lane ON lane.node = e.leader AND lane.role = 'leader' AND lane.term = e.term AND lane.from_ns <= f.from_ns AND coalesce(lane.to_ns, 9e15) >= f.from_ns
  WHERE (f.type IN ('kill', 'stop', 'pause', 'power-loss') AND e.leader IN (SELECT value FROM json_each(f.targets)))
    OR (f.type = 'partition' AND EXISTS ( -- the leader reaches no quorum in one of its sets of voters
      SELECT 1 FROM run, json_each(coalesce((
        SELECT json_array(body -> '$.configuration.voters', body -> '$.configuration.outgoing') FROM event
        WHERE kind = 'configuration' AND source = e.leader AND at_ns <= f.from_ns AND body ->> '$.stage' <> 'committed' ORDER BY at_ns DESC, seq DESC LIMIT 1
      ), json_array(json(run.nodes)))) voters
      WHERE json_array_length(voters.value) > 0 AND coalesce((SELECT needed FROM commit_quorum q WHERE q.voters = json_array_length(voters.value)),
        nullif(run.options ->> '$.quorums.accept', 0), json_array_length(voters.value) / 2 + 1)
        > (SELECT count(*) FROM json_each(voters.value) voter WHERE e.leader || '>' || voter.value NOT IN (SELECT value FROM json_each(f.targets)))))
)
SELECT lost_ns, to_ns, (SELECT max(number) FROM election WHERE number > 1 AND started_ns = from_ns AND elected_ns <= end_ns AND (begun.lost_ns = from_ns OR elected_ns > begun.lost_ns)) AS number,
  (SELECT min(number) FROM election WHERE number > 1 AND started_ns = from_ns AND elected_ns <= end_ns AND (begun.lost_ns = from_ns OR elected_ns > begun.lost_ns)) AS first_number
FROM begun;
CREATE TEMP VIEW decisive AS WITH candidate AS MATERIALIZED (SELECT * FROM loss)
SELECT * FROM candidate, (
  SELECT coalesce(max(at_ns), 0) AS fault_ns FROM trial WHERE kind = 'fault-started' AND at_ns <= (SELECT max(lost_ns) FROM candidate)
)
WHERE lost_ns >= fault_ns ORDER BY lost_ns LIMIT 1;
CREATE TEMP VIEW replacing AS SELECT e.number, e.term, e.leader, e.elected_ns, ${ELECTION_START_NS} AS lost_ns, previous.term AS previous_term
FROM decisive JOIN election e USING (number)
JOIN election earliest ON earliest.number = (SELECT min(number) FROM election WHERE number > 1 AND started_ns = e.started_ns)
JOIN election previous ON previous.number = earliest.number - 1;
CREATE TEMP VIEW led AS SELECT protocol <> 'basic-paxos' AS is_led FROM run;
CREATE TEMP VIEW caused AS SELECT source, incarnation, seq, at_ns, kind,
  substr(cause, 1, instr(cause, '/') - 1) AS by_source,
  CAST(substr(cause, instr(cause, '/') + 1) AS INTEGER) AS by_incarnation,
  CAST(substr(cause, length(rtrim(cause, '0123456789')) + 1) AS INTEGER) AS by_seq
FROM event;`;

/**
 * The queries that compute the measures. Each result column is named after a measure id. A matching
 * `…AtLeast` column gives a lower bound for a duration that was incomplete when the trial ended. Single-row
 * tables that are joined with many rows are MATERIALIZED, because SQLite would otherwise recompute them for
 * each row. Users' scripts read the results by position, so add a new query at the end.
 */
export const MEASURE_QUERIES: readonly string[] = [
  `WITH cut AS (
  SELECT min(coalesce(o.to_ns, 9e15), m.to_ns) - max(o.from_ns, m.from_ns, coalesce(s.to_ns, 0)) AS ns, coalesce(o.to_ns, 9e15) > end_ns AND m.to_ns = end_ns AS is_open
  FROM measured m JOIN outage o ON o.from_ns <= m.to_ns LEFT JOIN setup s ON o.from_ns >= s.from_ns AND o.from_ns < s.to_ns
),
summed AS (SELECT total(max(ns, 0)) / 1e6 AS ms, total(is_open) AS open FROM cut)
SELECT iif(open, NULL, ms) AS unavailable, ms AS unavailableAtLeast FROM summed, trial_time, led
WHERE NOT is_led OR EXISTS (SELECT 1 FROM election WHERE elected_ns <= end_ns) OR EXISTS (SELECT 1 FROM operation WHERE completed_ns <= end_ns AND outcome = 'ok')`,
  `SELECT (to_ns - lost_ns) / 1e6 AS leaderless, (end_ns - lost_ns) / 1e6 AS leaderlessAtLeast FROM decisive, trial_time`,
  `SELECT iif(count(*) = 0, NULL, count(*) FILTER (
  WHERE number > 1 AND elected_ns BETWEEN m.from_ns AND m.to_ns AND NOT EXISTS (SELECT 1 FROM setup s WHERE elected_ns BETWEEN s.from_ns AND s.to_ns)
)) AS leaderChanges FROM measured m JOIN election ON elected_ns <= end_ns`,
  `WITH failover AS MATERIALIZED (
  SELECT d.lost_ns, d.to_ns IS NULL AND e.number IS NULL AS is_open, end_ns, elected_ns, iif(started_ns = d.lost_ns, detection_ms, NULL) AS detection_ms,
    (SELECT coalesce(min(at_ns), 9e15) FROM trial WHERE kind = 'role' AND at_ns >= d.lost_ns AND body ->> '$.to' = 'candidate') AS candidacy_ns,
    (SELECT coalesce(min(at_ns), 9e15) FROM trial WHERE kind = 'role' AND at_ns >= d.lost_ns AND body ->> '$.to' = 'pre-candidate') AS pre_vote_ns
  FROM decisive d JOIN trial_time LEFT JOIN election e ON e.number = first_number
),
noticed AS (
  SELECT *, coalesce(detection_ms, (min(candidacy_ns, pre_vote_ns, coalesce(elected_ns, end_ns)) - lost_ns) / 1e6) AS noticed_ms FROM failover
)
SELECT (elected_ns - lost_ns) / 1e6 AS election,
  iif(elected_ns IS NOT NULL OR (is_open AND candidacy_ns <= min(pre_vote_ns, end_ns)), noticed_ms, NULL) AS detection,
  (elected_ns - lost_ns) / 1e6 - noticed_ms AS campaign,
  iif(is_open, (end_ns - lost_ns) / 1e6, NULL) AS electionAtLeast, iif(is_open, noticed_ms, NULL) AS detectionAtLeast,
  iif(is_open AND candidacy_ns <= end_ns, (end_ns - candidacy_ns) / 1e6, NULL) AS campaignAtLeast
FROM noticed`,
  `WITH failover AS (
  SELECT iif(d.to_ns = elected_ns AND first_commit_ms IS NULL, NULL, d.to_ns - elected_ns) / 1e6 AS ms, iif(d.to_ns IS NULL, end_ns - elected_ns, NULL) / 1e6 AS least_ms
  FROM decisive d JOIN trial_time JOIN election e ON e.number = first_number
)
SELECT ms AS firstCommit, iif(is_open, NULL, wait_ms) AS downtime, wait_ms AS downtimeAtLeast, least_ms AS firstCommitAtLeast
FROM (${LONGEST_WAIT_SQL}) LEFT JOIN failover`,
  `WITH lost AS MATERIALIZED (
  SELECT lost_ns FROM decisive UNION ALL
  SELECT coalesce((SELECT max(from_ns) FROM outage WHERE from_ns <= m.to_ns AND coalesce(to_ns, 9e15) > m.from_ns), fault_ns) FROM measured m, led WHERE NOT is_led
)
SELECT (min(completed_ns) - lost_ns) / 1e6 AS outage, (end_ns - lost_ns) / 1e6 AS outageAtLeast
FROM lost JOIN trial_time LEFT JOIN operation ON invoked_ns >= lost_ns AND completed_ns <= end_ns AND outcome = 'ok'
WHERE lost_ns IS NOT NULL`,
  `WITH candidacy AS MATERIALIZED (
  SELECT term, source, at_ns FROM trial WHERE kind = 'role' AND body ->> '$.to' = 'candidate'
),
contested AS ( -- split_ns is when the term got its second candidate
  SELECT a.term, min(a.at_ns) AS first_ns, min(max(a.at_ns, b.at_ns)) AS split_ns
  FROM candidacy a LEFT JOIN candidacy b ON b.term = a.term AND b.source <> a.source GROUP BY a.term
),
won AS MATERIALIZED ( -- while there is no winner, all terms since the last leader count
  SELECT e.term, e.elected_ns, previous.term AS earlier FROM decisive JOIN election e ON e.number = first_number JOIN election previous ON previous.number = first_number - 1
  UNION ALL SELECT 9e15, 9e15, (SELECT max(term) FROM election, trial_time WHERE elected_ns <= end_ns) FROM decisive
  WHERE number IS NULL AND to_ns IS NULL
)
SELECT iif(won.term < 9e15, count(c.term), NULL) AS termsWithoutLeader,
  iif(won.term < 9e15, count(c.term) FILTER (WHERE c.split_ns <= won.elected_ns), NULL) AS splitVotes,
  count(c.term) AS termsWithoutLeaderAtLeast, count(c.term) FILTER (WHERE c.split_ns <= won.elected_ns) AS splitVotesAtLeast
FROM won LEFT JOIN contested c ON c.term > won.earlier AND c.term < won.term AND c.first_ns <= won.elected_ns
  AND c.term NOT IN (SELECT term FROM election, trial_time WHERE elected_ns <= end_ns)
GROUP BY won.term`,
  LATENCY_SQL,
  LOST_WRITES_SQL,
  `WITH done AS (
  SELECT nullif(count(*), 0) + (
    SELECT count(*) FROM trial, json_each(body, '$.entries') created WHERE kind IN ('append', 'accept') AND created.value ->> '$.data' = ''
  ) AS commands
  FROM trial WHERE kind = 'complete' AND ${IS_ACKNOWLEDGED_WRITE}
),
sent AS (
  SELECT count(*) AS messages, sum(bytes) AS bytes FROM message, led, trial_time
  WHERE sent_ns BETWEEN begin_ns AND end_ns AND (rank = 1 OR (rank = 0 AND NOT is_led))
),
saved AS (
  SELECT count(*) AS syncs FROM led, (
    SELECT kind, lag(kind) OVER (PARTITION BY source ORDER BY incarnation, seq) AS earlier FROM trial
    WHERE ${IS_LOG_CHANGE_OR_WRITE}
  )
  WHERE kind = 'persist-begun' AND (earlier <> 'persist-begun' OR NOT is_led)
)
SELECT 1.0 * messages / commands AS messagesPerCommand, 1.0 * bytes / commands AS bytesPerCommand, 1.0 * syncs / commands AS syncsPerCommand
FROM done, sent, saved`,
  `SELECT 1.0 * (
  count(DISTINCT term) FILTER (WHERE kind = 'role' AND body ->> '$.to' = 'candidate') + count(*) FILTER (WHERE kind = 'ballot' AND body ->> '$.stage' = 'begun')
) / (SELECT decisions FROM decided) AS ballotsPerDecision
FROM trial WHERE kind IN ('role', 'ballot')`,
  `SELECT count(DISTINCT proposed.source) AS proposers FROM trial proposed, json_each(proposed.body, '$.entries') created
JOIN operation o ON o.id = created.value ->> '$.id' AND o.log_index = (proposed.body ->> '$.first') + created.key
WHERE proposed.kind IN ('append', 'accept') AND o.outcome = 'ok'`,
  `WITH RECURSIVE stood AS MATERIALIZED (
  SELECT e.leader, max(t.at_ns) AS at_ns FROM replacing e
  JOIN trial t ON t.kind = 'role' AND t.source = e.leader AND t.term = e.term AND t.body ->> '$.to' = 'candidate'
  GROUP BY e.number
),
known AS MATERIALIZED (
  SELECT stood.*, t.source AS teller, max(t.body ->> '$.to') AS committed FROM stood JOIN trial t ON t.kind = 'commit' AND t.at_ns < stood.at_ns
  GROUP BY stood.leader
),
held AS MATERIALIZED (
  SELECT known.*, (
    SELECT coalesce(max(iif(kind = 'compact', body ->> '$.to', body ->> '$.index')), 0) FROM trial t
    WHERE t.source = leader AND t.at_ns < known.at_ns AND (kind = 'compact' OR (kind = 'snapshot' AND body ->> '$.stage' = 'installed'))
  ) AS compacted FROM known
),
logged AS (
  SELECT node, term, max(first, compacted + 1) AS at_index, min(last, committed) AS last FROM held CROSS JOIN entry
  WHERE node IN (leader, teller) AND first <= committed AND last > compacted AND compacted < committed
    AND from_ns < at_ns AND coalesce(to_ns, 9e15) >= at_ns
  UNION ALL SELECT node, term, at_index + 1, last FROM logged WHERE at_index < last
)
SELECT committed - min(committed, compacted) - (
  SELECT count(*) FROM (
    SELECT at_index, term FROM logged, held WHERE node = leader INTERSECT SELECT at_index, term FROM logged, held WHERE node = teller
  )
) AS electedBehind
FROM held`,
  `SELECT
  1.0 * count(*) FILTER (WHERE rank = 2) / beats AS messagesPerHeartbeat,
  1.0 * sum(bytes) FILTER (WHERE rank = 2) / beats AS bytesPerHeartbeat,
  1.0 * count(*) FILTER (WHERE rank = 1) / committed AS messagesPerDecision,
  1.0 * sum(bytes) FILTER (WHERE rank = 1) / committed AS bytesPerDecision
FROM message, trial_time, (
  SELECT nullif(count(*) FILTER (WHERE body ->> '$.timer' = 'heartbeat'), 0) AS beats,
    (SELECT decisions FROM decided) AS committed
  FROM trial WHERE kind = 'timer-fired'
)
WHERE sent_ns BETWEEN begin_ns AND end_ns`,
  `SELECT count(m.id) AS messagesPerElection, sum(m.bytes) AS bytesPerElection
FROM replacing e
LEFT JOIN message m ON m.sent_ns BETWEEN e.lost_ns AND (SELECT end_ns FROM trial_time) AND ${IS_MESSAGE_OF_ELECTION}
GROUP BY e.number`,
  `SELECT count(m.id) AS messagesPerLeaderChange, sum(m.bytes) AS bytesPerLeaderChange
FROM replacing e
LEFT JOIN message m ON m.sent_ns BETWEEN e.lost_ns AND (SELECT end_ns FROM trial_time) AND (${IS_MESSAGE_OF_ELECTION} OR (
  m.type IN ${CATCH_UP_TYPES} AND e.leader IN (m.sender, m.receiver) AND m.sent_ns <= e.elected_ns
))
GROUP BY e.number`,
  `WITH RECURSIVE newest AS (SELECT * FROM election ORDER BY number DESC LIMIT 1),
reached AS (
  SELECT 'election' AS what, leader AS source, elected_ns AS at_ns, 'role' AS kind FROM newest
  UNION ALL SELECT 'recovery', leader, first_commit_ns, 'commit' FROM newest
  UNION ALL SELECT 'commit', source, at_ns, kind FROM trial
    WHERE kind = 'answer' AND ${IS_ACKNOWLEDGED_WRITE}
),
chain AS (
  SELECT what, source || at_ns AS of_what, 0 AS messages, kind, by_source, by_incarnation, by_seq
  FROM reached JOIN caused USING (source, at_ns, kind)
  UNION ALL
  SELECT what, of_what, messages + (earlier.kind = 'send'), earlier.kind, earlier.by_source, earlier.by_incarnation, earlier.by_seq
  FROM chain JOIN caused earlier
    ON (earlier.source, earlier.incarnation, earlier.seq) = (chain.by_source, chain.by_incarnation, chain.by_seq)
  WHERE chain.kind NOT IN ${CHAIN_START_KINDS}
),
counted AS (
  SELECT what, max(messages) / 2.0 AS trips, cume_dist() OVER (PARTITION BY what ORDER BY max(messages)) AS share
  FROM chain GROUP BY what, of_what
)
SELECT min(trips) FILTER (WHERE what = 'election') AS electionRoundTrips,
  min(trips) FILTER (WHERE what = 'recovery') AS recoveryRoundTrips,
  min(trips) FILTER (WHERE what = 'commit' AND share >= 0.5) AS commitRoundTrips
FROM counted`,
  `WITH down AS MATERIALIZED (
  SELECT from_ns, coalesce(to_ns, 9e15) AS to_ns FROM lane WHERE status IN ('killed', 'stopped', 'failed')
),
first_write AS MATERIALIZED (
  SELECT since_ns, (
    SELECT completed_ns FROM operation INDEXED BY operation_by_completion
    WHERE completed_ns >= since_ns AND invoked_ns >= since_ns AND call <> 'get' AND outcome = 'ok' ORDER BY completed_ns LIMIT 1
  ) AS completed_ns
  FROM (SELECT 0 AS since_ns UNION SELECT from_ns FROM down)
)
SELECT max((SELECT count(*) FROM down WHERE from_ns <= since_ns AND to_ns >= completed_ns)) AS toleratedFailures
FROM first_write WHERE completed_ns IS NOT NULL`,
  `WITH back AS (
  SELECT max(at_ns) AS at_ns FROM trial
  WHERE kind = 'fault-ended' OR ${IS_RESTART} OR kind = 'process-resumed'
),
goal AS MATERIALIZED (SELECT back.at_ns, (SELECT max(body ->> '$.to') FROM trial c WHERE kind = 'commit' AND c.at_ns <= back.at_ns) AS entry FROM back),
lacking AS MATERIALIZED (SELECT source, max(t.at_ns) AS since_ns FROM trial t, goal WHERE ${STARTS_WITHOUT_ENTRY} GROUP BY source),
there AS MATERIALIZED (
  SELECT source, min(t.at_ns) AS at_ns FROM trial t JOIN goal LEFT JOIN lacking USING (source)
  WHERE t.at_ns >= coalesce(since_ns, 0) AND (${HAS_APPLIED_ENTRY}) GROUP BY source
)
SELECT iif(count(there.at_ns) = count(*), max(0, max(there.at_ns) - goal.at_ns) / 1e6, NULL) AS catchUp,
  (end_ns - goal.at_ns) / 1e6 AS catchUpAtLeast
FROM goal JOIN trial_time JOIN lane ON lane.status IN ('starting', 'running') AND from_ns <= end_ns AND coalesce(to_ns, 9e15) > end_ns
LEFT JOIN there ON there.source = lane.node
WHERE goal.entry IS NOT NULL`,
  `WITH seen AS (
  SELECT kind, at_ns, at_ns AS due_ns, iif(kind = 'commit', body ->> '$.to', body ->> '$.index') AS at_index FROM trial
  WHERE kind IN ('commit', 'answer') AND (kind = 'commit' OR (body ->> '$.read' = 'stale' AND body ->> '$.outcome' = 'ok'))
  UNION ALL SELECT 'answer', completed_ns, invoked_ns, log_index FROM operation JOIN trial_time ON completed_ns <= end_ns
  WHERE call = 'get' AND outcome = 'ok' AND log_index IS NOT NULL AND NOT EXISTS (SELECT 1 FROM operation WHERE stale)
),
outdated AS (
  SELECT kind, at_ns, due_ns, min(at_ns) FILTER (WHERE kind = 'commit') OVER (
    ORDER BY at_index DESC NULLS FIRST, kind = 'commit' ROWS UNBOUNDED PRECEDING
  ) AS since_ns FROM seen
)
SELECT max(iif(since_ns < due_ns, at_ns - since_ns, 0)) / 1e6 AS staleness FROM outdated WHERE kind = 'answer'`,
  `SELECT 1.0 * count(*) / (SELECT decisions FROM decided) AS syncsPerDecision
FROM trial WHERE kind = 'persist-completed'`,
  `SELECT 1.0 * count(*) FILTER (WHERE kind = 'persist-begun' AND earlier <> 'persist-begun') / (SELECT decisions FROM decided) AS logSyncsPerDecision
FROM (
  SELECT kind, lag(kind) OVER (PARTITION BY source ORDER BY incarnation, seq) AS earlier FROM trial
  WHERE ${IS_LOG_CHANGE_OR_WRITE}
)`,
  `SELECT count(*) AS snapshots, avg(entries) AS entriesPerSnapshot FROM (
  SELECT (body ->> '$.index') - lag(body ->> '$.index', 1, 0) OVER (PARTITION BY source ORDER BY at_ns) AS entries
  FROM trial WHERE kind = 'snapshot' AND body ->> '$.stage' = 'saved'
)`,
  `SELECT count(*) AS logGaps FROM (
  SELECT kind, body ->> '$.first' AS first, lag(CASE kind
    WHEN 'append' THEN body ->> '$.last'
    WHEN 'truncate' THEN (body ->> '$.first') - 1
    WHEN 'node-started' THEN body ->> '$.lastIndex'
    ELSE body ->> '$.index'
  END) OVER (PARTITION BY source ORDER BY incarnation, seq) AS last, max(CASE kind
    WHEN 'node-started' THEN body ->> '$.lastIndex'
    WHEN 'snapshot' THEN body ->> '$.index'
    ELSE body ->> '$.last'
  END) OVER (PARTITION BY source ORDER BY incarnation, seq ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS highest
  FROM trial
  WHERE kind IN ('append', 'accept', 'choose', 'truncate', 'node-started') OR (kind = 'snapshot' AND body ->> '$.stage' = 'installed')
) WHERE (kind = 'append' AND first > last + 1) OR (kind = 'accept' AND first > highest + 1)`,
  `SELECT coalesce(sum((body ->> '$.last') - (body ->> '$.first') + 1) FILTER (
  WHERE kind = 'accept' AND body ->> '$.ballot' > body ->> '$.term' AND source = 'n' || ((body ->> '$.ballot') % 100)
), 0) AS slotsRecovered, coalesce(sum(
  (SELECT count(*) FROM json_each(body, '$.entries') created WHERE created.value ->> '$.data' = '')
), 0) AS noOps
FROM trial WHERE kind IN ('append', 'accept')`,
  `SELECT count(*) AS redirections FROM trial
WHERE kind = 'answer' AND body ->> '$.reasonCode' = 'other-leader'`,
  `WITH span AS MATERIALIZED (
  SELECT max(from_ns, (SELECT coalesce(min(elected_ns), 0) FROM election WHERE elected_ns <= end_ns)) AS from_ns, to_ns FROM measured
)
SELECT (SELECT count(*) FROM event WHERE kind = 'send' AND at_ns BETWEEN from_ns AND to_ns) * 1e9 / (to_ns - from_ns) AS clusterMessages
FROM span WHERE to_ns > from_ns`,
];
