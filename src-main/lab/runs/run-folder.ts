/** Helpers for a run's folder inside the data folder. */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { RunId } from '../../api/contract.ts';
import { NODE_DISK_FOLDERS } from '../../cluster/cluster-config.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { LOG_SOURCES_FOLDER } from '../files/log-sources.ts';

export function getTraceFilePath(folder: string): string {
  return path.join(folder, 'run.qlab');
}

/** Returns the file that holds the title of a run in the trash, which the catalogue no longer knows. */
export function getTitleFilePath(folder: string): string {
  return path.join(folder, 'title.txt');
}

/** Returns the path of a file that the user put into a run's folder. Hidden files, such as Finder's, do not count. */
export function findAddedFile(folder: string): string | undefined {
  const own = [...NODE_DISK_FOLDERS, LOG_SOURCES_FOLDER, 'spool', 'run.qlab', 'verdict.json', 'title.txt'];
  const added = (existsSync(folder) ? readdirSync(folder) : []).find(
    (name) => !own.includes(name) && !/^(\.|run\.qlab[.-])/.test(name),
  );
  return added && path.join(folder, added);
}

/** True if the run is live, or has events that have not been recovered. */
export function hasSpools(folder: string): boolean {
  return existsSync(path.join(folder, 'spool'));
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
      mkdirSync(folder, { recursive: true });
      return getTraceFilePath(folder);
    });
  } catch (error) {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}
