/** The options of Chart.js axes, in the style that all charts share. */
import type { Scale, ScaleOptions } from 'chart.js';
import type { AxisScale } from '../../../src-main/api/index.ts';
import { computeLogAxisRange, decadeOf, needsLinearAxis } from '../../../src-main/explain/charts/curves.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartStyle } from './chart-style.ts';

type AxisOptions = ScaleOptions<'linear' | 'logarithmic' | 'category'>;

/** The leading digits of the round values of a logarithmic axis. */
export const ROUND_DIGITS = new Set([1, 2, 5]);
/** An axis that spans more decades than this has grid lines only at powers of ten. */
const DECADES_MAX = 3.5;
/** The space at each end of a linear axis, as a fraction of its length, so that marks at 0 are not cut off. */
const LINEAR_MARGIN = 0.04;

/** Returns an axis with grid lines and no border. `own` overrides these defaults. */
export function createAxis({ colour, mono, sans }: ChartStyle, own: AxisOptions, title?: string): object {
  return {
    grid: { color: colour.line },
    border: { display: false },
    title: { display: title !== undefined, text: title, color: colour.t3, font: sans },
    ...own,
    ticks: { color: colour.t3, font: mono, ...own.ticks },
  };
}

/** Returns an axis with a border and no grid lines. */
export function createBaseAxis(look: ChartStyle, own: AxisOptions, title?: string): object {
  return createAxis(look, { grid: { display: false }, border: { color: look.colour.line }, ...own }, title);
}

/** Returns an axis that contains the values. It is logarithmic unless one of them is 0, or `scale` is linear. */
export function createValueAxis(
  look: ChartStyle,
  values: readonly number[],
  title?: string,
  scale?: AxisScale,
): { min: number; max: number } {
  if (scale !== 'linear' && !needsLinearAxis(values)) return createLogAxis(look, values, title);
  const finite = values.filter(Number.isFinite);
  const high = finite.reduce((most, value) => Math.max(most, value), 0) || 1;
  const margin = high * LINEAR_MARGIN;
  const ticks = { maxRotation: 0, includeBounds: false, ...(high >= 1 && { precision: 0 }) };
  return {
    ...createAxis(look, { type: 'linear', ticks }, title),
    min: finite.reduce((least, value) => Math.min(least, value), -margin),
    max: high + margin,
  };
}

/** Returns a logarithmic axis that contains the values, with ticks at 1, 2 and 5 times each power of ten. */
function createLogAxis(
  look: ChartStyle,
  values: readonly number[],
  title?: string,
): { min: number; max: number } {
  const afterBuildTicks = (axis: Scale): void => {
    const isLong = Math.log10(axis.max / axis.min) > DECADES_MAX;
    axis.ticks = axis.ticks.filter(({ value }) => {
      const part = Math.round((value / decadeOf(value)) * 10) / 10;
      return isLong ? part === 1 : ROUND_DIGITS.has(part);
    });
  };
  const callback = (value: number | string): string => {
    const number = Number(Number(value).toPrecision(3));
    return number >= 1 ? formatCount(number) : String(number);
  };
  const ticks = { maxRotation: 0, autoSkip: false, callback };
  return {
    ...createAxis(look, { type: 'logarithmic', afterBuildTicks, ticks }, title),
    ...computeLogAxisRange(values),
  };
}
