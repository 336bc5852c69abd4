/** Reconstructs an experiment from its results file, independently of its source files. */
import { DEFAULT_BEHAVIOUR_OPTIONS, type BehaviourOptions } from '../../consensus/raft/behaviour-options.ts';
import { readStoredScenario } from '../../scenarios/scenario.ts';
import { switchExperimentEngine, createExperimentFromGrid, type Experiment } from '../trials/experiment.ts';
import { experimentFieldsSchema } from '../trials/experiment-fields.ts';
import { describeChangedProfiles, hashExperimentInputs, listChangedProfiles } from '../trials/fingerprint.ts';
import { getGridPointSetup, type ExperimentGridPoint } from '../trials/grid-points.ts';
import { expandGrid } from '../trials/parameters.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { readYaml } from '../../scenarios/yaml-file.ts';
import { findPublishedCurveSet } from './outcome.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';

/**
 * Returns the experiment with its recorded engine, systems and seed. Throws a user-facing error if this version cannot
 * parse its text.
 */
export function loadStoredExperiment({
  file,
  head,
  scenarios,
  systems,
}: Pick<ExperimentResultsDatabase, 'file' | 'head' | 'scenarios' | 'systems'>): Experiment {
  const { text, engine, seed } = head;
  const fields = readYaml(`the experiment in ${file}`, text, experimentFieldsSchema).value;
  const combinations = expandGrid(fields.grid ?? {});
  const { published } = fields;
  const curves = published && findPublishedCurveSet(published.curves)?.curves;
  const points = scenarios.map((said, at): ExperimentGridPoint => {
    const scenario = readStoredScenario(`point ${at} in ${file}`, said);
    const { labels, values } = combinations[at] ?? { labels: {}, values: {} };
    return {
      labels,
      values,
      scenario,
      text: said,
      ...getGridPointSetup(scenario),
      systemId: systems[at]?.id ?? readSystem(undefined).id,
      published: curves?.get(String(combinations[at]?.labels[published?.by ?? ''])),
    };
  });
  return { ...switchExperimentEngine(createExperimentFromGrid(fields, points), engine), seed };
}

/**
 * Like {@link loadStoredExperiment}, with the options that the saved trials ran with, so that a trial can be
 * simulated again. Throws a user-facing error if a profile has changed and its earlier options are unknown.
 */
export function loadExperimentForReplay(saved: ExperimentResultsDatabase): Experiment {
  const current = loadStoredExperiment(saved);
  const changed = listChangedProfiles(current, saved.asked?.profiles);
  if (changed.length === 0) return current;
  const measures = saved.asked?.measures ?? current.measures;
  const earlier = [withoutRestartAdvance, withSingleSyncs, withoutBehaviour].map((revert) => ({
    ...current,
    points: current.points.map(revert),
  }));
  const recorded = [current, ...earlier].find(
    (one) => hashExperimentInputs({ ...one, measures }) === saved.head.fingerprint,
  );
  if (recorded !== undefined) return recorded;
  throw new Error(
    `This trial cannot be replayed, because ${describeChangedProfiles(changed)} since it ran. Run the experiment again.`,
  );
}

/** Removes the planted bug if the trial is from older results, so that a replay shows the run that was measured. */
export function adaptToStoredTrial(experiment: Experiment, { safety }: TrialResult): Experiment {
  if (safety !== undefined) return experiment;
  const points = experiment.points.map((point) => ({
    ...point,
    scenario: { ...point.scenario, bug: undefined },
  }));
  return { ...experiment, points };
}

/** Returns the grid point as it was before a profile set `advanceOnRestart`. */
function withoutRestartAdvance(point: ExperimentGridPoint): ExperimentGridPoint {
  return withBehaviour(point, { advanceOnRestart: false });
}

/** Returns the grid point as it was before the profiles counted their syncs. */
function withSingleSyncs(point: ExperimentGridPoint): ExperimentGridPoint {
  return withBehaviour(withoutRestartAdvance(point), { syncsPerAppend: 1, syncsPerVote: 1 });
}

/** Returns the grid point as it was before the profiles set the behaviour of their systems. */
function withoutBehaviour(point: ExperimentGridPoint): ExperimentGridPoint {
  const { overlapPersistence = true } = point.scenario.cluster.options;
  const { options } = withBehaviour(point, DEFAULT_BEHAVIOUR_OPTIONS);
  return { ...point, options: { ...options, overlapPersistence } };
}

/** Only Raft has behaviour options, so a grid point of another protocol stays as it is. */
function withBehaviour(
  point: ExperimentGridPoint,
  behaviour: Partial<BehaviourOptions>,
): ExperimentGridPoint {
  return point.protocol === 'raft' ? { ...point, options: { ...point.options, ...behaviour } } : point;
}
