/** Plots a statistic of a measure against a parameter, or against the throughput that the parameter led to. */
import { formatExactNumber, formatReachedRate } from '../../text/amounts.ts';
import { chooseStatistic, THROUGHPUT_AXIS } from '../model/figure-choice.ts';
import { describeGridPoint, formatGridPointTitle } from '../model/grid-point-names.ts';
import type { GridPointResults } from '../model/results.ts';
import { chooseParameterScale, chooseStatisticScale } from './axis.ts';
import { withUnit, type FigurePoint, type FigureSeries } from './figure.ts';
import {
  addCaveats,
  labelParameters,
  type FigurePlot,
  type FigureSource,
  type Sample,
} from './figure-source.ts';
import { chooseXAxis, type GridParameter } from './grid-parameters.ts';
import { describeStatisticMarks, readStatistic } from './statistic-point.ts';

/** An overloaded latency only measures the length of a trial, so it is drawn at most this many times as high as the others. */
const OVERLOAD_HEIGHT_MAX = 1.5;

/** Returns the name of the series that a grid point belongs to, if the parameter `x` is on the x axis. */
export function formatSeriesName({ labels }: Pick<GridPointResults, 'labels'>, x: string): string {
  const { [x]: _, ...others } = labels;
  return formatGridPointTitle({ labels: others });
}

export function plotStatistic(
  samples: readonly Sample[],
  parameter: GridParameter,
  quantity: string,
  { results, points: grid, measure, choice }: FigureSource,
): FigurePlot {
  const statistic = chooseStatistic(results.quantiles, choice);
  const measures = results.measures.map(({ id }) => id);
  const isByThroughput = chooseXAxis(grid, measures, measure, choice) !== parameter.name;
  const series = capOverloads(buildSeries(samples, parameter, measure, statistic, isByThroughput));
  const points = series.flatMap((one) => one.points);
  const xs = isByThroughput ? points.map(({ x }) => x) : [...parameter.positions.values()];
  const isNumeric = parameter.isNumeric || isByThroughput;
  const scales = {
    x: !isNumeric || xs.some((x) => x < 0) ? 'linear' : (choice.parameterScale ?? chooseParameterScale(xs)),
    y: choice.measureScale ?? chooseStatisticScale(points.map(({ y, atLeast = y }) => atLeast)),
  };
  const hasBreak =
    (scales.x === 'log' && xs.includes(0)) ||
    (scales.y === 'log' && points.some(({ y, low, atLeast }) => [y, low, atLeast].includes(0)));
  return {
    kind: 'parameter',
    xLabel: isByThroughput
      ? 'Acknowledged writes per second'
      : withUnit(labelParameters([parameter.name]), parameter.unit),
    yLabel: statistic === 'median' ? quantity : `${quantity}, ${statistic}`,
    series,
    scales,
    xExtent: xs,
    ...(isByThroughput && { isXMeasured: true }),
    ...(!isNumeric && { categories: [...parameter.positions.keys()] }),
    marks: [
      ...describeStatisticMarks(statistic, points),
      isByThroughput
        ? `Points are joined in the order of ${parameter.name}.`
        : series.length > 1 && 'Series are shifted sideways.',
      hasBreak && 'A break separates 0 from the log scale.',
    ],
  };
}

/** The points of a series are in the order of the parameter, whatever is on the x axis. */
function buildSeries(
  samples: readonly Sample[],
  { name, positions }: GridParameter,
  measure: string,
  statistic: string,
  isByThroughput: boolean,
): FigureSeries[] {
  const getPosition = ({ point }: Sample): number => positions.get(String(point.labels[name])) ?? NaN;
  const toPoint = (sample: Sample): FigurePoint[] => {
    const { point, values } = sample;
    const found = point.figures[measure];
    const x = isByThroughput ? (point.figures[THROUGHPUT_AXIS]?.median ?? null) : getPosition(sample);
    if (values.length === 0 || found === undefined || x === null) return [];
    const plotted = { x, ...readStatistic(statistic, found, sample) };
    const { overload } = point;
    const remark =
      overload &&
      `overloaded: ${formatReachedRate(overload.reachedPerSecond)} of ${formatExactNumber(overload.perSecond)}`;
    return [
      addCaveats({ ...plotted, ...(remark && plotted.atLeast !== undefined && { remark }) }, point, measure),
    ];
  };
  return [...Map.groupBy(samples, ({ point }) => formatSeriesName(point, name))].flatMap(([series, own]) => {
    const points = own.sort((one, other) => getPosition(one) - getPosition(other)).flatMap(toPoint);
    const { [name]: _, ...labels } = own[0]?.point.labels ?? {};
    return points.length === 0 ? [] : { name: series, caption: describeGridPoint({ labels }), points };
  });
}

function capOverloads(series: readonly FigureSeries[]): FigureSeries[] {
  const known = series.flatMap(({ points }) => points.map(({ y }) => y).filter(Number.isFinite));
  const cap = OVERLOAD_HEIGHT_MAX * Math.max(0, ...known) || Infinity;
  const limit = (point: FigurePoint): FigurePoint =>
    point.remark === undefined ? point : { ...point, atLeast: Math.min(point.atLeast ?? cap, cap) };
  return series.map((one) => ({ ...one, points: one.points.map(limit) }));
}
