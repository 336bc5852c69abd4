/** Names the parameters and their values in the charts and tables of an experiment. */
import { capitalize } from '../../text/words.ts';
import { formatGridPointTitle, nameParameter } from '../model/grid-point-names.ts';
import type { ExperimentResults, GridPointResults } from '../model/results.ts';

/** Returns the heading above the values of these parameters, such as `Length of the pause · protocol`. */
export function labelParameters(parameters: readonly string[], names: ExperimentResults['names']): string {
  return capitalize(parameters.map((parameter) => nameParameter(parameter, names)).join(' · '));
}

/** Returns the values of a grid point as a reader writes them, such as `Raft · 50 ms`. */
export function formatPointValues({ labels }: Pick<GridPointResults, 'labels'>): string {
  const readable = Object.entries(labels).map(([parameter, value]): [string, string] => [
    parameter,
    String(value)
      .replace(/^([\d.]+)(ms|s)$/, '$1 $2')
      .replace(/^(raft|paxos)$/, capitalize),
  ]);
  return formatGridPointTitle({ labels: Object.fromEntries(readable) });
}
