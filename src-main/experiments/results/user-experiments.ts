/**
 * Stores the experiment files that users add in the UI. Each is copied next to its results folder, so it is
 * still available after a restart.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import {
  parseExperiment,
  readExperiment,
  getBuiltInExperimentPath,
  listBuiltInExperiments,
  type Experiment,
} from '../trials/experiment.ts';
import { FileError, readText } from '../../scenarios/text-file.ts';

const NAME_CHARS_MAX = 60;
const HASH_CHARS = 8;
/** The name of the folder that holds the results of claims. A user's experiment cannot have this name. */
const CLAIMS = 'claims';
const ENDING = '.yaml';

interface NamedExperiment {
  readonly experiment: Experiment;
  readonly text: string;
}

/**
 * Returns the names of the user's experiments, sorted.
 *
 * @param root The root folder of all results.
 */
export function listUserExperiments(root: string): string[] {
  if (!existsSync(root)) return [];
  return readdirSync(root)
    .filter((file) => /^[a-z0-9-]+\.yaml$/.test(file))
    .map((file) => file.slice(0, -ENDING.length))
    .sort();
}

/**
 * Validates and stores an experiment file, replacing any with the same name, and returns its name. Throws
 * {@link FileError} with the line and column if it is invalid.
 */
export function saveUserExperiment(root: string, file: string, text: string): string {
  parseExperiment(file, text, null);
  const name = nameOf(file);
  mkdirSync(root, { recursive: true });
  const kept = path.join(root, `${name}${ENDING}`);
  writeFileSync(`${kept}.new`, text);
  renameSync(`${kept}.new`, kept);
  return name;
}

/** Removes a user's experiment but keeps its results. */
export function removeUserExperiment(root: string, name: string): void {
  rmSync(ownFile(root, name));
}

/** Loads a user's or built-in experiment by name. Throws {@link FileError}. */
export function loadExperimentByName(root: string, name: string): NamedExperiment {
  if (!listUserExperiments(root).includes(name)) return readExperiment(getBuiltInExperimentPath(name));
  const file = ownFile(root, name);
  const text = readText(file);
  return { text, experiment: parseExperiment(path.basename(file), text, null) };
}

function ownFile(root: string, name: string): string {
  if (listUserExperiments(root).includes(name)) return path.join(root, `${name}${ENDING}`);
  throw new FileError(`Your experiment "${name}" was not found. It may have been removed.`);
}

/**
 * Derives the experiment's name, which is also its results folder: `My study.yml` -> `my-study`. If
 * converting to ASCII drops letters or digits, a hash of the full name keeps it unique: `Studie über 選挙.yaml`
 * -> `studie-uber-f1f60325`.
 */
function nameOf(file: string): string {
  const baseName = file
    .replace(/\.ya?ml$/i, '')
    .normalize('NFC')
    .toLowerCase();
  const latin = baseName.normalize('NFKD').replace(/\p{M}/gu, '');
  const plain = latin.replace(/[^a-z0-9]+/g, '-').replace(/^-+|-+$/g, '');
  const isWhole = plain !== '' && plain.length <= NAME_CHARS_MAX && !/(?![a-z0-9])[\p{L}\p{N}]/u.test(latin);
  if (!isWhole) {
    const hash = createHash('sha256').update(baseName).digest('hex').slice(0, HASH_CHARS);
    const begin = plain.slice(0, NAME_CHARS_MAX - HASH_CHARS - 1).replace(/-$/, '');
    return `${begin || 'own'}-${hash}`;
  }
  return plain === CLAIMS || listBuiltInExperiments().includes(plain) ? `own-${plain}` : plain;
}
