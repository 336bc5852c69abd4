import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { BusyFileError, removeEmptyFolder, removeFile, renamePath } from '../../runtime/busy-files.ts';
import { parseSpoolFileName } from './reader.ts';

/**
 * Deletes the spools of a run whose trace is complete. Their folder marks a run as unfinished, so it is renamed if
 * it also contains other files.
 */
export function removeSpools(folder: string): void {
  try {
    for (const name of readdirSync(folder))
      if (parseSpoolFileName(name.replace(/\.new$/, ''))) removeFile(path.join(folder, name));
    if (readdirSync(folder).length === 0) removeEmptyFolder(folder);
    else renamePath(folder, `${folder}-kept-${Date.now()}`);
  } catch (error) {
    // The next recovery of the run removes the remaining spools.
    if (error instanceof BusyFileError) return;
    // Another lab may have recovered the same run.
    if (existsSync(folder)) throw error;
  }
}
