/** Frees space in the data folder in two steps: a plan for the user to see, and the deletion of exactly that plan. */
import { randomUUID } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import type { RunId, RunSummary } from '../../api/contract.ts';
import type { CleanupItem, CleanupPlan, CleanupResult, KeptItem } from '../../api/storage.ts';
import { NODE_DISK_FOLDERS } from '../../cluster/cluster-config.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { isInFolder, resolveRealPath } from '../../runtime/real-path.ts';
import { isAbandonedScratchFolder } from '../../runtime/scratch.ts';
import type { DataRoot } from '../files/data-root.ts';
import { findAddedFile, getTitleFilePath, hasSpools } from '../runs/run-folder.ts';
import type { SavedRuns } from '../runs/saved-runs.ts';
import { listFolder, measureDiskUsage, type DiskUsage } from './disk-usage.ts';

const DAY_MS = 86_400_000;
/** Each open window may be showing a plan. */
const PLANS_MAX = 8;

/** The saved runs to delete. By default, none. */
export interface RunSelection {
  /** Selects the runs that have been neither changed nor opened for this many days. 0 selects all. */
  readonly olderThanDays?: number | undefined;
  readonly runIds?: readonly RunId[];
}

interface Target {
  readonly item: CleanupItem;
  readonly paths: readonly string[];
  readonly usage: DiskUsage;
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
    return (await createTarget('run', this.#saved.listFolders(run.runId), run)).item;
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
      const whole = await this.#select(run, selection);
      if (whole !== undefined && offer(whole)) continue;
      const folders = NODE_DISK_FOLDERS.map((name) => path.join(this.#saved.folderOf(run.runId), name));
      const disks = await createTarget('disks', folders, run);
      if (disks.usage.length > 0 && this.#findObstacle(disks) === undefined) targets.push(disks);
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
    const { length, changedMs } = await measureDiskUsage(paths);
    if (length !== usage.length || changedMs !== usage.changedMs)
      return 'it was changed or moved after it was listed';
    const obstacle = this.#findObstacle(target);
    if (obstacle !== undefined) return obstacle;
    const erase = async (): Promise<void> => {
      for (const file of paths) await rm(file, { recursive: true, force: true, maxRetries: 2 });
    };
    if (item.kind === 'run' && item.runId !== undefined) {
      await this.#closeTrace(item.runId);
      await this.#saved.remove(item.runId, erase);
    } else await erase();
    return undefined;
  }

  /** Returns why a target must not be deleted, if there is a reason. */
  #findObstacle({ item: { kind, runId }, paths }: Target): string | undefined {
    const home = resolveRealPath(this.#root.folder);
    if (!paths.every((file) => isInFolder(resolveRealPath(path.dirname(file)), home)))
      return 'it is stored outside the data folder';
    if (runId === undefined)
      return kind === 'trash' && paths.some(hasSpools)
        ? `it has events that are not in its trace; move ${paths.join()} to ${this.#root.runs} to recover them`
        : undefined;
    const recording = this.#saved.recordings.getState(runId);
    if (recording === 'in use') return 'it is being recorded';
    const added = kind === 'run' ? findAddedFile(this.#saved.folderOf(runId)) : undefined;
    if (added !== undefined) return `${added} does not belong to the run; move or delete it first`;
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

async function createTarget(
  kind: CleanupItem['kind'],
  paths: readonly string[],
  { title, runId, openedAt = '' }: { title: string; runId?: RunId; openedAt?: string },
): Promise<Target> {
  const usage = await measureDiskUsage(paths);
  const usedAt = new Date(Math.max(usage.changedMs, Date.parse(openedAt) || 0) || Date.now()).toISOString();
  return { item: { kind, title, ...(runId && { runId }), bytes: usage.bytes, usedAt }, paths, usage };
}

function isOlderThan({ item }: Target, days: number): boolean {
  return Date.now() - Date.parse(item.usedAt) >= days * DAY_MS;
}
