import { mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { isInFolder } from './real-path.ts';

/** Returns the absolute path of the data folder, which may not exist yet. */
export function getDataFolder(): string {
  return path.resolve(process.env['QUORUM_LAB_HOME']?.trim() || defaultFolder());
}

/**
 * Creates a folder and its parents. In the data folder, which others may be able to read, only the user can read them.
 * Elsewhere the user chose the place, and the umask decides.
 */
export function createFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: isInFolder(folder, getDataFolder()) ? 0o700 : 0o777 });
}

function defaultFolder(): string {
  const home = homedir();
  if (process.platform === 'win32')
    return path.join(folderIn('APPDATA') ?? path.join(home, 'AppData', 'Roaming'), 'Quorum Lab');
  if (process.platform === 'darwin') return path.join(home, 'Library', 'Application Support', 'Quorum Lab');
  return path.join(folderIn('XDG_DATA_HOME') ?? path.join(home, '.local', 'share'), 'quorum-lab');
}

/**
 * Reads a folder from an environment variable. The XDG base directory specification says to ignore empty or
 * relative paths.
 */
function folderIn(variable: string): string | undefined {
  const folder = process.env[variable];
  return folder !== undefined && path.isAbsolute(folder) ? folder : undefined;
}
