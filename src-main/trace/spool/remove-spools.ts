import { existsSync, readdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseSpoolFileName } from './reader.ts';

/**
 * Deletes the spools of a run whose trace is complete. Their folder marks a run as unfinished, so it is renamed if
 * it also contains other files.
 */
export function removeSpools(folder: string): void {
  try {
    for (const name of readdirSync(folder))
      if (parseSpoolFileName(name.replace(/\.new$/, ''))) rmSync(path.join(folder, name), { force: true });
    if (readdirSync(folder).length === 0) rmdirSync(folder);
    else renameSync(folder, `${folder}-kept-${Date.now()}`);
  } catch (error) {
    // Another lab may have recovered the same run.
    if (existsSync(folder)) throw error;
  }
}
