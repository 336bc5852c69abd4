/** Reconstructs an experiment from its results file, independently of its source files. */
import { DEFAULT_BEHAVIOUR_OPTIONS, type BehaviourOptions } from '../../consensus/raft/behaviour-options.ts';
import { readStoredScenario } from '../../scenarios/scenario.ts';
import { formatChangedFiles } from '../model/result-changes.ts';
import { switchExperimentEngine, type Experiment } from '../trials/experiment.ts';
import { hashExperimentInputs, listChangedProfiles } from '../trials/fingerprint.ts';
import { getGridPointSetup, type ExperimentGridPoint } from '../trials/grid-points.ts';
import type { TrialResult } from '../trials/trial.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { buildOutline } from './stored-outline.ts';

/**
 * Returns the experiment with its recorded engine, systems and seed. Throws a user-facing error if this version cannot
 * parse its text.
 */
export function loadStoredExperiment(saved: ExperimentResultsDatabase): Experiment {
  const outline = buildOutline(saved, saved.fields);
  const points = outline.points.map(({ system, ...point }, at): ExperimentGridPoint => {
    const scenario = readStoredScenario(`point ${at} in ${saved.file}`, point.text);
    return {
      ...point,
      scenario,
      ...getGridPointSetup(scenario),
      systemId: system?.id ?? readSystem(undefined).id,
    };
  });
  return switchExperimentEngine({ ...outline, points }, outline.engine);
}

/**
 * Like {@link loadStoredExperiment}, with the options that the saved trials ran with, so that a trial can be
 * simulated again. Throws a user-facing error if a profile has changed and its earlier options are unknown.
 */
export function loadExperimentForReplay(saved: ExperimentResultsDatabase): Experiment {
  const changed = listChangedProfiles(saved.scenarios, saved.asked?.profiles);
  const recorded = changed.length === 0 ? loadStoredExperiment(saved) : findRecordedExperiment(saved);
  if (recorded !== undefined) return recorded;
  throw new Error(
    `This trial cannot be replayed, because ${formatChangedFiles(changed)} since it ran. Run the experiment again.`,
  );
}

/** Returns the simulated experiment with the options that its trials ran with, or undefined if they are unknown. */
export function findRecordedExperiment(saved: ExperimentResultsDatabase): Experiment | undefined {
  try {
    const stored = loadStoredExperiment(saved);
    const current = { ...stored, measures: saved.asked?.measures ?? stored.measures };
    const earlier = [withoutRestartAdvance, withSingleSyncs, withoutBehaviour].map((revert) => ({
      ...current,
      points: current.points.map(revert),
    }));
    return [current, ...earlier].find((one) => hashExperimentInputs(one) === saved.head.fingerprint);
  } catch (error) {
    // A stored scenario is invalid if its profile was removed, or now conflicts with its options.
    if (error instanceof FileError) return undefined;
    throw error;
  }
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
