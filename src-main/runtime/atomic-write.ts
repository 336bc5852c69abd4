import { chmodSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { renamePath, tryRemoveFile } from './busy-files.ts';

/**
 * Atomically replaces a small file, so that readers see either the old or the new text. If the write fails,
 * it throws and leaves no temporary file.
 *
 * @param mode By default, the mode of the file that is replaced.
 */
export function writeFileAtomically(
  file: string,
  text: string,
  mode = statSync(file, { throwIfNoEntry: false })?.mode,
): void {
  const fresh = `${file}.${process.pid}`;
  mkdirSync(path.dirname(file), { recursive: true });
  try {
    writeFileSync(fresh, text, { mode });
    if (mode !== undefined) restoreMode(fresh, mode);
    renamePath(fresh, file);
  } catch (error) {
    tryRemoveFile(fresh);
    // A failed write has no path, without which a full disk cannot be named.
    (error as NodeJS.ErrnoException).path ??= file;
    throw error;
  }
}

/** Adds the permissions that the umask removed when the file was created. */
function restoreMode(file: string, mode: number): void {
  try {
    chmodSync(file, mode);
  } catch {
    // Some file systems, such as FAT, have no modes.
  }
}
