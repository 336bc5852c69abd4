/**
 * Gives finished work its final name. If a busy file prevents that, the work is copied to the folder `kept` in the
 * data folder, from which the lab never deletes anything. The caller can then clean up as after any other failure.
 */
import { createHash, randomUUID } from 'node:crypto';
import { constants, copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { writeFileAtomically } from './atomic-write.ts';
import { BusyFileError, renamePath, tryRemoveFile } from './busy-files.ts';
import { getDataFolder } from './data-folder.ts';
import { getErrorMessage } from './error-message.ts';
import { isTemporaryPath } from './scratch.ts';

/** Thrown if finished work was kept under another name. The message gives that name. */
export class WorkKeptError extends BusyFileError {
  readonly keptFile: string;

  constructor(busy: BusyFileError, keptFile: string) {
    super(busy.problem, busy.cause, `Your work was saved as ${keptFile} instead.`);
    this.keptFile = keptFile;
  }
}

/**
 * Renames a finished file, or keeps it.
 *
 * @param prepare Runs before the rename, to delete files that are in the way.
 */
export function moveIntoPlace(finished: string, file: string, prepare?: (file: string) => void): void {
  keepFileIfBusy(finished, file, () => {
    prepare?.(file);
    try {
      renamePath(finished, file);
    } catch (error) {
      if (!(error instanceof BusyFileError) || !isTemporaryPath(file)) throw error;
      // This is one step of a longer task. No other task reads the target, so the step need not be atomic.
      copyFileSync(finished, file, constants.COPYFILE_FICLONE);
      tryRemoveFile(finished);
    }
  });
}

/** Like `writeFileAtomically`, for a text that must be kept if the file stays busy. */
export function saveFinishedText(file: string, text: string, mode?: number): void {
  keepTextIfBusy(text, file, () => writeFileAtomically(file, text, mode));
}

/** Calls `save`. If a file stays busy, keeps a copy of `finished` that is named after `file`. */
export function keepFileIfBusy(finished: string, file: string, save: () => void): void {
  try {
    save();
  } catch (error) {
    throw keep(error, file, randomUUID(), (kept) => copyFileSync(finished, kept, constants.COPYFILE_FICLONE));
  }
}

/** Like {@link keepFileIfBusy}, for a text. Repeated attempts to save the same text share one copy. */
export function keepTextIfBusy(text: string, file: string, save: () => void): void {
  try {
    save();
  } catch (error) {
    const hash = createHash('sha256').update(text).digest('hex');
    throw keep(error, file, hash, (kept) => writeFileSync(kept, text));
  }
}

/** Writes the copy if a busy file caused `error`, and returns the error to throw. */
function keep(error: unknown, file: string, id: string, write: (kept: string) => void): unknown {
  if (!(error instanceof BusyFileError)) return error;
  const kept = path.join(getDataFolder(), 'kept', `${id.slice(0, 8)}-${path.basename(file)}`);
  try {
    mkdirSync(path.dirname(kept), { recursive: true, mode: 0o700 });
    write(kept);
    return new WorkKeptError(error, kept);
  } catch (cause) {
    return new BusyFileError(`${error.problem} Saving a copy failed too (${getErrorMessage(cause)}).`, cause);
  }
}
