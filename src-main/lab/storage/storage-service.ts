/** Frees space in the data folder in two steps: a plan for the user to see, and the deletion of exactly that plan. */
import { randomUUID } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { RunId, RunSummary } from '../../api/contract.ts';
import { RUN_ID } from '../../api/links.ts';
import type { CleanupItem, CleanupPlan, CleanupResult, KeptItem } from '../../api/storage.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { isInFolder, resolveRealPath } from '../../runtime/real-path.ts';
import { isAbandonedScratchFolder } from '../../runtime/scratch.ts';
import type { DataRoot } from '../files/data-root.ts';
import {
  listInventory,
  listRunFolder,
  removeOwnFiles,
  type FolderInventory,
} from '../files/folder-inventory.ts';
import { listTrashEntry } from '../files/trash.ts';
import { getTitleFilePath, hasSpools } from '../runs/run-folder.ts';
import type { SavedRuns } from '../runs/saved-runs.ts';
import { NODE_DISK_FOLDERS } from '../../trace/run-files.ts';
import { listFolder, measureDiskUsage, type DiskUsage } from './disk-usage.ts';

const DAY_MS = 86_400_000;
/** Each open window may be showing a plan. */
const PLANS_MAX = 8;
const NAMED_FILES_MAX = 10;

/** The saved runs to delete. By default, none. */
export interface RunSelection {
  /** Selects the runs that have been neither changed nor opened for this many days. 0 selects all. */
  readonly olderThanDays?: number | undefined;
  readonly runIds?: readonly RunId[];
}

interface Target {
  readonly item: CleanupItem;
  readonly paths: readonly string[];
  /** The size of the lab's own files in `paths`. */
  readonly usage: DiskUsage;
  /** What the lab did not write. */
  readonly added: readonly string[];
}

export class StorageService {
  readonly #root: DataRoot;
  readonly #saved: SavedRuns;
  readonly #closeTrace: (runId: RunId) => Promise<unknown>;
  readonly #plans = new Map<string, Target[]>();

  /** @param closeTrace Ends the checks and SQL queries that have a run's trace open. */
  constructor(
    root: DataRoot,
    saved: SavedRuns,
    closeTrace: (runId: RunId) => Promise<unknown> = async () => undefined,
  ) {
    this.#root = root;
    this.#saved = saved;
    this.#closeTrace = closeTrace;
  }

