import type { ExperimentSummary, FigureChoice } from '../../../src-main/api/index.ts';
import { formatGridPointName } from './grid-points.ts';

/** How a card runs a built-in experiment. Its options start with the same values. */
export interface ExperimentPreset {
  readonly name: string;
  /** The number of trials per configuration. */
  readonly trials: number;
  /** The names of the configurations to run. By default, all of them. */
  readonly only?: readonly string[];
  /** The chart that its results open on. By default, the grid decides. */
  readonly figure?: FigureChoice;
}

/** Returns the indexes of the grid points that a preset runs, or all indexes if there is no preset. */
export function listPresetPoints(grid: ExperimentSummary['grid'], preset?: ExperimentPreset): number[] {
  return grid
    .filter((one) => preset?.only?.includes(formatGridPointName(one)) ?? true)
    .map(({ point }) => point);
}
