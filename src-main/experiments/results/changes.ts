/** Finds what has changed since results were stored. A change is reported, and never prevents reading them. */
import { isDeepStrictEqual } from 'node:util';
import { isBuiltInScenarioName } from '../../scenarios/scenario.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { readYamlFile } from '../../scenarios/yaml-file.ts';
import type { ChangedFile, ResultChanges } from '../model/results.ts';
import { getBuiltInExperimentPath, listBuiltInExperiments } from '../trials/experiment.ts';
import { experimentFieldsSchema, type ExperimentFields } from '../trials/experiment-fields.ts';
import { listChangedProfiles } from '../trials/fingerprint.ts';
import { expandScenarioTexts } from '../trials/grid-points.ts';
import { areEquivalentScenarios } from '../trials/scenario-texts.ts';
import type { ExperimentResultsDatabase } from './saved-results.ts';

/** @param experiment The name of a built-in experiment that the caller knows to have changed. */
export function findChanges(saved: ExperimentResultsDatabase, experiment?: string): ResultChanges {
  const { corrections } = saved;
  if (corrections !== undefined) return { corrections };
  const { fields } = saved;
  const changed: ChangedFile[] = listChangedProfiles(saved.asked.profiles);
  const scenario = getBuiltInScenarioName(fields);
  if (scenario !== undefined && !hasStoredScenarios(saved, fields, ''))
    changed.push({ kind: 'scenario', name: scenario });
  const name = experiment ?? findChangedExperiment(saved);
  if (name !== undefined) changed.push({ kind: 'experiment', name });
  return changed.length > 0 ? { changed } : {};
}

/**
 * True if an experiment file describes the stored trials, whatever has changed in the built-in files that it names.
 * The engine and the measures are not compared, because flags can override them.
 *
 * @param folder The folder for resolving the path of a scenario.
 */
export function describesStoredTrials(
  saved: ExperimentResultsDatabase,
  fields: ExperimentFields,
  folder: string,
): boolean {
  const areSame = (...names: (keyof ExperimentFields)[]): boolean =>
    names.every((name) => isDeepStrictEqual(fields[name], saved.fields[name]));
  if (!areSame('seed', 'disks', 'checkRules', 'grid')) return false;
  const namesFile = typeof fields.scenario === 'string' && getBuiltInScenarioName(fields) === undefined;
  return (!namesFile && areSame('scenario', 'with')) || hasStoredScenarios(saved, fields, folder);
}

/** Like {@link describesStoredTrials}, but the engine and the measures of both files must match too. */
export function isStoredExperiment(saved: ExperimentResultsDatabase, fields: ExperimentFields): boolean {
  return (
    describesStoredTrials(saved, fields, '') &&
    fields.engine === saved.fields.engine &&
    isDeepStrictEqual(fields.measures, saved.fields.measures)
  );
}

function findChangedExperiment(saved: ExperimentResultsDatabase): string | undefined {
  const name = saved.asked.builtIn ?? undefined;
  if (name === undefined || !listBuiltInExperiments().includes(name)) return name;
  const { value } = readYamlFile(getBuiltInExperimentPath(name), experimentFieldsSchema);
  return isStoredExperiment(saved, value) ? undefined : name;
}

function getBuiltInScenarioName({ scenario }: ExperimentFields): string | undefined {
  return typeof scenario === 'string' && isBuiltInScenarioName(scenario) ? scenario : undefined;
}

/** False if the scenario that the fields name has changed or no longer exists. */
function hasStoredScenarios(
  saved: ExperimentResultsDatabase,
  fields: ExperimentFields,
  folder: string,
): boolean {
  try {
    return areEquivalentScenarios(expandScenarioTexts(fields, folder), saved.scenarios);
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}
