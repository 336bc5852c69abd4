import { listUserDocuments } from '../../runtime/user-documents.ts';
import { FileError, readText } from '../../scenarios/text-file.ts';
import type { ExperimentOrigin, ResultsId } from '../model/results.ts';
import { getBuiltInExperimentPath, listBuiltInExperiments } from '../trials/experiment.ts';

/**
 * Finds the file that results came from: one with the text that ran, even if it was renamed, or else the one after
 * which their folder is named. Returns null if the editor has neither.
 */
export function findExperimentOrigin(root: string, id: ResultsId, text: string): ExperimentOrigin | null {
  const files = [
    ...listUserDocuments('experiment', root).map((own) => ({ ...own, isBuiltIn: false })),
    ...listBuiltInExperiments().map((name) => ({
      name,
      file: getBuiltInExperimentPath(name),
      isBuiltIn: true,
    })),
  ].map(({ file, ...named }) => ({ ...named, isChanged: !hasText(file, text) }));
  const named = files.find(({ name }) => name === id.split('/')[0]);
  return [named, ...files].find((one) => one?.isChanged === false) ?? named ?? null;
}

function hasText(file: string, text: string): boolean {
  try {
    return readText(file) === text;
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}
