/**
 * The data folder for runs, settings, logs and trash. The desktop app, the CLI and the browser server share
 * it.
 */
import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { getDataFolder } from '../../runtime/data-folder.ts';
import { explainFullDisk } from '../../runtime/full-disk.ts';

export interface DataRoot {
  folder: string;
  runs: string;
  trash: string;
  /** The folder for private copies of external traces. Created on first use. */
  foreign: string;
  /**
   * The folder with one marker file per run that is being recorded. Each marker names the recording process
   * and the folder of the run's raw event files (spools). Created on first use.
   */
  recordings: string;
  logs: string;
  /**
   * The folder for experiment results, with a subfolder per experiment and per execution. Created on first
   * use.
   */
  experiments: string;
  /** The folder for the results of the stages, with a subfolder per program. Created on first use. */
  stages: string;
  /** The folder for the scenarios that break a changed rule. Created on first use. */
  counterexamples: string;
  /** The cache for the list of runs: external traces, titles and summaries. */
  catalogueFile: string;
  settingsFile: string;
  /** The exercise pack that is currently in use. */
  courseFile: string;
  /** The results of all exercise attempts on this machine. */
  resultsFile: string;
}

/** Opens the data folder, creating it if necessary. Throws a user-facing error if it is not writable. */
export function openDataRoot(): DataRoot {
  const folder = getDataFolder();
  const root: DataRoot = {
    folder,
    runs: path.join(folder, 'runs'),
    trash: path.join(folder, 'trash'),
    foreign: path.join(folder, 'foreign'),
    recordings: path.join(folder, 'recordings'),
    logs: path.join(folder, 'logs'),
    experiments: path.join(folder, 'experiments'),
    stages: path.join(folder, 'stages'),
    counterexamples: path.join(folder, 'counterexamples'),
    catalogueFile: path.join(folder, 'catalogue.json'),
    settingsFile: path.join(folder, 'settings.json'),
    courseFile: path.join(folder, 'course.yaml'),
    resultsFile: path.join(folder, 'exercise-results.json'),
  };
  try {
    for (const made of [root.runs, root.trash, root.logs]) makeFolder(made);
    accessSync(root.runs, constants.W_OK);
  } catch (error) {
    throw (
      explainFullDisk(error) ??
      new Error(
        `Quorum Lab cannot write to its data folder ${folder} (${(error as NodeJS.ErrnoException).code}). Fix its permissions, or set QUORUM_LAB_HOME to a writable folder.`,
        { cause: error },
      )
    );
  }
  return root;
}

/**
 * Creates a folder that only its user can read, one level at a time. Node's recursive `mkdir` hangs if the system reports an existing
 * parent as missing, as `/proc` does.
 */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  makeFolder(path.dirname(folder));
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    // Another process may have just created it.
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}
