/** Reconstructs an experiment from its results file, independently of its source files. */
import { readStoredScenario } from '../../scenarios/scenario.ts';
import { switchExperimentEngine, type Experiment } from '../trials/experiment.ts';
import { hashExperimentInputs } from '../trials/fingerprint.ts';
import { getGridPointSetup, type ExperimentGridPoint } from '../trials/grid-points.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';
import { buildOutline } from './stored-outline.ts';

/**
 * Returns the experiment with its recorded engine, systems and seed. Throws a user-facing error if this version cannot
 * parse its text.
 */
export function loadStoredExperiment(saved: ExperimentResultsDatabase): Experiment {
  const outline = buildOutline(saved);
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

/** Returns the stored experiment, or undefined if today's profiles give other options than its trials ran with. */
export function findRecordedExperiment(saved: ExperimentResultsDatabase): Experiment | undefined {
  try {
    const current = { ...loadStoredExperiment(saved), measures: saved.asked.measures };
    return hashExperimentInputs(current) === saved.head.fingerprint ? current : undefined;
  } catch (error) {
    // A stored scenario is invalid if its profile was removed, or now conflicts with its options.
    if (error instanceof FileError) return undefined;
    throw error;
  }
}
