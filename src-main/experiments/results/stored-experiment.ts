/** Reconstructs an experiment from its results file, independently of its source files. */
import { readStoredScenario } from '../../scenarios/scenario.ts';
import { withEngine, withPoints, type Experiment } from '../trials/experiment.ts';
import { experimentFields } from '../trials/experiment-fields.ts';
import { initialProtocolAndOptions, type ExperimentPoint } from '../trials/points.ts';
import { expandGrid } from '../trials/parameters.ts';
import { readYaml } from '../../scenarios/yaml-file.ts';
import type { SavedResults } from './saved-results.ts';

/**
 * Returns the experiment with its recorded engine and seed. Throws a user-facing error if this version cannot
 * parse its text.
 */
export function loadStoredExperiment({
  file,
  head,
  scenarios,
}: Pick<SavedResults, 'file' | 'head' | 'scenarios'>): Experiment {
  const { text, engine, seed } = head;
  const fields = readYaml(`the experiment in ${file}`, text, experimentFields).value;
  const combinations = expandGrid(fields.grid ?? {});
  const points = scenarios.map((said, at): ExperimentPoint => {
    const scenario = readStoredScenario(`point ${at} in ${file}`, said);
    const { labels, values } = combinations[at] ?? { labels: {}, values: {} };
    return {
      ...{ labels, values, scenario, text: said },
      ...initialProtocolAndOptions(scenario),
      published: undefined,
    };
  });
  return { ...withEngine(withPoints(fields, points), engine), seed };
}
