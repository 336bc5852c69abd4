/** Maps result ids to folders. Ids come from the UI, so they are validated to prevent path traversal. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type { ResultsId } from '../model/results.ts';
import { getResultsFilePath } from '../trials/results-location.ts';

const PART = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;
/**
 * The maximum number of path segments in a results id: the experiment's name, a timestamp and, if one command
 * runs several experiments, the name of the individual experiment.
 */
const LEVELS_MAX = 3;

/** Returns the folder for a results id. Throws if the id is invalid. */
export function getResultsFolder(root: string, id: ResultsId): string {
  const parts = id.split('/');
  if (parts.length < 2 || parts.length > LEVELS_MAX || !parts.every((part) => PART.test(part)))
    throw new Error(`"${id.slice(0, 80)}" is not a valid results id.`);
  return path.join(root, ...parts);
}

export function getResultsIdFromFolder(root: string, folder: string): ResultsId {
  return path.relative(root, folder).split(path.sep).join('/');
}

/** Returns the ids of all results under `root`. */
export function listResultIds(root: string): ResultsId[] {
  const found: ResultsId[] = [];
  const look = (parts: readonly string[]): void => {
    const folder = path.join(root, ...parts);
    if (parts.length > 1 && existsSync(getResultsFilePath(folder))) {
      found.push(parts.join('/'));
      return;
    }
    if (parts.length === LEVELS_MAX) return;
    for (const entry of readdirSync(folder, { withFileTypes: true }))
      if (entry.isDirectory() && PART.test(entry.name)) look([...parts, entry.name]);
  };
  if (existsSync(root)) look([]);
  return found;
}
