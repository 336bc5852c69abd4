/** `quorum-lab runs`: lists the runs in the data folder with their sizes, and frees space. */
import { createInterface } from 'node:readline';
import {
  CLEANUP_KIND_NAMES,
  describeCleanupItems,
  describeKeptItem,
  describeStorageUsage,
  type CleanupItem,
  type CleanupPlan,
} from '../api/storage.ts';
import type { DataRoot } from '../lab/files/data-root.ts';
import { openDataRootOrFileError } from '../lab/runs/run-location.ts';
import { SavedRuns } from '../lab/runs/saved-runs.ts';
import { measureDataFolder } from '../lab/storage/disk-usage.ts';
import { StorageService } from '../lab/storage/storage-service.ts';
import { ChildProcessReaper } from '../processes/reaper.ts';
import { formatCliCommand } from '../runtime/command-text.ts';
import { formatSize } from '../text/amounts.ts';
import {
  printHints,
  escapeToOneLine,
  parseIntegerFlag,
  print,
  printJson,
  printWarning,
  showStatus,
  UsageError,
} from './output.ts';
import { formatTextTable } from './table.ts';
import type { RunRow } from './json/setup-json.ts';

interface RunsFlags {
  free?: boolean;
  olderThan?: string;
  dryRun?: boolean;
  yes?: boolean;
  json?: boolean;
}

const DAYS_MAX = 36_500;

export async function manageRuns(runIds: string[], flags: RunsFlags): Promise<number> {
  const { free, olderThan, dryRun, yes, json } = flags;
  if (!free && (olderThan !== undefined || dryRun || yes))
    throw new UsageError('--older-than, --dry-run and --yes need --free.');
  const olderThanDays =
    olderThan === undefined
      ? undefined
      : parseIntegerFlag('--older-than', olderThan.replace(/(?<=\d)d$/, ''), 0, DAYS_MAX);
  const root = openDataRootOrFileError();
  const reaper = new ChildProcessReaper();
  const saved = new SavedRuns(root, reaper);
  try {
    const runs = await saved.list(new Set(), (done, total) =>
      showStatus(`Reading runs: ${done} of ${total}`),
    );
    const unknown = runIds.find((id) => !runs.some(({ runId }) => runId === id));
    if (unknown !== undefined)
      throw new UsageError(
        `There is no run with the id "${unknown}". "${formatCliCommand('runs')}" lists the ids.`,
      );
    const storage = new StorageService(root, saved);
    if (free) return await freeSpace(storage, await storage.plan(runs, { olderThanDays, runIds }), flags);
    const named = runs.filter(({ runId }) => runIds.length === 0 || runIds.includes(runId));
    const rows: RunRow[] = [];
    for (const run of named) {
      const { runId, title, status, startedAt, stopReason = null } = run;
      const { bytes, usedAt } = await storage.measureRun(run);
      if (saved.has(runId))
        rows.push({ runId, title, status, startedAt, usedAt, bytes, stopReason, trace: saved.fileOf(runId) });
    }
    await printRuns(root, rows, json);
    return 0;
  } finally {
    await saved.close();
    reaper.close();
  }
}

async function printRuns(root: DataRoot, runs: readonly RunRow[], json = false): Promise<void> {
  const usage = await measureDataFolder(root);
  if (json) return printJson<'runs'>({ folder: root.folder, ...usage, runs });
  print(
    runs.length === 0
      ? 'There are no runs yet.'
      : formatItems('status', runs, ({ status }) => (status === 'refused' ? 'unreadable' : status)),
  );
  print(`\n${root.folder}: ${describeStorageUsage(usage)}`);
  if (runs.length > 0 || usage.parts.trash > 0)
    printHints([`To see what can be deleted: ${formatCliCommand('runs --free')}`]);
}

/** Returns the exit code, which is 1 if an item of the plan was not deleted. */
async function freeSpace(
  storage: StorageService,
  { planId, items, kept }: CleanupPlan,
  { dryRun, yes, json }: RunsFlags,
): Promise<number> {
  const total = describeCleanupItems(items);
  if (!json && items.length > 0)
    print(`${formatItems('kind', items, ({ kind }) => CLEANUP_KIND_NAMES[kind])}\n`);
  for (const item of kept) printWarning(escapeToOneLine(describeKeptItem(item)));
  if (dryRun || items.length === 0) {
    if (json) printJson<'runs --free'>({ items, deleted: [], kept });
    else
      print(
        items.length > 0
          ? `This would delete ${total}.`
          : 'There is nothing to delete. To select saved runs, give their ids or --older-than.',
      );
    return 0;
  }
  if (!yes) {
    if (json || ![process.stdin, process.stdout].every(({ isTTY }) => isTTY))
      throw new UsageError(`Nothing was deleted. Add --yes to permanently delete ${total}.`);
    if (!(await confirm(`Permanently delete ${total}?`))) {
      print('Nothing was deleted.');
      return 0;
    }
  }
  const result = await storage.free(planId);
  for (const item of result.kept) printWarning(escapeToOneLine(describeKeptItem(item)));
  if (json) printJson<'runs --free'>({ items, deleted: result.deleted, kept: [...kept, ...result.kept] });
  else print(`Deleted ${describeCleanupItems(result.deleted)}.`);
  return result.kept.length === 0 ? 0 : 1;
}

/** Formats a table with one column of the caller's choice. */
function formatItems<Item extends Omit<CleanupItem, 'kind'>>(
  heading: string,
  items: readonly Item[],
  describe: (item: Item) => string,
): string {
  return formatTextTable([
    ['run', heading, 'last used', 'size', 'title'],
    ...items.map((item) => [
      item.runId ?? '-',
      describe(item),
      item.usedAt.slice(0, 10),
      formatSize(item.bytes),
      item.title,
    ]),
  ]);
}

/** Asks a question on the terminal. The end of the input means no. */
async function confirm(question: string): Promise<boolean> {
  process.stdout.write(`${question} [y/N] `);
  const lines = createInterface({ input: process.stdin });
  const answer = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return answer.done !== true && /^y(es)?$/i.test(answer.value.trim());
}
