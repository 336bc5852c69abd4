/** Tests which parameters of a grid affect a measure. */
import { listGridParameters } from '../figure/grid-parameters.ts';
import { groupIntoSweeps, type GridSweep } from '../model/grid-sweeps.ts';
import { mean } from '../statistics/quantiles.ts';
import { createSample, listLowestValues } from '../statistics/sample.ts';
import { testPair, testRanks } from '../statistics/sample-tests.ts';
import { hasMedian, type KnownRow, type Row } from './rows.ts';

const SIGNIFICANCE_LEVEL = 0.05;

/** The ratio below which a difference is too small to be the finding, however significant it is. */
export const NOTABLE_RATIO_MIN = 1.05;

export interface Sweep extends GridSweep<KnownRow> {
  /** True if rows without a median were left out. They may hide an effect. */
  readonly isPartial: boolean;
  /** Null if chance can explain the differences between the rows. */
  readonly effect: Effect | null;
  /** If no values whatever could have shown an effect in so few trials, the number per row that could. */
  readonly trialsNeeded: number | undefined;
}

export interface Effect {
  /**
   * - `rise`, `fall`: `low` and `high` are the ends of a numeric parameter, and no row reverses the trend.
   * - `difference`: they have the lowest and the highest median.
   * - `tendency`: they have the lowest and the highest ranks, but the medians do not show the difference.
   */
  readonly kind: 'rise' | 'fall' | 'difference' | 'tendency';
  readonly low: KnownRow;
  readonly high: KnownRow;
}

/**
 * Returns every sweep that has at least two rows with a median, with its effect.
 *
 * @param totalLevel The probability of finding any effect if there is none.
 */
export function findEffects(all: readonly Row[], totalLevel = SIGNIFICANCE_LEVEL): Sweep[] {
  const sweeps = groupIntoSweeps(all).flatMap((sweep) => {
    const rows = sweep.rows.filter(hasMedian);
    return rows.length < 2 ? [] : { ...sweep, rows, isPartial: rows.length < sweep.rows.length };
  });
  // Simulated sweeps share their seeds. Bonferroni's correction holds for dependent tests too.
  const level = totalLevel / sweeps.length;
  return sweeps.map((sweep) => {
    const effect = findEffect(sweep.rows, level);
    return { ...sweep, effect, trialsNeeded: effect ? undefined : countNeededTrials(sweep.rows, level) };
  });
}

/** True if an effect is large enough to be the finding. */
export function isNotable({ kind, low, high }: Effect): boolean {
  const [lower = 0, higher = 0] = [low, high].map((row) =>
    kind === 'tendency' ? mean(listLowestValues(row)) : row.median,
  );
  return higher >= NOTABLE_RATIO_MIN * lower && higher > 0;
}

/** Finds the fewest trials at which rows that do not overlap would show an effect. Undefined if these rows have enough. */
function countNeededTrials(rows: readonly KnownRow[], level: number): number | undefined {
  const most = Math.max(...rows.map(({ trials }) => trials));
  for (let trials = 1; ; trials++) {
    const apart = rows.map((row, at) => ({
      ...row,
      ...createSample(Array.from({ length: trials }, (_, trial) => at * trials + trial)),
      median: at,
      dropped: 0,
    }));
    if (findEffect(apart, level) !== null) return trials > most ? trials : undefined;
  }
}

/**
 * True if the values of `one` are significantly larger, whether the dropped trials are left out or count as the
 * slowest. Call it only within a sweep that has an effect.
 */
export function exceeds(one: Row, other: Row, level: number = SIGNIFICANCE_LEVEL): boolean {
  const pairs: [Row, Row][] = [[one, other]];
  if (one.dropped + other.dropped > 0) pairs.push([addDroppedTrials(one), addDroppedTrials(other)]);
  return pairs.every((pair) => {
    const { larger, chance } = testPair(...pair);
    return larger > 0.5 && chance < level;
  });
}

function addDroppedTrials(row: Row): Row {
  const exact = new Float64Array(row.exact.length + row.dropped).fill(Infinity);
  exact.set(row.exact);
  return { ...row, exact };
}

function findEffect(rows: readonly KnownRow[], level: number): Effect | null {
  const { chance, meanRanks } = testRanks(rows);
  if (chance >= level) return null;
  const getRank = (row: KnownRow): number => meanRanks[rows.indexOf(row)] ?? 0;
  const byRank = rows.toSorted((one, other) => getRank(one) - getRank(other));
  const byParameter = sortByParameter(rows);
  return (
    findTrend('rise', byParameter) ??
    findTrend('fall', byParameter.toReversed()) ??
    compareEnds(
      'difference',
      byRank.toSorted((one, other) => one.median - other.median),
    ) ??
    compareEnds('tendency', byRank)
  );
}

function compareEnds(kind: Effect['kind'], rising: readonly KnownRow[]): Effect | null {
  const [low, high] = [rising[0], rising.at(-1)];
  if (low === undefined || high === undefined || !exceeds(high, low)) return null;
  return kind === 'tendency' || high.median > low.median ? { kind, low, high } : null;
}

function findTrend(kind: Effect['kind'], rising: readonly KnownRow[]): Effect | null {
  let [peak] = rising;
  if (peak === undefined || rising.length < 3) return null;
  for (const row of rising) {
    if (row.median >= peak.median) peak = row;
    else if (exceeds(peak, row)) return null;
  }
  return compareEnds(kind, rising);
}

/** Sorts the rows of a sweep. Returns none if the values of its parameter have no order. */
export function sortByParameter(rows: readonly KnownRow[]): KnownRow[] {
  return [...readPositions(rows)].sort(([, one], [, other]) => one - other).map(([row]) => row);
}

/** Returns the value of the parameter in each row of a sweep. Empty if those values are not numbers. */
export function readPositions(rows: readonly KnownRow[]): Map<KnownRow, number> {
  const [parameter] = listGridParameters(rows);
  if (parameter?.isNumeric !== true) return new Map();
  return new Map(rows.map((row) => [row, parameter.positions.get(String(row.labels[parameter.name])) ?? 0]));
}
