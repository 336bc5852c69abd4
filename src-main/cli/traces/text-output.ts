/** Writes a text to the file that a flag names. */
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { BusyFileError } from '../../runtime/busy-files.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { UsageError } from '../output.ts';

/** Throws {@link UsageError} if the file cannot be written. */
export function writeOutput(flag: string, file: string, text: string, mode?: number): void {
  try {
    saveFinishedText(path.resolve(file), text, mode);
  } catch (error) {
    if (error instanceof BusyFileError) throw new UsageError(`${flag}: ${error.message}`, { cause: error });
    throw new UsageError(
      `${flag}: cannot write ${file} (${getErrorMessage(error)}). Choose a writable folder with free space.`,
      { cause: error },
    );
  }
}
