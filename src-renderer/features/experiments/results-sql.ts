/**
 * The SQL queries that reproduce the experiment charts. Users can run them on the results file. For each
 * experiment configuration, the queries use only as many trials as its `point.trials` column specifies, or
 * all trials if that column is null.
 */
import { SHARE_STATISTIC } from '../../../src-main/api/index.ts';

/** Names the database that the queries run on. */
export const RESULTS_FILE = 'the results file of this experiment';

/**
 * Returns the table `curve`: the trials with their share of the distribution, which is null if it is unknown.
 *
 * @param isCensored True for the Kaplan-Meier estimate. Otherwise the distribution ends at the smallest lower bound.
 */
function buildCurveSql(measure: string, isCensored: boolean): string {
  const isUnknown = isCensored ? 'at_least' : 'max(at_least) OVER so_far';
  return `WITH ranked AS (
  SELECT parameters, point, trial, value, at_least,
    row_number() OVER (PARTITION BY point ORDER BY value DESC, at_least DESC, trial DESC) AS at_risk
  FROM value JOIN point USING (point)
  WHERE measure = '${measure}' AND value IS NOT NULL AND trial <= coalesce(trials, trial)
), curve AS (
  SELECT *, CASE WHEN ${isUnknown} THEN NULL WHEN at_risk = 1 THEN 1
    ELSE round(1 - exp(total(ln(1 - 1.0 / at_risk)) FILTER (WHERE NOT at_least) OVER so_far), 10) END AS share
  FROM ranked WINDOW so_far AS (PARTITION BY point ORDER BY at_risk DESC)
)`;
}

/** Returns SQL for the cumulative distribution of a measure in each experiment configuration. */
export function buildDistributionsSql(measure: string, isCensored: boolean): string {
  return `${buildCurveSql(measure, isCensored)}
SELECT parameters, trial, value, at_least, share FROM curve ORDER BY point, at_risk DESC`;
}

/**
 * Returns SQL for the quartiles of a measure in each experiment configuration. A quartile that trials with only a
 * lower bound leave unknown is null.
 *
 * @param statistic A further column: `mean`, `max`, `share` or a quantile such as `p90`.
 */
export function buildBoxPlotSql(measure: string, isCensored: boolean, statistic: string = 'median'): string {
  const further = statistic === 'median' ? '' : `,\n  ${buildStatisticSql(statistic)} AS "${statistic}"`;
  return `${buildCurveSql(measure, isCensored)}
SELECT parameters, count(*) AS count,
  ${buildStatisticSql('p25')} AS quarter,
  ${buildStatisticSql('p50')} AS median,
  ${buildStatisticSql('p75')} AS three_quarters${further}
FROM curve GROUP BY point`;
}

function buildStatisticSql(statistic: string): string {
  if (statistic === SHARE_STATISTIC) return 'avg(value > 0)';
  if (statistic.startsWith('p'))
    return `min(value) FILTER (WHERE share >= ${Number(`${statistic.slice(1)}e-2`)})`;
  return `iif(max(at_least), NULL, ${statistic === 'mean' ? 'avg' : 'max'}(value))`;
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
