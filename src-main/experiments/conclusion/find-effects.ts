/** Tests which parameters of a grid affect a measure. */
import { listGridParameters } from '../figure/grid-parameters.ts';
import { runKruskalWallisTest, runMannWhitneyTest } from '../statistics/distributions.ts';
import { alignTimeouts } from '../trials/comparison.ts';
import { hasMedian, type KnownRow, type Row } from './rows.ts';

const SIGNIFICANCE_LEVEL = 0.05;

/** The rows that differ in only one parameter. */
export interface Sweep {
  readonly parameter: string;
  /** The values of the other parameters. */
  readonly fixed: Row['labels'];
  readonly rows: readonly KnownRow[];
  /** True if rows without a median were left out. They may hide an effect. */
  readonly isPartial: boolean;
  /** Null if chance can explain the differences between the rows. */
  readonly effect: Effect | null;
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

/** Returns every sweep that has at least two rows with a median, with its effect. */
export function findEffects(rows: readonly Row[]): Sweep[] {
  const sweeps = Object.keys(rows[0]?.labels ?? {}).flatMap((parameter) => {
    const getFixed = ({ labels: { [parameter]: _, ...fixed } }: Row): Row['labels'] => fixed;
    const groups = Map.groupBy(rows, (row) => JSON.stringify(getFixed(row)));
    return [...groups.values()].flatMap((all) => {
      const known = all.filter(hasMedian);
      return known[1] === undefined
        ? []
        : [{ parameter, fixed: getFixed(known[1]), rows: known, isPartial: known.length < all.length }];
    });
  });
  // Simulated sweeps share their seeds. Bonferroni's correction holds for dependent tests too.
  const level = SIGNIFICANCE_LEVEL / sweeps.length;
  return sweeps.map((sweep) => ({ ...sweep, effect: findEffect(sweep.rows, level) }));
}

/**
 * True if the values of `one` are significantly larger, whether the dropped trials are left out or count as the
 * slowest. Call it only within a sweep that has an effect.
 */
export function exceeds(one: Row, other: Row): boolean {
  const pairs = [[one, other]];
  if (one.dropped + other.dropped > 0) pairs.push([one, other].map(addDroppedTrials));
  return pairs.every((pair) => {
    const [ones = [], others = []] = alignTimeouts(pair);
    const { larger, chance } = runMannWhitneyTest(ones, others);
    return larger > 0.5 && chance < SIGNIFICANCE_LEVEL;
  });
}

function addDroppedTrials(row: Row): Row {
  const values = new Float64Array(row.values.length + row.dropped).fill(Infinity);
  values.set(row.values);
  return { ...row, values };
}

function findEffect(rows: readonly KnownRow[], level: number): Effect | null {
  const { chance, meanRanks } = runKruskalWallisTest(alignTimeouts(rows));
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
function sortByParameter(rows: readonly KnownRow[]): KnownRow[] {
  const [parameter] = listGridParameters(rows);
  if (parameter?.isNumeric !== true) return [];
  const read = ({ labels }: Row): number => parameter.positions.get(String(labels[parameter.name])) ?? 0;
  return rows.toSorted((one, other) => read(one) - read(other));
}
