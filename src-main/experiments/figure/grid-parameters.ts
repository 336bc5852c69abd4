/** Reads the parameters of a grid as x axes, and chooses the chart for a grid. */
import { parseDuration } from '../../text/parse-duration.ts';
import { chooseStatistic, type FigureSubject } from '../model/choose-statistic.ts';
import {
  SHARE_STATISTIC,
  THROUGHPUT_AXIS,
  type ExperimentFigureKind,
  type FigureChoice,
} from '../model/figure-choice.ts';
import type { GridPointResults } from '../model/results.ts';

/** The maximum number of curves that can be distinguished in one chart. */
export const VISIBLE_CURVES_MAX = 6;

type Labelled = Pick<GridPointResults, 'labels'>;

export interface GridParameter {
  readonly name: string;
  readonly unit: string;
  /** False if the values are names, which are placed at 0, 1, 2 and so on. */
  readonly isNumeric: boolean;
  /** The position of each value on the axis, by its label. */
  readonly positions: ReadonlyMap<string, number>;
}

/** Returns the parameters that vary: numeric ones first, and among them those with the most values. */
export function listGridParameters(points: readonly Labelled[]): GridParameter[] {
  return Object.keys(points[0]?.labels ?? {})
    .map((name) => readParameter(name, [...new Set(points.map(({ labels }) => String(labels[name])))]))
    .filter(({ positions }) => positions.size > 1)
    .sort((a, b) => Number(b.isNumeric) - Number(a.isNumeric) || b.positions.size - a.positions.size);
}

/** A bare 0 fits any unit, and durations in different units are converted to milliseconds. */
function readParameter(name: string, labels: readonly string[]): GridParameter {
  const place = (toPosition: (label: string, at: number) => number) =>
    new Map(labels.map((label, at) => [label, toPosition(label, at)]));
  const amounts = labels.filter((label) => label !== '0');
  const [unit, ...others] = new Set(amounts.map((label) => /^-?\d+(?:\.\d+)? ?([a-z%]*)$/i.exec(label)?.[1]));
  if (unit !== undefined && others.length === 0)
    return { name, unit, isNumeric: true, positions: place(Number.parseFloat) };
  if (amounts.every((label) => parseDuration(label) !== undefined))
    return { name, unit: 'ms', isNumeric: true, positions: place((label) => parseDuration(label) ?? 0) };
  return { name, unit: '', isNumeric: false, positions: place((_, at) => at) };
}

/** Returns the parameter for the x axis. If none varies, that is the first one, with its only value as a name. */
export function chooseXParameter(points: readonly Labelled[], { x }: FigureChoice): GridParameter {
  const parameters = listGridParameters(points);
  const [name = '', value] = Object.entries(points[0]?.labels ?? {})[0] ?? [];
  return (
    parameters.find((one) => one.name === x) ??
    parameters[0] ?? { name, unit: '', isNumeric: false, positions: new Map([[String(value ?? ''), 0]]) }
  );
}

/** True if the throughput can be on the x axis of a chart of this measure. */
export function allowsThroughputAxis(
  points: readonly Labelled[],
  measures: readonly string[],
  measure: string,
): boolean {
  const parameters = listGridParameters(points).map(({ name }) => name);
  return (
    measures.includes(THROUGHPUT_AXIS) &&
    measure !== THROUGHPUT_AXIS &&
    parameters.length > 0 &&
    !parameters.includes(THROUGHPUT_AXIS)
  );
}

/** Returns the name of what is on the x axis: a parameter, or the throughput. */
export function chooseXAxis(
  points: readonly Labelled[],
  measures: readonly string[],
  measure: string,
  choice: FigureChoice,
): string {
  return choice.x === THROUGHPUT_AXIS && allowsThroughputAxis(points, measures, measure)
    ? THROUGHPUT_AXIS
    : chooseXParameter(points, choice).name;
}

/** True if there is something to plot against a parameter. A single row only has its share of trials. */
export function allowsParameterChart(subject: FigureSubject): boolean {
  return listGridParameters(subject.points).length > 0 || chooseStatistic(subject) === SHARE_STATISTIC;
}

/** Returns the chosen kind of figure, or else one that can show all of these grid points readably. */
export function chooseFigureKind(subject: FigureSubject): ExperimentFigureKind {
  const { points, choice } = subject;
  const { chart } = choice;
  if (chart !== undefined && (chart !== 'parameter' || allowsParameterChart(subject))) return chart;
  if (listGridParameters(points)[0]?.isNumeric || chooseStatistic(subject) === SHARE_STATISTIC)
    return 'parameter';
  return points.length <= VISIBLE_CURVES_MAX ? 'cdf' : 'boxes';
}
