/** Finds the files in what the user gave: single files, folders, and gzip, ZIP and tar archives. */
import { readdirSync, statSync, type Stats } from 'node:fs';
import path from 'node:path';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { formatInteger } from '../../text/amounts.ts';
import { ArchiveExtractor, detectArchiveKind, UnreadableArchiveError } from './archives.ts';
import { ExchangeError } from './exchange-error.ts';
import type { InputFile } from './input-file.ts';
import { createFolder } from '../../runtime/data-folder.ts';

export interface ImportedFile {
  readonly file: string;
  /** The file's original name, if it is stored under a different one. */
  readonly name?: string;
}

export interface FoundFile extends InputFile {
  /** The position, among the given paths, of the file itself or of the folder or archive that contains it. */
  readonly argument: number;
}

/** The limit on files, folders and archive entries in one import. */
export const ENTRIES_MAX = 20_000;
/** The limit on archives inside archives. A `.tar.gz` file counts twice. */
const NESTING_MAX = 5;

/**
 * Returns all plain files. Archives are extracted into `scratchFolder`, which the caller must remove.
 *
 * @param progress Receives the bytes extracted so far, and the bytes expected.
 * @throws ExchangeError if a limit is exceeded, or if an archive cannot be read that the user named or that is
 *   the only input.
 */
export async function findInputFiles(
  given: readonly ImportedFile[],
  scratchFolder: string,
  progress: (done: number, total: number) => void,
): Promise<FoundFile[]> {
  createFolder(scratchFolder);
  const finder = new InputFinder(scratchFolder, progress);
  const parent = findCommonFolder(given.flatMap(({ file, name }) => (name === undefined ? file : [])));
  const found: FoundFile[] = [];
  for (const [argument, { file, name }] of given.entries()) {
    await finder.addPath(file, name ?? path.relative(parent, file).replaceAll(path.sep, '/'), true);
    for (const input of finder.found.slice(found.length)) found.push({ ...input, argument });
  }
  const problem = found[0]?.problem;
  if (problem !== undefined && found.every((input) => input.problem !== undefined))
    throw new ExchangeError(problem);
  return found;
}

class InputFinder {
  readonly found: InputFile[] = [];
  readonly #extractor: ArchiveExtractor;
  #entries = 0;

  constructor(scratchFolder: string, progress: (done: number, total: number) => void) {
    this.#extractor = new ArchiveExtractor(scratchFolder, progress, (label, count) =>
      this.#count(label, count),
    );
  }

  async addPath(file: string, label: string, isNamed: boolean): Promise<void> {
    const stats = tryStat(file);
    if (stats?.isDirectory() === true && isNamed) await this.#addFolder(file, label);
    else if (stats?.isFile() === true)
      await this.#addFile({ file, label, isNamed, modifiedMs: stats.mtimeMs }, 0);
    // The importer reports why a missing or special file cannot be read.
    else if (isNamed) this.found.push({ file, label, isNamed, modifiedMs: 0 });
  }

  /** Follows links to files, as in `/var/log/containers`, but not links to folders, which could form a loop. */
  async #addFolder(folder: string, label: string): Promise<void> {
    let entries;
    try {
      entries = readdirSync(folder, { withFileTypes: true });
    } catch (error) {
      throw new ExchangeError(`Cannot read ${label}: ${getErrorMessage(error)}. Check its permissions.`, {
        cause: error,
      });
    }
    this.#count(label, entries.length);
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const [file, innerLabel] = [path.join(folder, entry.name), `${label}/${entry.name}`];
      if (entry.isDirectory()) await this.#addFolder(file, innerLabel);
      else await this.addPath(file, innerLabel, false);
    }
  }

  async #addFile(input: InputFile, nesting: number): Promise<void> {
    const kind = detectArchiveKind(input);
    if (kind === undefined) {
      this.found.push(input);
      return;
    }
    if (nesting >= NESTING_MAX)
      throw new ExchangeError(
        `${input.label} is inside more than the limit of ${NESTING_MAX} nested archives. Extract it, and import the extracted files.`,
      );
    const extracted = await this.#extractor.extract(input, kind, nesting === 0).catch((error: unknown) => {
      if (input.isNamed || !(error instanceof UnreadableArchiveError)) throw error;
      this.found.push({ ...input, problem: error.message });
      return [];
    });
    for (const inner of extracted) await this.#addFile(inner, nesting + 1);
  }

  #count(label: string, entries: number): void {
    this.#entries += entries;
    if (this.#entries > ENTRIES_MAX)
      throw new ExchangeError(
        `${label} exceeds the limit of ${formatInteger(ENTRIES_MAX)} files per import. Import only the nodes' logs.`,
      );
  }
}

/** Returns undefined for a broken link or a path that cannot be reached. */
function tryStat(file: string): Stats | undefined {
  try {
    return statSync(file);
  } catch {
    return undefined;
  }
}

/** Returns the deepest folder that contains all the paths. */
function findCommonFolder(files: readonly string[]): string {
  let folder = path.dirname(path.resolve(files[0] ?? '.'));
  const isOutside = (file: string): boolean => path.relative(folder, file).split(path.sep)[0] === '..';
  while (files.some(isOutside) && folder !== path.dirname(folder)) folder = path.dirname(folder);
  return folder;
}
