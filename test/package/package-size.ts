import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * The limit on the lab's own installed files, about 25% above their size. Electron and SQLite do not count, because
 * their size depends on the version that a machine installs.
 */
export const OWN_BYTES_MAX = 29.5e6;

/** Returns the bytes in all files below a folder. */
export function sumFileSizes(folder: string): number {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .reduce((sum, file) => sum + statSync(path.join(file.parentPath, file.name)).size, 0);
}
