/** Applies the flags of `quorum-lab experiment` that select grid points, trials and statistics. */
import { TRIALS_MAX } from '../../experiments/model/results.ts';
import {
  filterGridPoints,
  getMaxTrialCount,
  hasDefaultQuantiles,
  listSupportedQuantiles,
  validateTrialCount,
  type ExperimentOutline,
} from '../../experiments/trials/experiment.ts';
import type { GridPointOutline } from '../../experiments/trials/grid-points.ts';
import { suggestName } from '../../text/nearest-name.ts';
import { parseIntegerFlag, UsageError } from '../output.ts';
import type { ExperimentFlags } from './experiment-flags.ts';

/** @param isBuiltIn If true, a quantile that needs more trials is left out, because the user did not ask for it. */
export function applySelectionFlags<Point extends GridPointOutline>(
  experiment: ExperimentOutline<Point>,
  { without, trials, quantiles, only }: ExperimentFlags,
  isBuiltIn: boolean,
): ExperimentOutline<Point> {
  const asked = {
    ...selectGridPoints(experiment, '--only', only),
    ...(without === undefined ? {} : { measures: omitMeasures(experiment.measures, without.split(',')) }),
    ...(trials === undefined ? {} : { trials: parseIntegerFlag('--trials', trials, 1, TRIALS_MAX) }),
    ...(quantiles === undefined ? {} : { quantiles: readQuantiles(quantiles) }),
  };
  const supported = listSupportedQuantiles(getMaxTrialCount(asked), asked);
  const isOptional = quantiles === undefined && (isBuiltIn || hasDefaultQuantiles(asked));
  if (isOptional && supported.length > 0) return { ...asked, quantiles: supported };
  const flaw = validateTrialCount(getMaxTrialCount(asked), asked);
  if (flaw !== undefined) throw new UsageError(`--trials: ${flaw} with --quantiles.`);
  return asked;
}

/**
 * Restricts the experiment to the parameter combinations that match all the given filters.
 *
 * @param flag The flag that supplied the filters, for error messages.
 */
export function selectGridPoints<Point extends GridPointOutline>(
  experiment: ExperimentOutline<Point>,
  flag: string,
  given: readonly string[] = [],
): ExperimentOutline<Point> {
  return given.reduce((some, one) => {
    const [, parameter, values] = /^([^=]+)=(.+)$/.exec(one) ?? [];
    if (parameter === undefined || values === undefined)
      throw new UsageError(`${flag} ${one}: give a parameter and its values, such as nodes=3,5.`);
    return filterGridPoints(some, parameter, values.split(','));
  }, experiment);
}

function omitMeasures([first = '', ...others]: readonly string[], omitted: readonly string[]): string[] {
  const wrong = omitted.find((id) => !others.includes(id));
  if (wrong === undefined) return [first, ...others.filter((id) => !omitted.includes(id))];
  throw new UsageError(
    `--without "${wrong}": only the measures after the first can be left out. This experiment has ${[first, ...others].join(', ')}.${suggestName(wrong, others)}`,
  );
}

function readQuantiles(list: string): number[] {
  return list.split(',').map((text) => {
    const percent = Number(text);
    if (text.trim() !== '' && percent > 0 && percent < 100) return percent;
    throw new UsageError(
      `--quantiles "${text}" is not a valid percentile. Give numbers between 0 and 100, such as 50,90,99.`,
    );
  });
}
