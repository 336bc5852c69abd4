/** Gehan's generalization of the rank tests to samples with timeouts (Gehan, 1965; Breslow, 1970). */
import { sortAscending } from '../../runtime/quantile.ts';
import { countBelow, countUpTo } from './count-sorted.ts';
import { computeChiSquaredTail, type RankTestResult } from './distributions.ts';
import { countValues, type Sample } from './sample.ts';

/** A variance below this fraction of the largest is a rounding error. */
const PIVOT_SHARE_MIN = 1e-9;

/**
 * Runs a log-rank test that weights each value by the number of trials at risk. Its variance also holds if the
 * samples time out at different rates.
 */
export function runGehanTest(samples: readonly Sample[]): RankTestResult {
  // A score counts the pairs of trials that a sample is known to exceed, less those that are known to exceed it.
  const rows = samples.map((sample) => ({ sample, score: 0, covariance: new Float64Array(samples.length) }));
  for (const value of new Set(sortAscending(samples.flatMap(({ exact }) => [...exact])))) {
    const counts = rows.map((row) => {
      const { exact, bounds } = row.sample;
      const earlier = countBelow(exact, value);
      const atRisk = countValues(row.sample) - earlier - countBelow(bounds, value);
      return { row, atRisk, events: countUpTo(exact, value) - earlier };
    });
    const allAtRisk = counts.reduce((sum, { atRisk }) => sum + atRisk, 0);
    const allEvents = counts.reduce((sum, { events }) => sum + events, 0);
    const weight = (allEvents * (allAtRisk - allEvents)) / Math.max(1, allAtRisk - 1);
    for (const [at, { row, atRisk, events }] of counts.entries()) {
      row.score += allEvents * atRisk - allAtRisk * events;
      for (const [column, other] of counts.entries())
        row.covariance[column] =
          (row.covariance[column] ?? 0) + weight * atRisk * ((column === at ? allAtRisk : 0) - other.atRisk);
    }
  }
  const meanRanks = rows.map(({ sample, score }) => score / countValues(sample));
  const { statistic, degrees } = computeQuadraticForm(rows);
  return { meanRanks, chance: statistic > 0 ? computeChiSquaredTail(statistic, degrees) : 1 };
}

/** Returns the scores' squared length under their singular covariance, and its rank. Overwrites the rows. */
function computeQuadraticForm(rows: readonly { score: number; covariance: Float64Array }[]): {
  statistic: number;
  degrees: number;
} {
  const largest = Math.max(...rows.map(({ covariance }, at) => covariance[at] ?? 0));
  let [statistic, degrees] = [0, 0];
  for (const [at, { score, covariance }] of rows.entries()) {
    const pivot = covariance[at] ?? 0;
    if (pivot <= PIVOT_SHARE_MIN * largest) continue;
    statistic += score ** 2 / pivot;
    degrees++;
    for (const later of rows.slice(at + 1)) {
      const factor = (later.covariance[at] ?? 0) / pivot;
      later.score -= factor * score;
      later.covariance = later.covariance.map((value, column) => value - factor * (covariance[column] ?? 0));
    }
  }
  return { statistic, degrees };
}
