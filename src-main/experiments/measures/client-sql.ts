/** The measured window and the clients' measures in SQL. It shares no code with `trace/model/load`, which it checks. */
import { MANUAL_CLIENT } from '../../trace/model/fates/write-fate.ts';
import { IS_ANSWERED } from '../../trace/model/state/answers.ts';
import { LATENCY_MEASURES } from './latency-measures.ts';

/** The views `measured` (the window), `setup`, `workload` and `waited` (each operation of the window, sent or not). */
export const WINDOW_VIEWS_SQL = `CREATE TEMP VIEW command AS SELECT at_ns, seq, body ->> '$.command.kind' AS name, body ->> '$.origin' AS origin, body -> '$.command' AS command
FROM trial_time JOIN event ON at_ns BETWEEN begin_ns AND end_ns WHERE kind = 'operator' AND source = 'lab' AND body ->> '$.refused' IS NULL;
CREATE TEMP VIEW fault_start AS SELECT at_ns FROM trial_time JOIN event ON at_ns BETWEEN begin_ns AND end_ns WHERE kind = 'fault-started'
UNION ALL SELECT at_ns FROM command WHERE name = 'zero-fault';
CREATE TEMP VIEW measured AS WITH marked AS MATERIALIZED (
  SELECT begin_ns, end_ns, (SELECT min(at_ns) FROM fault_start) AS fault_ns,
    (SELECT min(at_ns) FROM command WHERE name = 'measure' AND command ->> '$.edge' = 'start') AS start_ns,
    (SELECT min(at_ns) FROM command WHERE name = 'measure' AND command ->> '$.edge' = 'stop') AS stop_ns,
    max(end_ns - (SELECT coalesce(round(max(command ->> '$.pauseMs') * 1e6), 0) FROM command WHERE name = 'end'),
      (SELECT coalesce(max(min(coalesce(to_ns, end_ns), end_ns)), 0) FROM outage WHERE from_ns <= end_ns)) AS steps_end_ns
  FROM trial_time
),
bounded AS MATERIALIZED ( -- a run that is driven by hand is measured whole
  SELECT *, coalesce(stop_ns, steps_end_ns) AS to_ns, (
    SELECT origin FROM command WHERE at_ns <= fault_ns AND name IN ('inject', 'kill', 'stop', 'pause', 'zero-fault', 'workload') ORDER BY seq DESC LIMIT 1
  ) = 'scenario' AS is_scripted FROM marked
)
SELECT min(coalesce(start_ns, iif(is_scripted AND fault_ns <= to_ns, fault_ns, begin_ns)), to_ns) AS from_ns, to_ns, end_ns, fault_ns, start_ns, stop_ns FROM bounded;
CREATE TEMP VIEW setup AS WITH clients AS MATERIALIZED (
  SELECT min(at_ns) AS workload_ns, coalesce(min(seq), 9e15) AS workload_seq, (SELECT min(invoked_ns) FROM operation) AS invoked_ns
  FROM command WHERE name = 'workload' AND command ->> '$.clients' > 0
),
placed AS ( -- a leader that is placed before the clients start
  SELECT started_ns, min(
    coalesce((SELECT coalesce(to_ns, 9e15) FROM outage WHERE from_ns <= started_ns AND started_ns < coalesce(to_ns, 9e15)), elected_ns),
    (SELECT coalesce(min(at_ns), 9e15) FROM fault_start WHERE at_ns >= elected_ns)
  ) AS to_ns, coalesce(workload_ns, invoked_ns) AS clients_ns
  FROM clients JOIN command c ON name IN ('transfer', 'campaign') AND seq < workload_seq AND at_ns <= coalesce(invoked_ns, 9e15)
  JOIN election ON number = (SELECT min(number) FROM election WHERE elected_ns >= c.at_ns)
  WHERE leader = command ->> '$.node' AND previous_leader <> leader AND started_ns BETWEEN at_ns AND at_ns + 1e9
)
SELECT DISTINCT started_ns AS from_ns, to_ns FROM placed JOIN trial_time ON clients_ns <= end_ns AND to_ns <= end_ns;
CREATE TEMP VIEW workload AS SELECT * FROM (
  SELECT at_ns AS from_ns, lead(at_ns, 1, end_ns) OVER (ORDER BY seq) AS to_ns, command ->> '$.clients' AS clients,
    1e9 / (command ->> '$.perSecond') AS step_ns, coalesce(command ->> '$.readRatio', 0) AS read_ratio
  FROM command, trial_time WHERE name = 'workload'
) WHERE clients > 0 AND from_ns < to_ns;
CREATE TEMP VIEW waited AS WITH RECURSIVE span AS MATERIALIZED (SELECT * FROM measured),
timed AS MATERIALIZED (
  SELECT call = 'get' AS is_read, client <> '${MANUAL_CLIENT}' AS is_scheduled, due_ns, invoked_ns, coalesce(completed_ns, 9e15) AS ended_ns, ${IS_ANSWERED} AS is_answered
  FROM operation WHERE invoked_ns IS NOT NULL
),
idle AS ( -- clients that have nothing outstanding for a second have given up
  SELECT *, due_ns > 1e9 + max(ended_ns) OVER (PARTITION BY is_read ORDER BY due_ns ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS is_after_idle FROM timed
),
busy AS (SELECT *, total(is_after_idle) OVER (PARTITION BY is_read ORDER BY due_ns) AS period FROM idle),
followed AS (
  SELECT *, max(ended_ns) OVER (PARTITION BY is_read, period) AS busy_ns,
    coalesce(min(ended_ns) FILTER (WHERE is_answered) OVER (PARTITION BY is_read ORDER BY ended_ns DESC), 9e15) AS answer_ns FROM busy
),
behind AS MATERIALIZED (
  SELECT w.*, (SELECT coalesce(max(due_ns), w.from_ns) FROM timed WHERE is_scheduled AND due_ns >= w.from_ns AND due_ns < w.to_ns) AS last_ns,
    (SELECT count(*) FROM timed WHERE is_scheduled AND invoked_ns <= w.to_ns AND ended_ns > w.to_ns) AS in_flight
  FROM workload w WHERE step_ns IS NOT NULL
),
unsent AS ( -- a real client that is free can miss the last 50 ms
  SELECT 1 AS n, last_ns, step_ns, to_ns, read_ratio FROM behind WHERE last_ns + step_ns < to_ns - iif(in_flight < clients, 50e6, 0)
  UNION ALL SELECT n + 1, last_ns, step_ns, to_ns, read_ratio FROM unsent WHERE last_ns + (n + 1) * step_ns < to_ns
)
SELECT is_read, 1 AS is_sent, is_answered, NOT is_answered AND answer_ns > min(busy_ns, end_ns) AS is_open,
  iif(is_answered, ended_ns, min(answer_ns, busy_ns, end_ns)) - due_ns AS ns
FROM span JOIN followed ON due_ns <= to_ns AND ended_ns >= from_ns
UNION ALL SELECT CAST(n * read_ratio AS INTEGER) > CAST((n - 1) * read_ratio AS INTEGER), 0, 0, 1, round(u.to_ns - last_ns - n * step_ns)
FROM span JOIN unsent u ON last_ns + n * step_ns <= span.to_ns AND u.to_ns >= span.from_ns;`;

