/** Chooses the range, the scale and the ticks of a figure's axis. */
import type { AxisScale } from '../model/figure-choice.ts';

export interface Axis {
  readonly ticks: readonly { readonly value: number; readonly label: string }[];
  readonly isLogarithmic: boolean;
  /** The position of the break between 0 and the rest of a logarithmic axis, if it has one. */
  readonly breakAt?: number;
  /** Returns the position of a value, from 0 to 1. Infinity is at 1. */
  fractionOf(value: number): number;
}

/** An axis is logarithmic if its largest value is more than this many times its smallest. */
const LINEAR_RATIO_MAX = 30;
const TICKS_MAX = 10;
/** Values are hard to tell apart in this lowest part of a linear axis. */
const FLOOR_SHARE = 0.2;
/** On a logarithmic axis with 0: the positions of 0, of the break, and of the start of the scale. */
const ZERO_SLOT = { zero: 0.04, gap: 0.1, scale: 0.15 };
const tidy = (value: number): number => Number(value.toPrecision(14));

/** Returns 1, 2 and 5 times each power of ten, starting in the decade of `from`. */
function roundValues(from: number, decades: number): number[] {
  return Array.from({ length: decades }, (_, at) => Math.floor(Math.log10(from)) + at).flatMap((power) =>
    [1, 2, 5].map((digit) => tidy(digit * 10 ** power)),
  );
}

function createAxis(min: number, max: number, ticks: readonly number[], isLogarithmic: boolean): Axis {
  const scale = (value: number): number => (isLogarithmic ? Math.log(value) : value);
  return {
    isLogarithmic,
    ticks: ticks.map((value) => ({
      value,
      label: value.toLocaleString('en-US', { maximumSignificantDigits: 14 }),
    })),
    fractionOf: (value) =>
      (scale(Math.min(max, Math.max(min, value))) - scale(min)) / (scale(max) - scale(min)),
  };
}

function findRange(values: readonly number[]): { min: number; max: number; isWide: boolean } {
  const known = values.filter(Number.isFinite).sort((one, other) => one - other);
  const [min, max] = [known[0] ?? 0, known.at(-1) ?? 1];
  return { min, max, isWide: min > 0 && max / min > LINEAR_RATIO_MAX };
}

/** A scale is logarithmic if the values are positive and span a wide range. */
export function chooseValueScale(values: readonly number[]): AxisScale {
  return findRange(values).isWide ? 'log' : 'linear';
}

/** Like {@link chooseValueScale}, but also logarithmic if most points would be at the bottom of a linear axis. */
export function chooseStatisticScale(values: readonly number[]): AxisScale {
  const { min, max, isWide } = findRange(values);
  const isCrowded = values.filter((value) => value < max * FLOOR_SHARE).length > values.length / 2;
  return isWide || (min > 0 && isCrowded) ? 'log' : 'linear';
}

/** A scale is logarithmic if that spaces the positive values more evenly: for 1, 10, 100, but not for 1, 20, 40. */
export function chooseParameterScale(values: readonly number[]): AxisScale {
  const positive = [...new Set(values)].filter((value) => value > 0).sort((one, other) => one - other);
  const findSmallestGap = (sorted: number[]): number => {
    const { min, max } = findRange(sorted);
    return Math.min(...sorted.map((value, at) => value - (sorted[at - 1] ?? -Infinity))) / (max - min);
  };
  return findRange(positive).isWide && findSmallestGap(positive.map(Math.log)) >= findSmallestGap(positive)
    ? 'log'
    : 'linear';
}

/** Returns an axis for measured values. A linear one includes zero. */
export function chooseValueAxis(values: readonly number[], scale = chooseValueScale(values)): Axis {
  return scale === 'log' ? withZeroSlot(values, chooseLogAxis) : chooseAxisFromZero(values);
}

/** Builds a logarithmic axis from the positive values. It has no place for 0, so 0 gets one before a break. */
function withZeroSlot(values: readonly number[], build: (positive: number[]) => Axis): Axis {
  const axis = build(values.filter((value) => value > 0 && value < Infinity));
  if (!values.includes(0)) return axis;
  const { zero, gap, scale } = ZERO_SLOT;
  return {
    isLogarithmic: true,
    breakAt: gap,
    ticks: [{ value: 0, label: '0' }, ...axis.ticks],
    fractionOf: (value) => (value > 0 ? scale + (1 - scale) * axis.fractionOf(value) : zero),
  };
}

export function chooseAxisFromZero(values: readonly number[]): Axis {
  const isAllZero = values.length > 0 && values.every((value) => value === 0);
  return isAllZero ? createAxis(0, 1, [0, 1], false) : chooseLinearAxis([0, ...values]);
}

/** Returns a logarithmic axis with round ends. The values must be positive. */
export function chooseLogAxis(values: readonly number[]): Axis {
  const { min, max } = findRange(values.length > 0 ? values : [1, 10]);
  const round = roundValues(min, Math.ceil(Math.log10(max / min)) + 2);
  const from = round.findLast((value) => value <= tidy(min)) ?? min;
  const to = round.find((value) => value >= tidy(max) && value > from) ?? max;
  const all = round.filter((value) => value >= from && value <= to);
  const axis = createAxis(from, to, all, true);
  if (all.length <= TICKS_MAX) return axis;
  // Only powers of ten have a label.
  const isLabelled = (value: number): boolean => round.indexOf(value) % 3 === 0;
  return {
    ...axis,
    ticks: axis.ticks.map((tick) => (isLabelled(tick.value) ? tick : { ...tick, label: '' })),
  };
}

/** Returns a linear axis with round ends that contains all finite values. */
export function chooseLinearAxis(values: readonly number[]): Axis {
  const { min, max } = findRange(values);
  // Ticks have 14 significant digits, so they cannot be arbitrarily close to each other.
  const least = Math.max(max - min || Math.abs(max) || 1, Math.abs(max) * 1e-12) / 6;
  const step = roundValues(least, 2).find((value) => value >= least) ?? least;
  const first = Math.floor(min / step);
  const last = Math.max(first + 1, Math.ceil(tidy(max / step)));
  const ticks = Array.from({ length: last - first + 1 }, (_, at) => tidy((first + at) * step));
  return createAxis(first * step, last * step, ticks, false);
}

/** Returns an axis for fractions, labelled from 0 to 100%. */
export function createShareAxis(): Axis {
  const ticks = [0, 0.5, 1].map((value) => ({ value, label: `${100 * value}%` }));
  return { ...createAxis(0, 1, [], false), ticks };
}

/** Returns an axis on which the category with the index i is at the value i. */
export function createCategoryAxis(names: readonly string[]): Axis {
  const ticks = names.map((label, value) => ({ value, label }));
  return { ...createAxis(-0.5, Math.max(1, names.length) - 0.5, [], false), ticks };
}

/** Returns an axis that has a tick at each value of a parameter, and a margin at both ends, as a share of their range. */
export function chooseParameterAxis(
  values: readonly number[],
  scale = chooseParameterScale(values),
  marginShare = 0.07,
): Axis {
  const ticks = [...new Set(values)].sort((one, other) => one - other);
  if (scale === 'log')
    return withZeroSlot(ticks, (positive) => {
      const { min, max } = findRange(positive);
      const margin = (max > min ? max / min : 10) ** marginShare;
      return createAxis(min / margin, max * margin, positive, true);
    });
  const { min, max } = findRange(ticks);
  const margin = (max - min || 1) * marginShare;
  return createAxis(min - margin, max + margin, ticks, false);
}
