/** Writes a text to the file that a flag names. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { BusyFileError } from '../../runtime/busy-files.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { UsageError } from '../output.ts';

/** Throws {@link UsageError} if the file exists. */
export function rejectExistingOutput(flag: string, file: string): void {
  if (existsSync(file))
    throw new UsageError(`${flag} ${file}: the file already exists. Choose another file or add --force.`);
}

/** Throws {@link UsageError} if the file cannot be written. */
export function writeOutput(flag: string, file: string, text: string): void {
  try {
    saveFinishedText(path.resolve(file), text);
  } catch (error) {
    if (error instanceof BusyFileError) throw new UsageError(`${flag}: ${error.message}`, { cause: error });
    throw new UsageError(
      `${flag}: cannot write ${file} (${getErrorMessage(error)}). Choose a writable folder with free space.`,
      { cause: error },
    );
  }
}
