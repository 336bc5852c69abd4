/** Helpers for a run's folder inside the data folder. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { RunId } from '../../api/contract.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { RUN_FILES, RUN_FOLDERS } from '../../trace/run-files.ts';
import { createFolder } from '../../runtime/data-folder.ts';

export function getTraceFilePath(folder: string): string {
  return path.join(folder, RUN_FILES.trace);
}

export function getTitleFilePath(folder: string): string {
  return path.join(folder, RUN_FILES.title);
}

/** True if the run is live, or has events that have not been recovered. */
export function hasSpools(folder: string): boolean {
  return existsSync(path.join(folder, RUN_FOLDERS.spool));
}

/**
 * Calls `work` with a function that creates a new run's folder and returns its trace path. If `work` fails,
 * the folder is removed.
 */
export async function withRunFolder<T>(
  folderOf: (runId: RunId) => string,
  work: (place: (header: Pick<RunHeader, 'runId'>) => string) => Promise<T>,
): Promise<T> {
  let folder: string | undefined;
  try {
    return await work(({ runId }) => {
      folder = folderOf(runId);
      createFolder(folder);
      return getTraceFilePath(folder);
    });
  } catch (error) {
    if (folder !== undefined) tryRemoveFolder(folder);
    throw error;
  }
}
