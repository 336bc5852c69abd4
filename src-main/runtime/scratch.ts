/**
 * Temporary files and folders. A killed process cannot clean up, so each folder's name identifies the process
 * that owns it, and a later process removes the folders of dead owners.
 */
import { randomBytes } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { NO_RETRIES, removeFolder, tryRemoveFolder } from './busy-files.ts';
import { isProcessPossiblyRunning, getUniqueProcessId } from './liveness.ts';

export interface ScratchFolder {
  readonly folder: string;
  /** Never throws. A later process removes a folder that cannot be removed now. */
  remove(): void;
}

const NAME = /^quorum-lab-[a-z-]+-([\d.]+)-[^-]+$/;
/**
 * The name of a marker file that lists unfinished files elsewhere on disk, so that they can be removed if
 * their owner dies. It is stored in its own temporary folder.
 */
const CLAIM = 'claim.json';

/**
 * Creates a scratch folder. Pass `parent` to use a location with more space or speed than the system's
 * temporary folder.
 */
export function createScratchFolder(what: string, parent = tmpdir()): ScratchFolder {
  if (parent === tmpdir()) {
    const folder = mkdtempSync(path.join(parent, `quorum-lab-${what}-${getUniqueProcessId()}-`));
    return { folder, remove: () => tryRemoveFolder(folder) };
  }
  const folder = path.join(
    parent,
    `.quorum-lab-${what}-${getUniqueProcessId()}-${randomBytes(6).toString('hex')}`,
  );
  const claim = registerFilesForCleanup(folder);
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    claim.release();
    throw error;
  }
  return {
    folder,
    remove: () => {
      if (tryRemoveFolder(folder)) claim.release();
    },
  };
}

/**
 * Returns the temporary path for an output file. It is in the same folder so that it can be renamed, and
 * hidden so that it is not mistaken for the finished file.
 */
export function getTemporaryPath(out: string): string {
  const name = `.${path.basename(out)}.${randomBytes(6).toString('hex')}.part`;
  return path.join(path.dirname(out), name);
}

/** True if the file is inside a scratch folder, or its path begins with a result of {@link getTemporaryPath}. */
export function isTemporaryPath(file: string): boolean {
  const isTemporary = (name: string): boolean =>
    name.startsWith('.') && (NAME.test(name.slice(1)) || /\.[0-9a-f]{12}\.part\b/.test(name));
  return isInScratchFolder(file) || file.split(path.sep).some(isTemporary);
}

/** True if this is the name of a scratch folder outside the system's temporary folder, and its owner has exited. */
export function isAbandonedScratchFolder(name: string): boolean {
  const owner = name.startsWith('.') ? NAME.exec(name.slice(1))?.[1] : undefined;
  return owner !== undefined && !isProcessPossiblyRunning(owner);
}

/**
 * Registers files for cleanup in case this process dies before finishing them. Call it before creating the
 * files.
 *
 * @param beginning The path prefix of the files. No unrelated file may have this prefix.
 * @param whole The finished file, if it has the same prefix. Once it exists, nothing is removed.
 */
export function registerFilesForCleanup(beginning: string, whole?: string): { release(): void } {
  let scratch: ScratchFolder | undefined;
  if (isInScratchFolder(beginning)) return { release: () => undefined };
  try {
    scratch = createScratchFolder('claim');
    writeFileSync(
      path.join(scratch.folder, CLAIM),
      JSON.stringify([beginning, ...(whole === undefined ? [] : [whole])].map((file) => path.resolve(file))),
    );
  } catch {
    // Continue without registering the files for cleanup. They are then left behind only if the process is
    // killed.
    scratch?.remove();
  }
  return { release: () => scratch?.remove() };
}

/**
 * True if the file is inside a scratch folder in the system's temporary folder, which is cleaned up anyway.
 */
function isInScratchFolder(file: string): boolean {
  const [outermost = ''] = path.relative(tmpdir(), path.resolve(file)).split(path.sep);
  return NAME.test(outermost);
}

/**
 * Removes the scratch files of processes that have exited. Files of possibly running processes and of other
 * users are kept.
 */
export function removeAbandonedScratchFiles(): void {
  const folder = tmpdir();
  for (const name of readdirSync(folder)) {
    const owner = NAME.exec(name)?.[1];
    if (owner === undefined || isProcessPossiblyRunning(owner)) continue;
    const left = path.join(folder, name);
    try {
      if (!isOurs(left)) continue;
      const claimed = claimIn(left);
      if (claimed !== undefined) removeBeginningWith(claimed);
      removeFolder(left, NO_RETRIES);
    } catch {
      // The folder cannot be removed now, or another process has already removed it.
    }
  }
}

/**
 * True if the current user owns the folder. Without this check, another user could create a cleanup marker
 * that makes this process delete our files.
 */
function isOurs(folder: string): boolean {
  const found = lstatSync(folder);
  return found.isDirectory() && (process.getuid === undefined || found.uid === process.getuid());
}

/**
 * Returns the path prefix of the files that a folder's cleanup marker lists for removal. Returns undefined if
 * the marker is incomplete, which means that its owner had not created any files yet.
 */
function claimIn(folder: string): string | undefined {
  const file = path.join(folder, CLAIM);
  if (!existsSync(file)) return undefined;
  try {
    const [beginning, whole] = JSON.parse(readFileSync(file, 'utf8')) as unknown[];
    if (typeof beginning !== 'string' || path.basename(beginning) === '') return undefined;
    return typeof whole === 'string' && existsSync(whole) ? undefined : beginning;
  } catch {
    return undefined;
  }
}

function removeBeginningWith(beginning: string): void {
  const folder = path.dirname(beginning);
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder))
    if (name.startsWith(path.basename(beginning))) removeFolder(path.join(folder, name), NO_RETRIES);
}
