/** Measures files and folders without blocking the event loop. Symbolic links are never followed. */
import { lstat, readdir } from 'node:fs/promises';
import path from 'node:path';
import type { StorageUsage } from '../../api/storage.ts';
import { readFreeBytes } from '../../runtime/full-disk.ts';
import type { DataRoot } from '../files/data-root.ts';

const BLOCK_BYTES = 512;
/** Limits the requests in flight, so that the lab's other file operations do not queue behind them. */
const BATCH_SIZE = 32;

export interface DiskUsage {
  /** The space that deleting the files would free. A file that has another hard link frees none. */
  readonly bytes: number;
  /** The total length of the files. */
  readonly length: number;
  /** When a file was last changed, or 0 if there is none. */
  readonly changedMs: number;
}

/** Adds up the given files and folders. Those that vanish or cannot be read count as empty. */
export async function measureDiskUsage(paths: readonly string[]): Promise<DiskUsage> {
  const usage = { bytes: 0, length: 0, changedMs: 0 };
  const pending = [...paths];
  const visit = async (file: string): Promise<void> => {
    const stats = await lstat(file).catch(() => undefined);
    if (stats === undefined) return;
    if (stats.isDirectory()) for (const child of await listFolder(file)) pending.push(child);
    // Merely reading a database can create an empty log and an index of it.
    else if (stats.size > 0 && !file.endsWith('-shm')) {
      if (stats.nlink <= 1) usage.bytes += stats.blocks * BLOCK_BYTES;
      usage.length += stats.size;
      usage.changedMs = Math.max(usage.changedMs, stats.mtimeMs);
    }
  };
  while (pending.length > 0) await Promise.all(pending.splice(-BATCH_SIZE).map(visit));
  return usage;
}

export async function measureDataFolder(root: DataRoot): Promise<StorageUsage> {
  const parts = { runs: 0, experiments: 0, trash: 0, other: 0 };
  const partByFolder: Record<string, keyof typeof parts> = {
    [root.runs]: 'runs',
    [root.foreign]: 'runs',
    [root.experiments]: 'experiments',
    [root.trash]: 'trash',
  };
  let total = 0;
  for (const file of await listFolder(root.folder)) {
    const { bytes } = await measureDiskUsage([file]);
    parts[partByFolder[file] ?? 'other'] += bytes;
    total += bytes;
  }
  return { bytes: total, parts, freeBytes: readFreeBytes(root.folder) ?? null };
}

/** Returns the paths of a folder's entries, or none if it cannot be read. */
export async function listFolder(folder: string): Promise<string[]> {
  return (await readdir(folder).catch(() => [])).map((name) => path.join(folder, name));
}
