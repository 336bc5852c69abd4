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

export function findChanges(saved: ExperimentResultsDatabase): ResultChanges {
  const { corrections } = saved;
  if (corrections !== undefined) return { corrections };
  const { fields } = saved;
  const changed: ChangedFile[] = listChangedProfiles(saved.asked.profiles);
  const scenario = getBuiltInScenarioName(fields);
  if (scenario !== undefined && !hasStoredScenarios(saved, fields))
    changed.push({ kind: 'scenario', name: scenario });
  const name = findChangedExperiment(saved);
  if (name !== undefined) changed.push({ kind: 'experiment', name });
  return changed.length > 0 ? { changed } : {};
}

/** True if a built-in experiment file describes the stored trials, whatever has changed in the files that it names. */
function isStoredExperiment(saved: ExperimentResultsDatabase, fields: ExperimentFields): boolean {
  const areSame = (...names: (keyof ExperimentFields)[]): boolean =>
    names.every((name) => isDeepStrictEqual(fields[name], saved.fields[name]));
  if (!areSame('seed', 'disks', 'checkRules', 'grid', 'engine', 'measures')) return false;
  return areSame('scenario', 'with') || hasStoredScenarios(saved, fields);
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
function hasStoredScenarios(saved: ExperimentResultsDatabase, fields: ExperimentFields): boolean {
  try {
    return areEquivalentScenarios(expandScenarioTexts(fields, ''), saved.scenarios);
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}
