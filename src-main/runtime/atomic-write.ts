import { randomUUID } from 'node:crypto';
import { chmodSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { renamePath, tryRemoveFile } from './busy-files.ts';
import { trySyncFolder } from './sync-folder.ts';
import { createFolder } from './data-folder.ts';

/**
 * Atomically replaces a small file, so that readers see either the old or the new content, even after a power
 * loss. If the write fails, it throws and leaves no temporary file.
 *
 * @param mode By default, the mode of the file that is replaced.
 */
export function writeFileAtomically(
  file: string,
  content: string | Uint8Array,
  mode = statSync(file, { throwIfNoEntry: false })?.mode,
): void {
  const fresh = `${file}.${randomUUID().slice(0, 8)}.new`;
  createFolder(path.dirname(file));
  try {
    writeFileSync(fresh, content, { mode, flush: true });
    if (mode !== undefined) restoreMode(fresh, mode);
    renamePath(fresh, file);
  } catch (error) {
    tryRemoveFile(fresh);
    // A failed write has no path, without which a full disk cannot be named.
    (error as NodeJS.ErrnoException).path ??= file;
    throw error;
  }
  trySyncFolder(path.dirname(file));
}

/** Adds the permissions that the umask removed when the file was created. */
function restoreMode(file: string, mode: number): void {
  try {
    chmodSync(file, mode);
  } catch {
    // Some file systems, such as FAT, have no modes.
  }
}
