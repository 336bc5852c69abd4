import { closeSync, fsyncSync, openSync } from 'node:fs';

/**
 * Syncs a folder, so that files created, renamed or removed in it survive a power loss. Windows neither needs
 * nor allows this.
 */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const fd = openSync(folder, 'r');
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** For a file that is already saved. A network folder, or one that the user may only write to, cannot be synced. */
export function trySyncFolder(folder: string): void {
  try {
    syncFolder(folder);
  } catch {
    // After a power loss, the file has either its old or its new content.
  }
}
