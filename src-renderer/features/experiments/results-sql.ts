/**
 * The SQL queries that reproduce the experiment charts. Users can run them on the results file. For each
 * experiment configuration, the queries use only as many trials as its `point.trials` column specifies, or
 * all trials if that column is null.
 */

/** Names the database that the queries run on. */
export const RESULTS_FILE = 'the results file of this experiment';

/**
 * Returns SQL for the cumulative distribution of a measure in each experiment configuration. Trials that
 * timed out sort last.
 */
export function buildDistributionsSql(measure: string): string {
  return `SELECT p.parameters, v.trial, v.value, v.at_least,
  cume_dist() OVER (PARTITION BY v.point ORDER BY v.at_least, v.value) AS share
FROM value v JOIN point p USING (point)
WHERE v.measure = '${measure}' AND v.value IS NOT NULL AND v.trial <= coalesce(p.trials, v.trial)
ORDER BY v.point, share`;
}

/**
 * Returns SQL for the quartiles of a measure in each experiment configuration. Trials that timed out sort
 * last, and a quartile that falls on such a trial is null.
 *
 * @param statistic A further column: `mean`, `max` or a quantile such as `p90`.
 */
export function buildBoxPlotSql(measure: string, statistic = 'median'): string {
  const value = statistic.startsWith('p')
    ? `min(value) FILTER (WHERE 100 * rank >= ${statistic.slice(1)} * count)`
    : `iif(count(value) = count, ${statistic === 'mean' ? 'avg' : 'max'}(value), NULL)`;
  const further = statistic === 'median' ? '' : `,\n  ${value} AS "${statistic}"`;
  return `WITH ranked AS (
  SELECT parameters, point, iif(at_least, NULL, value) AS value,
    row_number() OVER (PARTITION BY point ORDER BY at_least, value) AS rank,
    count(*) OVER (PARTITION BY point) AS count
  FROM value JOIN point USING (point)
  WHERE measure = '${measure}' AND value IS NOT NULL AND trial <= coalesce(trials, trial)
)
SELECT parameters, count,
  min(value) FILTER (WHERE rank >= 0.25 * count) AS quarter,
  min(value) FILTER (WHERE rank >= 0.5 * count) AS median,
  min(value) FILTER (WHERE rank >= 0.75 * count) AS three_quarters${further}
FROM ranked GROUP BY point`;
}

/**
 * Returns SQL for the given trials of one experiment configuration, with one column per measure, ordered by
 * trial number.
 */
export function buildElectionPhasesSql(
  measures: readonly string[],
  point: number,
  trials: readonly number[],
): string {
  const parts = measures.map((measure) => `max(value) FILTER (WHERE measure = '${measure}') AS ${measure}`);
  return `SELECT trial,
  ${parts.join(',\n  ')}
FROM value WHERE point = ${point} AND trial IN (${trials.join(', ')})
GROUP BY trial ORDER BY trial`;
}

/** Returns SQL for the trials of one experiment configuration, slowest first. */
export function buildTrialsSql(measure: string, point: number): string {
  return `SELECT t.trial, t.seed, v.value, v.at_least, t.failure, t.trace
FROM trial t JOIN point p USING (point)
LEFT JOIN value v ON v.point = t.point AND v.trial = t.trial AND v.measure = '${measure}'
WHERE t.point = ${point} AND t.trial <= coalesce(p.trials, t.trial) ORDER BY v.value DESC`;
}
