/** How the user wants the results of an experiment to be drawn. */
import type { ExperimentResults, GridPointResults } from './results.ts';
import { TRIAL_EVENTS } from './trial-events.ts';

export const EXPERIMENT_FIGURE_KINDS = ['parameter', 'cdf', 'boxes'] as const;
export type ExperimentFigureKind = (typeof EXPERIMENT_FIGURE_KINDS)[number];

export const AXIS_SCALES = ['linear', 'log'] as const;
export type AxisScale = (typeof AXIS_SCALES)[number];

export const LOG_SCALE_REFUSAL =
  'The x axis stays linear, because not all of its values are positive numbers.';

/** As the `x` of a choice: the measured throughput, unless the grid has a parameter of this name. */
export const THROUGHPUT_AXIS = 'throughput';

/** The statistic that is the share of the trials with a value above 0. Only the measures in `TRIAL_EVENTS` have it. */
export const SHARE_STATISTIC = 'share';

/** A field that is absent, or that does not fit the results, gets a default that suits the data. */
export interface FigureChoice {
  readonly measure?: string | undefined;
  readonly chart?: ExperimentFigureKind | undefined;
  /** The grid parameter on the x axis, or {@link THROUGHPUT_AXIS}. */
  readonly x?: string | undefined;
  /** One of {@link listFigureStatistics}. */
  readonly statistic?: string | undefined;
  readonly parameterScale?: AxisScale | undefined;
  /** The scale of the measure: the y axis of a chart against a parameter, and otherwise the x axis. */
  readonly measureScale?: AxisScale | undefined;
}

/** The data that a choice applies to. */
export interface FigureSubject {
  readonly results: Pick<ExperimentResults, 'measures' | 'quantiles'>;
  readonly points: readonly Pick<GridPointResults, 'labels' | 'figures'>[];
  readonly measure: string;
  readonly choice: FigureChoice;
}

/** @param quantiles The quantiles that the results report, in percent. */
export function listFigureStatistics(quantiles: readonly number[], measure: string): string[] {
  const others = quantiles.filter((percent) => percent !== 50).map((percent) => `p${percent}`);
  return ['median', ...others, 'mean', 'max', ...(TRIAL_EVENTS.has(measure) ? [SHARE_STATISTIC] : [])];
}

/** Returns the chosen measure, or the first if the results do not have it. */
export function chooseMeasure(
  measures: readonly { readonly id: string }[],
  { measure }: FigureChoice = {},
): string {
  return (measures.find(({ id }) => id === measure) ?? measures[0])?.id ?? '';
}

/** Returns the chosen statistic, or the default if the measure does not have it. */
export function chooseStatistic(subject: FigureSubject): string {
  const { results, measure, choice } = subject;
  const chosen = listFigureStatistics(results.quantiles, measure).find((one) => one === choice.statistic);
  // A share has no logarithmic scale, so a choice of one refers to the median.
  return chosen ?? (choice.measureScale !== 'log' && prefersShare(subject) ? SHARE_STATISTIC : 'median');
}

/** True if a median of 0 would hide an event, or if a single row only has to say how often the event happened. */
function prefersShare({ results, points, measure }: FigureSubject): boolean {
  if (!TRIAL_EVENTS.has(measure)) return false;
  const isCount = results.measures.find(({ id }) => id === measure)?.unit === 'count';
  const rows = points.flatMap(({ figures }) => figures[measure] ?? []);
  const atZero = rows.filter(({ median }) => median === 0);
  if (points.length === 1) return isCount || atZero.length > 0;
  return atZero.length > 0 && (isCount ? rows : atZero).some(({ affected = 0 }) => affected > 0);
}

/** Applies a change. A scale that was chosen for one parameter does not carry over to another. */
export function changeFigureChoice(choice: FigureChoice, change: FigureChoice): FigureChoice {
  const isOtherParameter = change.x !== undefined && change.x !== choice.x;
  return { ...choice, ...(isOtherParameter && { parameterScale: undefined }), ...change };
}
