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
