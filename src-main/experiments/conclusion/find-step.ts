/** Finds the value of a parameter at which a result starts to change. */
import { estimateQuantile, poolSamples } from '../statistics/sample.ts';
import { testPair, testRanks } from '../statistics/sample-tests.ts';
import { NOTABLE_RATIO_MIN, readPositions, sortByParameter, type Sweep } from './find-effects.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { KnownRow } from './rows.ts';

export interface Step {
  /** The rows without the effect, from one end of the parameter's range up to the step. */
  readonly level: readonly KnownRow[];
  /** The rows beyond the step, starting with the nearest. */
  readonly beyond: readonly KnownRow[];
  /** True if the lowest values of the parameter show no effect, and false if the highest do not. */
  readonly isRising: boolean;
}

/** Every division of a sweep is tested, so each needs more evidence than the effect itself. */
const DIVISION_LEVEL = 0.005;
const STEP_RATIO_MIN = 1.1;
/** Rows that clearly differ still count as one level if they are this close, and the gap is this many times their spread. */
const LEVEL = { ratioMax: 1.2, gapFactor: 4 } as const;
/** A level may have moved this share of the way that a straight line to the next row would have. */
const DRIFT_SHARE_MAX = 1 / 3;

/** Returns undefined unless the sweep has an effect that the values at one end of its parameter do not show. */
export function findStep({ rows, effect }: Sweep, words: MeasureWording): Step | undefined {
  const rising = effect === null ? [] : sortByParameter(rows);
  const [first, last] = [rising[0], rising.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const divide = (isRising: boolean, count: (ordered: readonly KnownRow[]) => number): Step | undefined => {
    const ordered = isRising ? rising : rising.toReversed();
    const at = count(ordered);
    return at > 0 ? { level: ordered.slice(0, at), beyond: ordered.slice(at), isRising } : undefined;
  };
  if (words.event && (first.affected === 0) !== (last.affected === 0))
    return divide(first.affected === 0, (ordered) => ordered.findIndex(({ affected }) => affected > 0));
  if (words.findCountedEvent(rows)) return undefined;
  const isFirstBetter = first.median < last.median !== words.isHigherBetter;
  const countLevel = (ordered: readonly KnownRow[]): number =>
    ordered.findIndex((_, at) => at >= 2 && isStepAt(ordered, at));
  return divide(isFirstBetter, countLevel) ?? divide(!isFirstBetter, countLevel);
}

/** True if the rows of `level` are alike, and each of the `others` is clearly on the same side of them. */
export function standApart(level: readonly KnownRow[], others: readonly KnownRow[]): boolean {
  const [low, high] = getRange(level);
  const [otherLow, otherHigh] = getRange(others);
  const isAbove = otherLow > high;
  const [lower, higher] = isAbove ? [high, otherLow] : [otherHigh, low];
  if (higher <= lower || higher < STEP_RATIO_MIN * lower) return false;
  const differs = high > NOTABLE_RATIO_MIN * low && testRanks(level).chance < DIVISION_LEVEL;
  if (differs && high > LEVEL.ratioMax * low) return false;
  if ((differs ? LEVEL.gapFactor : 1) * (high - low) > higher - lower) return false;
  const pooled = poolSamples(level);
  return others.every((row) => {
    const { larger, chance } = testPair(row, pooled);
    return larger > 0.5 === isAbove && chance < DIVISION_LEVEL;
  });
}

function getRange(rows: readonly KnownRow[]): [low: number, high: number] {
  const medians = rows.map(({ median }) => median);
  return [Math.min(...medians), Math.max(...medians)];
}

/** A slope also starts with rows that look alike, if they are close together. A level stays clearly below that slope. */
function isStepAt(ordered: readonly KnownRow[], at: number): boolean {
  const [base, edge, next] = [ordered[0], ordered[at - 1], ordered[at]];
  if (!base || !edge || !next || !standApart(ordered.slice(0, at), ordered.slice(at))) return false;
  const positions = readPositions(ordered);
  const getDistance = (row: KnownRow): number => (positions.get(row) ?? 0) - (positions.get(base) ?? 0);
  const expected = ((next.median - base.median) * getDistance(edge)) / getDistance(next);
  const { low, high } = estimateQuantile(edge, 0.5);
  const farEnd = expected > 0 ? high : low;
  const getDrift = (value: number): number => (value - base.median) / expected;
  return getDrift(edge.median) < DRIFT_SHARE_MAX && (!Number.isFinite(farEnd) || getDrift(farEnd) < 1);
}
