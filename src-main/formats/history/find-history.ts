/** Finds the history file in a test tool's output folder. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { ExchangeError } from '../files/exchange-error.ts';

interface FoundHistory {
  /** The history files. There is more than one only if each client wrote a separate file. */
  readonly files: readonly [string, ...string[]];
  /** A display name for the run and the file, such as `etcd/20260301T000211/history.edn`. */
  readonly name: string;
  /** The number of test runs found in the folder. `files` belongs to the newest of them. */
  readonly runs: number;
}

/**
 * The names of the files that can contain a history, in order of preference. `jepsen.log` is last because it
 * omits times and other details.
 */
export const HISTORY_FILE_NAMES = ['history.edn', 'history.txt', 'history.json', 'jepsen.log'] as const;
/** How many folder levels to search. Two levels cover Jepsen's layout, `store/<test name>/<run time>`. */
const DEPTH_MAX = 2;
const ENTRIES_MAX = 10_000;

export function isFolder(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isDirectory() === true;
}

/**
 * Finds the history of the newest run in a folder.
 *
 * @throws ExchangeError with the file names that were searched for.
 */
export function findHistory(folder: string): FoundHistory {
  // Resolve symlinks, so that a run reached through Jepsen's `latest` symlink is named after its real folder.
  const runs = runsIn(realpathSync(folder), DEPTH_MAX);
  const newest = runs.toSorted(byTime).at(-1);
  if (newest === undefined)
    throw new ExchangeError(
      `${folder} contains no history. Expected one of ${HISTORY_FILE_NAMES.join(', ')} from a Jepsen or Maelstrom run, or client-1/operations.json and so on from an etcd robustness test report.`,
    );
  return { ...newest, runs: runs.length };
}

export function containsHistory(folder: string): boolean {
  return runsIn(realpathSync(folder), DEPTH_MAX).length > 0;
}

/** Returns the newest history in a folder that has only histories compressed with gzip. */
export function findCompressedHistory(folder: string): string | undefined {
  if (containsHistory(folder)) return undefined;
  return runsIn(realpathSync(folder), DEPTH_MAX, '.gz').toSorted(byTime).at(-1)?.files[0];
}

type Run = Omit<FoundHistory, 'runs'>;

function runsIn(folder: string, depth: number, suffix = ''): readonly Run[] {
  const entries = readdirSync(folder, { withFileTypes: true }).slice(0, ENTRIES_MAX);
  // Skip empty files. An aborted test leaves an empty history next to its log.
  const history = HISTORY_FILE_NAMES.map((name) => name + suffix).find(
    (name) => sizeOf(path.join(folder, name)) > 0,
  );
  const place = [path.basename(path.dirname(folder)), path.basename(folder)].filter(Boolean).join('/');
  if (history !== undefined) return [{ files: [path.join(folder, history)], name: `${place}/${history}` }];
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  const [first, ...others] = operationsOf(folder, folders);
  if (first !== undefined) return [{ files: [first, ...others], name: place }];
  return depth === 0 ? [] : folders.flatMap((name) => runsIn(path.join(folder, name), depth - 1, suffix));
}

/**
 * Returns the `operations.json` files written by etcd's robustness tests, which create one folder per client.
 */
function operationsOf(folder: string, folders: readonly string[]): readonly string[] {
  return folders
    .filter((name) => /^client-\d+$/.test(name))
    .map((name) => path.join(folder, name, 'operations.json'))
    .filter((file) => sizeOf(file) > 0);
}

/** Returns the file size, or 0 if the path is not a file. */
function sizeOf(file: string): number {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats?.isFile() === true ? stats.size : 0;
}

/** Orders runs by folder name, which is a timestamp. */
function byTime(a: Run, b: Run): number {
  const [one, other] = [a, b].map(({ files: [file] }) => path.basename(path.dirname(file)));
  return (one ?? '') < (other ?? '') ? -1 : 1;
}