export const LONGEST_WAIT_SQL = 'SELECT max(ns) / 1e6 AS wait_ms, max(is_open) AS is_open FROM waited';

const LATENCY_COLUMNS = Array.from(LATENCY_MEASURES, ([id, { kind, share }]) => {
  const row = `FROM percentile WHERE is_read = ${Number(kind === 'read')} AND share = ${share}`;
  return `  (SELECT low_ns ${row} AND high_ns <= 1.05 * low_ns) / 1e6 AS ${id}, (SELECT low_ns ${row}) / 1e6 AS ${id}AtLeast,`;
}).join('\n');

export const LATENCY_SQL = `WITH counted AS MATERIALIZED ( -- an operation without an answer is ranked twice: at its wait, and at infinity
  SELECT is_read, is_answered, iif(is_answered, ns, 9e15) AS high_ns,
    iif(is_sent AND NOT is_answered, max(ns, coalesce(max(ns) FILTER (WHERE is_answered) OVER (PARTITION BY is_read), 0)), ns) AS low_ns
  FROM waited
),
ranked AS (
  SELECT *, cume_dist() OVER (PARTITION BY is_read ORDER BY low_ns) AS low_share, cume_dist() OVER (PARTITION BY is_read ORDER BY high_ns) AS high_share FROM counted
),
percentile AS MATERIALIZED (
  SELECT is_read, share, min(low_ns) FILTER (WHERE low_share >= share) AS low_ns, min(high_ns) FILTER (WHERE high_share >= share) AS high_ns
  FROM ranked, (SELECT 0.5 AS share UNION ALL SELECT 0.99) GROUP BY is_read, share
),
running AS MATERIALIZED ( -- without a workload, the clients run from their first operation
  SELECT max(w.from_ns, m.from_ns) AS from_ns, min(w.to_ns, m.to_ns) AS to_ns FROM measured m, (
    SELECT from_ns, to_ns FROM workload
    UNION ALL SELECT (SELECT min(invoked_ns) FROM operation), 9e15 WHERE NOT EXISTS (SELECT 1 FROM workload)
  ) w WHERE max(w.from_ns, m.from_ns) < min(w.to_ns, m.to_ns)
)
SELECT
${LATENCY_COLUMNS}
  (SELECT count(DISTINCT key) FROM running JOIN operation ON completed_ns BETWEEN from_ns AND to_ns WHERE outcome = 'ok' AND call <> 'get')
    * 1e9 / (SELECT sum(to_ns - from_ns) FROM running) AS throughput,
  (SELECT avg(NOT is_answered) FROM counted WHERE NOT is_read) AS unansweredShare,
  (SELECT avg(NOT is_answered) FROM counted WHERE is_read) AS unansweredReadShare`;
