/** Plots a statistic of a measure against a parameter, or against the throughput that the parameter led to. */
import { formatExactNumber, formatReachedRate } from '../../text/amounts.ts';
import { chooseStatistic } from '../model/choose-statistic.ts';
import { SHARE_STATISTIC, THROUGHPUT_AXIS } from '../model/figure-choice.ts';
import { describeGridPoint, nameParameter, renameLabels } from '../model/grid-point-names.ts';
import type { GridPointResults } from '../model/results.ts';
import { TRIAL_EVENTS } from '../model/trial-events.ts';
import { countValues } from '../statistics/sample.ts';
import { chooseParameterScale, chooseStatisticScale, type Axis } from './axis.ts';
import { getDrawnY, withUnit, type FigurePoint, type FigureSeries } from './figure.ts';
import { addCaveats, type FigurePlot, type FigureSource, type PointSample } from './figure-source.ts';
import { chooseXAxis, type GridParameter } from './grid-parameters.ts';
import { formatPointValues, labelParameters } from './point-titles.ts';
import { describeStatisticMarks, readStatistic } from './statistic-point.ts';

/** An overloaded latency only measures the length of a trial, so it is drawn at most this many times as high as the others. */
const OVERLOAD_HEIGHT_MAX = 1.5;

/** Returns the name of the series that a grid point belongs to, if the parameter `x` is on the x axis. */
export function formatSeriesName({ labels }: Pick<GridPointResults, 'labels'>, x: string): string {
  const { [x]: _, ...others } = labels;
  return formatPointValues({ labels: others });
}

export function plotStatistic(
  samples: readonly PointSample[],
  parameter: GridParameter,
  quantity: string,
  source: FigureSource,
): FigurePlot {
  const { results, points: grid, measure, choice, isOnScreen } = source;
  const statistic = chooseStatistic(source);
  const isShare = statistic === SHARE_STATISTIC;
  const measures = results.measures.map(({ id }) => id);
  const isByThroughput = chooseXAxis(grid, measures, measure, choice) !== parameter.name;
  const series = capOverloads(buildSeries(samples, parameter, source, statistic, isByThroughput));
  const points = series.flatMap((one) => one.points);
  const xs = isByThroughput ? points.map(({ x }) => x) : [...parameter.positions.values()];
  const isNumeric = parameter.isNumeric || isByThroughput;
  const scales = {
    x: !isNumeric || xs.some((x) => x < 0) ? 'linear' : (choice.parameterScale ?? chooseParameterScale(xs)),
    y: isShare
      ? 'linear'
      : (choice.measureScale ?? chooseStatisticScale(points.map((point) => getDrawnY(point)))),
  };
  const hasBreak =
    (scales.x === 'log' && xs.includes(0)) ||
    (scales.y === 'log' && points.some(({ y, low, atLeast }) => [y, low, atLeast].includes(0)));
  const title = parameter.name === '' ? '' : labelParameters([parameter.name], results.names);
  const ticks = listParameterTicks(parameter);
  const yLabel = statistic === 'median' ? quantity : `${quantity}, ${statistic}`;
  return {
    kind: 'parameter',
    xLabel: isByThroughput ? 'Acknowledged writes per second' : withUnit(title, parameter.unit),
    yLabel: isShare ? `Trials with ${TRIAL_EVENTS.get(measure)?.noun}` : yLabel,
    ...(isShare && { isShare }),
    ...(isOnScreen && !isByThroughput && { xScale: { label: title, ticks } }),
    series,
    scales,
    xExtent: xs,
    ...(isByThroughput && { isXMeasured: true }),
    ...(!isNumeric && { categories: ticks.map(({ label }) => label) }),
    marks: [
      ...describeStatisticMarks(statistic, points),
      isByThroughput
        ? `Points are joined in the order of ${nameParameter(parameter.name, results.names)}.`
        : series.length > 1 && 'Series are shifted sideways.',
      hasBreak && 'A break separates 0 from the log scale.',
    ],
  };
}

/** Returns the values of a parameter with their units, in the order of the axis. */
function listParameterTicks({ name, positions }: GridParameter): Axis['ticks'] {
  return [...positions]
    .map(([label, value]) => ({
      value,
      label: formatPointValues({ labels: name === '' ? {} : { [name]: label } }),
    }))
    .sort((one, other) => one.value - other.value);
}

/** The points of a series are in the order of the parameter, whatever is on the x axis. */
function buildSeries(
  samples: readonly PointSample[],
  { name, positions }: GridParameter,
  { results, measure }: FigureSource,
  statistic: string,
  isByThroughput: boolean,
): FigureSeries[] {
  const getPosition = ({ point }: PointSample): number =>
    positions.get(String(point.labels[name] ?? '')) ?? NaN;
  const toPoint = (sample: PointSample): FigurePoint[] => {
    const { point } = sample;
    const found = point.figures[measure];
    const x = isByThroughput ? (point.figures[THROUGHPUT_AXIS]?.median ?? null) : getPosition(sample);
    if (countValues(sample.sample) === 0 || found === undefined || x === null) return [];
    const plotted = { x, gridPoint: point.point, ...readStatistic(statistic, found) };
    const { overload } = point;
    const remark =
      overload &&
      `not sustained: ${formatReachedRate(overload.reachedPerSecond)} of ${formatExactNumber(overload.perSecond)}`;
    return [
      addCaveats({ ...plotted, ...(remark && plotted.atLeast !== undefined && { remark }) }, point, measure),
    ];
  };
  return [...Map.groupBy(samples, ({ point }) => formatSeriesName(point, name))].flatMap(([series, own]) => {
    const points = own.sort((one, other) => getPosition(one) - getPosition(other)).flatMap(toPoint);
    const { [name]: _, ...labels } = own[0]?.point.labels ?? {};
    const caption = describeGridPoint({ labels: renameLabels(labels, results.names) });
    return points.length === 0 ? [] : { name: series, caption, points };
  });
}

function capOverloads(series: readonly FigureSeries[]): FigureSeries[] {
  const known = series.flatMap(({ points }) => points.map(({ y }) => y).filter(Number.isFinite));
  const cap = OVERLOAD_HEIGHT_MAX * Math.max(0, ...known) || Infinity;
  const limit = (point: FigurePoint): FigurePoint =>
    point.remark === undefined ? point : { ...point, drawnAt: Math.min(point.atLeast ?? cap, cap) };
  return series.map((one) => ({ ...one, points: one.points.map(limit) }));
}
