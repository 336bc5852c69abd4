/** How the user wants the results of an experiment to be drawn. */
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

/** Applies a change. A scale that was chosen for one parameter does not carry over to another. */
export function changeFigureChoice(choice: FigureChoice, change: FigureChoice): FigureChoice {
  const isOtherParameter = change.x !== undefined && change.x !== choice.x;
  return { ...choice, ...(isOtherParameter && { parameterScale: undefined }), ...change };
}
