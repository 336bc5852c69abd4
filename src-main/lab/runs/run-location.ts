/** Chooses where a run stores its disks and trace, and handles files that already exist there. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openDataRoot } from '../files/data-root.ts';
import { RecordingRegistry } from './recording-registry.ts';
import { restoreTraceBackup, moveTraceToBackup, findBackupPath } from './replaced-trace.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { getTraceFilePath, hasSpools } from './run-folder.ts';
import { registerFilesForCleanup, createScratchFolder } from '../../runtime/scratch.ts';
import { ignoreBusyFile, tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import { FileError } from '../../scenarios/text-file.ts';

export interface RunOutputLocation {
  folder: string;
  traceFile: string;
  /** Call this once the run has started. It deletes an older trace with the same name. */
  started(): void;
  /**
   * Cleans up after the run. Pass `failure` with the reason if the run ended without a result. Events that
   * are not in the trace yet are then kept, and recovered when the trace is next opened.
   */
  cleanUp(failure?: string): void;
}

/** Chooses the locations of the disks and the trace. Throws {@link FileError} before creating anything. */
export function chooseRunLocation(
  flags: { keepDisks?: string; trace?: string },
  runId: string,
  engine: ScenarioEngine = 'process',
): RunOutputLocation {
  if (flags.keepDisks !== undefined) requireEmpty(flags.keepDisks);
  const traceFile = flags.trace === undefined ? undefined : validateTracePath(flags.trace);
  if (flags.keepDisks !== undefined) {
    const folder = path.resolve(flags.keepDisks);
    requireWritable(path.dirname(folder), '--keep-disks');
    return recordedLocation(runId, folder, traceFile ?? getTraceFilePath(folder), 'disks');
  }
  if (engine === 'simulation') return simulatedLocation(runId, traceFile);
  if (traceFile === undefined) {
    const folder = path.join(openDataRootOrFileError().runs, runId);
    return recordedLocation(runId, folder, getTraceFilePath(folder), 'run');
  }
  return recordedLocation(runId, path.join(tmpdir(), `quorum-lab-run-${runId}`), traceFile, 'trace');
}

/**
 * Chooses the location for a simulated run. Its trace is written completely or not at all, so it replaces an
 * older trace atomically and needs no crash recovery.
 */
function simulatedLocation(runId: string, traceFile: string | undefined): RunOutputLocation {
  if (traceFile !== undefined) {
    const { folder, remove } = createScratchFolder('run');
    return { folder, traceFile, started: () => undefined, cleanUp: remove };
  }
  const folder = path.join(openDataRootOrFileError().runs, runId);
  const claim = registerFilesForCleanup(folder, getTraceFilePath(folder));
  const started = (): void => claim.release();
  const cleanUp = (): void => {
    if (!existsSync(getTraceFilePath(folder))) tryRemoveFolder(folder);
    claim.release();
  };
  return { folder, traceFile: getTraceFilePath(folder), started, cleanUp };
}

/**
 * Chooses the location for a run on real processes. The recording is registered for crash recovery: if this
 * process is killed, the next start of the app can find the run's event files and the trace that it was
 * replacing.
 *
 * @param kept What the user wants to keep after the run.
 */
function recordedLocation(
  runId: string,
  folder: string,
  traceFile: string,
  kept: 'disks' | 'run' | 'trace',
): RunOutputLocation {
  const temporary = kept === 'trace';
  let older = findBackupPath(traceFile);
  const recorded = registerRecording({
    runId,
    traceFile,
    folder,
    temporary,
    ...(older === undefined ? {} : { older }),
  });
  // A temporary folder that already exists belongs to someone else.
  mkdirSync(folder, { recursive: !temporary, mode: 0o700 });
  if (older !== undefined) moveTraceToBackup(traceFile, older);
  return {
    folder,
    traceFile,
    started: () => {
      recorded.started();
      ignoreBusyFile(() => {
        if (older !== undefined) removeTrace(older);
      });
      older = undefined;
    },
    cleanUp: (failure) => {
      if (older !== undefined) restoreTraceBackup(traceFile, older);
      if (failure !== undefined && hasSpools(folder) && existsSync(traceFile)) {
        recorded.leave(failure);
        return;
      }
      recorded.end();
      // If nothing was recorded, the disks alone are not worth keeping.
      const isNoRun = !existsSync(traceFile) && !hasSpools(folder);
      if (temporary || (kept === 'run' && isNoRun)) tryRemoveFolder(folder);
    },
  };
}

interface RegisteredRecording {
  started(): void;
  end(): void;
  leave(reason: string): void;
}

/**
 * Registers the recording for crash recovery. If the data folder is not writable, the run continues
 * unregistered.
 */
function registerRecording(run: Parameters<RecordingRegistry['begin']>[0]): RegisteredRecording {
  try {
    const recordings = new RecordingRegistry(openDataRoot().recordings);
    const end = recordings.begin(run);
    return {
      end,
      started: () => recordings.started(run.runId),
      leave: (reason) => recordings.leave(run.runId, reason),
    };
  } catch {
    return { end: () => undefined, started: () => undefined, leave: () => undefined };
  }
}

export function openDataRootOrFileError(): ReturnType<typeof openDataRoot> {
  try {
    return openDataRoot();
  } catch (error) {
    throw new FileError((error as Error).message, { cause: error });
  }
}

function requireEmpty(folder: string): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory())
    throw new FileError(`--keep-disks: ${folder} is a file. Specify a new folder.`);
  if (readdirSync(folder).length > 0)
    throw new FileError(`--keep-disks ${folder}: the folder is not empty. Specify a new folder.`);
}

/**
 * Checks that a folder is writable by creating a subfolder in it. Permission bits are not reliable, because
 * root ignores them and the file system may be read-only or full.
 */
function requireWritable(folder: string, flag: string): void {
  if (!existsSync(folder))
    throw new FileError(`${flag}: the folder ${folder} does not exist. Choose an existing, writable folder.`);
  try {
    tryRemoveFolder(mkdtempSync(path.join(folder, '.quorum-lab-')));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new FileError(
      `${flag}: cannot write to the folder ${folder} (${code}). Choose a writable folder.`,
      { cause: error },
    );
  }
}

/** Returns the resolved path of `--trace`. The caller has decided that a file at that path may be replaced. */
export function validateTracePath(given: string): string {
  const file = path.resolve(given);
  requireWritable(path.dirname(file), '--trace');
  if (!existsSync(file)) return file;
  if (isTaken(file))
    throw new FileError(`--trace: another run is being recorded to ${file}. Choose another file.`);
  return file;
}

function isTaken(file: string): boolean {
  try {
    return new RecordingRegistry(openDataRoot().recordings).isTaken(file);
  } catch {
    return false; // Without a data folder, no recording can be registered for this file.
  }
}
