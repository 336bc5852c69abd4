/** The user's experiment files. Each is stored in `root`, the root folder of all results. */
import path from 'node:path';
import { findUserDocument, importUserDocument } from '../../runtime/user-documents.ts';
import { readText } from '../../scenarios/text-file.ts';
import {
  parseExperiment,
  readExperiment,
  getBuiltInExperimentPath,
  type Experiment,
} from '../trials/experiment.ts';

interface NamedExperiment {
  readonly experiment: Experiment;
  readonly text: string;
}

/** Validates and stores an experiment file, and returns its name. Throws a `FileError` if it is invalid. */
export function saveUserExperiment(root: string, file: string, text: string): string {
  parseExperiment(file, text, null);
  return importUserDocument('experiment', file, text, root);
}

/** Loads a user's or built-in experiment by name. The caller chooses and checks the trials and the engine. Throws a `FileError`. */
export function loadExperimentByName(root: string, name: string): NamedExperiment {
  const file = findUserDocument('experiment', name, root);
  if (file === undefined) return readExperiment(getBuiltInExperimentPath(name));
  const text = readText(file);
  return {
    text,
    experiment: parseExperiment(path.basename(file), text, null, { trials: true, engine: true }),
  };
}
