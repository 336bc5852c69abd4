/** Separates what the lab wrote into a folder from everything else. Symbolic links are never followed. */
import { lstat, readdir } from 'node:fs/promises';
import path from 'node:path';
import { readProgramFileList } from '../../cluster/program-file-list.ts';
import { isAbandonedScratchFolder } from '../../runtime/scratch.ts';
import { removeEmptyFolder, removeFileAsync } from '../../runtime/busy-files.ts';
import { NODE_NAME_SOURCE } from '../../trace/model/node-names.ts';
import { RUN_FILE_PATHS } from '../../trace/run-files.ts';

export interface FolderInventory {
  /** The lab's files. */
  readonly files: string[];
  /** The lab's folders, each after its subfolders. */
  readonly folders: string[];
  /** The files, links and folders that the lab did not write. */
  readonly added: string[];
}

/** True if the lab wrote this entry. `name` is a relative path with forward slashes, and empty for the top. */
export type OwnershipTest = (name: string, type: { isFile(): boolean; isDirectory(): boolean }) => boolean;

/** Finder and Explorer leave these caches in the folders that they show. */
const FILE_MANAGER_CACHES = new Set(['.DS_Store', 'Thumbs.db']);

const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '<node>': NODE_NAME_SOURCE,
  '<number>': '\\d+',
  '<hex>': '[0-9a-f]{16}',
  '<uuid>': '[0-9a-f-]{36}',
};

function toPattern(paths: readonly string[]): RegExp {
  const source = [...new Set(paths)].join('|').replaceAll(/<\w+>|\./g, (part) => PLACEHOLDERS[part] ?? '\\.');
  return new RegExp(`^(?:${source})$`);
}

const RUN_FILE = toPattern(RUN_FILE_PATHS);
const RUN_FOLDER = toPattern(
  RUN_FILE_PATHS.flatMap((file) => file.split('/').map((_, depth, parts) => parts.slice(0, depth).join('/'))),
);

/** @param parts The subfolders to list. By default, the whole run. */
export function listRunFolder(folder: string, parts?: readonly string[]): Promise<FolderInventory> {
  const ofProgram = readProgramFileList(folder);
  const isOwn: OwnershipTest = (name, type) =>
    (type.isDirectory() ? RUN_FOLDER.test(name) : type.isFile() && RUN_FILE.test(name)) ||
    ofProgram.has(name) ||
    isAbandonedScratchFolder(name.split('/', 1).join());
  return listInventory(folder, isOwn, parts);
}

export async function listInventory(
  top: string,
  isOwn: OwnershipTest,
  parts: readonly string[] = [''],
): Promise<FolderInventory> {
  const inventory: FolderInventory = { files: [], folders: [], added: [] };
  const visit = async (name: string, type: Parameters<OwnershipTest>[1]): Promise<void> => {
    const file = path.join(top, name);
    const isCache = type.isFile() && FILE_MANAGER_CACHES.has(path.basename(file));
    if (!isCache && !isOwn(name, type)) inventory.added.push(file);
    else if (!type.isDirectory()) inventory.files.push(file);
    else {
      for (const entry of await readdir(file, { withFileTypes: true }).catch(() => []))
        await visit(path.posix.join(name, entry.name), entry);
      inventory.folders.push(file);
    }
  };
  for (const part of parts) {
    const stats = await lstat(path.join(top, part)).catch(() => undefined);
    if (stats !== undefined) await visit(part, stats);
  }
  return inventory;
}

/**
 * Deletes the lab's files, and its folders unless they contain an added file. No folder is deleted recursively, so a
 * file that has appeared since the inventory survives, and causes an error.
 */
export async function removeOwnFiles({ files, folders, added }: FolderInventory): Promise<void> {
  for (const file of files) await removeFileAsync(file);
  for (const folder of folders)
    if (!added.some((file) => file.startsWith(folder + path.sep))) removeEmptyFolder(folder);
}
