/** Names the parameters and their values in the charts and tables of an experiment. */
import { capitalize } from '../../text/words.ts';
import { formatGridPointTitle, formatParameterValue, nameParameter } from '../model/grid-point-names.ts';
import type { ExperimentResults, GridPointResults } from '../model/results.ts';

/** Returns the heading above the values of these parameters, such as `Length of the pause · protocol`. */
export function labelParameters(parameters: readonly string[], names: ExperimentResults['names']): string {
  return capitalize(parameters.map((parameter) => nameParameter(parameter, names)).join(' · '));
}

/** Returns the values of a grid point as a reader writes them, such as `Raft · 50 ms`. */
export function formatPointValues({ labels }: Pick<GridPointResults, 'labels'>): string {
  const values = Object.entries(labels).map(([parameter, value]) => formatParameterValue(parameter, value));
  return values.join(' · ') || formatGridPointTitle({ labels });
}