  /** Returns the size and the last use of a run, including its nodes' disks. */
  async measureRun(run: RunSummary): Promise<CleanupItem> {
    return createItem('run', await measureDiskUsage(this.#saved.listFolders(run.runId)), run);
  }

  /** Lists the trash, abandoned temporary files, the selected runs, and the node disks of the other runs. */
  async plan(runs: readonly RunSummary[], selection: RunSelection): Promise<CleanupPlan> {
    const targets: Target[] = [];
    const kept: KeptItem[] = [];
    const offer = (target: Target): boolean => {
      const reason = this.#findObstacle(target);
      if (reason === undefined) targets.push(target);
      else kept.push({ title: target.item.title, reason });
      return reason === undefined;
    };
    for (const file of await listFolder(this.#root.trash)) {
      const title = await readFile(getTitleFilePath(file), 'utf8').catch(() => '');
      offer(await createTarget('trash', [file], { title: title || path.basename(file) }));
    }
    for await (const folder of this.#findAbandonedFolders(this.#root.folder)) {
      const target = await createTarget('temporary', [folder], {
        title: path.relative(this.#root.folder, folder),
      });
      // The owner may be running on another machine that shares the data folder.
      if (target.usage.length > 0 && isOlderThan(target, 1)) offer(target);
    }
    for (const run of runs) {
      // A folder with another name is the user's copy of a run.
      if (!RUN_ID.test(run.runId) && !selection.runIds?.includes(run.runId)) {
        kept.push({ title: run.title, reason: describeAdded(this.#saved.listFolders(run.runId)) });
        continue;
      }
      const whole = await this.#select(run, selection);
      if (whole !== undefined && offer(whole)) continue;
      const folders = NODE_DISK_FOLDERS.map((name) => path.join(this.#saved.folderOf(run.runId), name));
      const disks = await createTarget('disks', folders, run);
      if (disks.usage.length === 0 || this.#findObstacle(disks) !== undefined) continue;
      targets.push(disks);
      if (whole === undefined && disks.added.length > 0)
        kept.push({
          title: run.title,
          reason: `${describeAdded(disks.added)}, and deletes only the rest of the node disks`,
        });
    }
    const planId = randomUUID();
    this.#plans.set(planId, targets);
    for (const old of [...this.#plans.keys()].slice(0, -PLANS_MAX)) this.#plans.delete(old);
    return { planId, items: targets.map(({ item }) => item).sort((a, b) => b.bytes - a.bytes), kept };
  }

  /** Permanently deletes the items of a plan, except those that have changed or come into use since. */
  async free(planId: string): Promise<CleanupResult> {
    const targets = this.#plans.get(planId);
    if (targets === undefined)
      throw new Error('The list was out of date, so nothing was deleted. Check the new list and try again.');
    this.#plans.delete(planId);
    const result: CleanupResult = { deleted: [], kept: [] };
    for (const target of targets) {
      const reason = await this.#delete(target).catch(
        (error: unknown) => `it could not be deleted completely (${getErrorMessage(error)})`,
      );
      if (reason === undefined) result.deleted.push(target.item);
      else result.kept.push({ title: target.item.title, reason });
    }
    return result;
  }

  async #select(run: RunSummary, { olderThanDays, runIds = [] }: RunSelection): Promise<Target | undefined> {
    const days = runIds.includes(run.runId) ? 0 : olderThanDays;
    if (days === undefined) return undefined;
    const target = await createTarget('run', this.#saved.listFolders(run.runId), run);
    return days === 0 || isOlderThan(target, days) ? target : undefined;
  }

  /** Returns the reason if the target is kept. */
  async #delete(target: Target): Promise<string | undefined> {
    const { item, paths, usage } = target;
    const current = await createTarget(item.kind, paths, item);
    if (current.usage.length !== usage.length || current.usage.changedMs !== usage.changedMs)
      return 'it was changed or moved after it was listed';
    const obstacle = this.#findObstacle(current);
    if (obstacle !== undefined) return obstacle;
    const erase = async (): Promise<void> => {
      for (const file of paths) await removeOwnFiles(await LIST_BY_KIND[item.kind](file));
    };
    if (item.kind === 'run' && item.runId !== undefined) {
      await this.#closeTrace(item.runId);
      await this.#saved.remove(item.runId, erase);
    } else await erase();
    return undefined;
  }

  /** Returns why a target must not be deleted, if there is a reason. */
  #findObstacle({ item: { kind, runId }, paths, added }: Target): string | undefined {
    const home = resolveRealPath(this.#root.folder);
    if (!paths.every((file) => isInFolder(resolveRealPath(path.dirname(file)), home)))
      return 'it is stored outside the data folder';
    const recording = runId === undefined ? undefined : this.#saved.recordings.getState(runId);
    if (recording === 'in use') return 'it is being recorded';
    // Notes need their trace, but not the node disks.
    if (kind !== 'disks' && added.length > 0)
      return `${describeAdded(added)}; move or delete ${added.length > 1 ? 'them' : 'it'} first`;
    if (runId === undefined)
      return kind === 'trash' && paths.some(hasSpools)
        ? `it has events that are not in its trace; move ${paths.join()} to ${this.#root.runs} to recover them`
        : undefined;
    // Recovery does not read the node disks. Without a marker, however, spools may belong to a live run.
    if (kind === 'disks' && recording === 'abandoned') return undefined;
    return hasSpools(this.#saved.folderOf(runId))
      ? 'it has events that are not in its trace yet; open it to recover them'
      : undefined;
  }

  /** Finds the scratch folders of killed experiments and imports. Crash recovery misses them after a reboot. */
  async *#findAbandonedFolders(parent: string): AsyncGenerator<string> {
    for (const entry of await readdir(parent, { withFileTypes: true }).catch(() => [])) {
      if (!entry.isDirectory()) continue;
      const folder = path.join(parent, entry.name);
      if (isAbandonedScratchFolder(entry.name)) yield folder;
      else if (folder === this.#root.foreign || isInFolder(folder, this.#root.experiments))
        yield* this.#findAbandonedFolders(folder);
    }
  }
}

const LIST_BY_KIND: Record<CleanupItem['kind'], (file: string) => Promise<FolderInventory>> = {
  run: listRunFolder,
  disks: (folder) => listRunFolder(path.dirname(folder), [path.basename(folder)]),
  trash: listTrashEntry,
  temporary: (folder) => listInventory(folder, () => true),
};

type Subject = Pick<CleanupItem, 'title' | 'runId'> & { readonly openedAt?: string };

async function createTarget(
  kind: CleanupItem['kind'],
  paths: readonly string[],
  subject: Subject,
): Promise<Target> {
  const inventories = await Promise.all(paths.map((file) => LIST_BY_KIND[kind](file)));
  const usage = await measureDiskUsage(inventories.flatMap(({ files }) => files));
  return {
    item: createItem(kind, usage, subject),
    paths,
    usage,
    added: inventories.flatMap(({ added }) => added),
  };
}

function createItem(
  kind: CleanupItem['kind'],
  usage: DiskUsage,
  { title, runId, openedAt = '' }: Subject,
): CleanupItem {
  const usedAt = new Date(Math.max(usage.changedMs, Date.parse(openedAt) || 0) || Date.now()).toISOString();
  return { kind, title, ...(runId && { runId }), bytes: usage.bytes, usedAt };
}

function describeAdded(added: readonly string[]): string {
  const more = added.length > NAMED_FILES_MAX ? ` and ${added.length - NAMED_FILES_MAX} more` : '';
  return `the lab did not write ${added.slice(0, NAMED_FILES_MAX).join(', ')}${more}`;
}

function isOlderThan({ item }: Target, days: number): boolean {
  return Date.now() - Date.parse(item.usedAt) >= days * DAY_MS;
}
