/** The size of the data folder, and what freeing space deletes. The window and `quorum-lab runs` share the wording. */
import { formatShortSize } from '../text/amounts.ts';
import { pluralize } from '../text/words.ts';

/** A cluster that was started by hand is stopped after this long without a window. */
export const UNATTENDED_MINUTES_MAX = 10;

const LARGE_BYTES = 5e9;

export interface StorageUsage {
  /** The size of the data folder. */
  bytes: number;
  /** The parts add up to `bytes`. */
  parts: Record<'runs' | 'experiments' | 'trash' | 'other', number>;
  /** The free space on the folder's disk, or null if it is unknown. */
  freeBytes: number | null;
}

export const CLEANUP_KIND_NAMES = {
  trash: 'Trash',
  disks: 'Node disks',
  temporary: 'Temporary files',
  run: 'Saved run',
} as const;

export interface CleanupItem {
  kind: keyof typeof CLEANUP_KIND_NAMES;
  /** The run's title, or else the name of the file or folder. */
  title: string;
  runId?: string;
  bytes: number;
  /** When the item was last changed or opened, as an ISO 8601 string. */
  usedAt: string;
}

export interface KeptItem {
  title: string;
  reason: string;
}

export interface CleanupPlan {
  planId: string;
  /** What will be deleted, largest first. */
  items: CleanupItem[];
  /** What was asked for, but must not be deleted. */
  kept: KeptItem[];
}

export interface CleanupResult {
  deleted: CleanupItem[];
  /** The items of the plan that have changed since, or could not be deleted. */
  kept: KeptItem[];
}

/** True from 5 GB, or if the folder is larger than the space that is left on its disk. */
export function isDataFolderLarge({ bytes, freeBytes }: StorageUsage): boolean {
  return bytes >= Math.min(LARGE_BYTES, freeBytes ?? Infinity);
}

/** Returns a text such as `6.2 GB used (runs 6 GB, trash 200 MB), 80 GB free`. */
export function describeStorageUsage({ bytes, parts, freeBytes }: StorageUsage): string {
  const sizes = Object.entries(parts).flatMap(([name, size]) =>
    size > 0 ? `${name} ${formatShortSize(size)}` : [],
  );
  const free = freeBytes === null ? '' : `, ${formatShortSize(freeBytes)} free`;
  return `${formatShortSize(bytes)} used${sizes.length > 1 ? ` (${sizes.join(', ')})` : ''}${free}`;
}

/** Returns a text such as `5 items (1.2 GB), including 2 saved runs`. */
export function describeCleanupItems(items: readonly CleanupItem[]): string {
  const runs = items.filter(({ kind }) => kind === 'run').length;
  const size = formatShortSize(items.reduce((sum, { bytes }) => sum + bytes, 0));
  return `${pluralize(items.length, 'item')} (${size})${runs > 0 ? `, including ${pluralize(runs, 'saved run')}` : ''}`;
}

export function describeKeptItem({ title, reason }: KeptItem): string {
  return `“${title}” is kept: ${reason}.`;
}
