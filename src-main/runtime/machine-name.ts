/** Names this machine in locks. The host name alone is not enough, because macOS changes it with the network. */
import { readFileSync, writeFileSync } from 'node:fs';
import { homedir, hostname } from 'node:os';
import path from 'node:path';
import { createFolder } from './data-folder.ts';

/**
 * Returns the host name that the machine had at the first call, and stores it. Older versions compare a lock with
 * the host name, so they would take a lock with a random id for abandoned.
 */
export function getMachineName(): string {
  try {
    const file = getNameFile();
    createFolder(path.dirname(file));
    writeFileSync(file, hostname(), { flag: 'wx' });
  } catch {
    // The name is already stored, or the folder is read-only.
  }
  return readStoredName() ?? hostname();
}

/** True for the stored name and for the current host name. */
export function isThisMachine(name: string): boolean {
  return name === hostname() || name === readStoredName();
}

function readStoredName(): string | undefined {
  try {
    return readFileSync(getNameFile(), 'utf8') || undefined;
  } catch {
    return undefined;
  }
}

/** The file does not follow `QUORUM_LAB_HOME` or a roaming profile, which several machines may share. */
function getNameFile(): string {
  const folders: Partial<Record<NodeJS.Platform, string>> = {
    darwin: 'Library/Application Support/Quorum Lab',
    win32: 'AppData/Local/Quorum Lab',
  };
  return path.join(homedir(), folders[process.platform] ?? '.local/state/quorum-lab', 'machine-name');
}
