/** Keeps the logs from which a run was imported in its folder, so that they can be imported again with more logs or other names. */
import { createHash } from 'node:crypto';
import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { cp, link, mkdir, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import type { GivenName } from '../../formats/model/given-names.ts';
import { parseStoredJson } from '../../trace/stored-json.ts';
import { getKeptLogName, LOG_LIST_FILE, RUN_FOLDERS } from '../../trace/run-files.ts';
import type { FileWithDisplayName } from './transfers.ts';

/** The limit on the copies for one run. A folder, or a file beyond the limit, is remembered by its path. */
const KEPT_BYTES_MAX = 256 * 2 ** 20;
const REMEDY = 'Open all the logs together instead.';

const listSchema = z.object({
  files: z.array(z.object({ file: z.string(), name: z.string() })).min(1),
  group: z.string().optional(),
  names: z
    .array(z.object({ node: z.string(), name: z.string(), ref: z.string(), originalName: z.string() }))
    .default([]),
});

export interface LogSources {
  readonly files: readonly FileWithDisplayName[];
  /** The Raft group that the run shows, if the logs hold several. */
  readonly group?: string | undefined;
  readonly names: readonly GivenName[];
}

/** Keeps nothing if that fails, for example on a full disk, because the run is complete without its logs. */
export async function keepLogSources(
  runFolder: string,
  { files, group, names }: LogSources,
  dataFolder: string,
): Promise<void> {
  const folder = path.join(runFolder, RUN_FOLDERS.logs);
  try {
    await mkdir(folder, { mode: 0o700 });
    const listed: FileWithDisplayName[] = [];
    let freeBytes = KEPT_BYTES_MAX;
    for (const [at, { file, name }] of files.entries()) {
      const stats = await stat(file);
      const isKept = stats.isFile() && stats.size <= freeBytes;
      const keptName = getKeptLogName(at + 1);
      listed.push({ file: isKept ? keptName : file, name });
      if (!isKept) continue;
      freeBytes -= stats.size;
      const kept = path.join(folder, keptName);
      // The time of the file dates the lines that have no year.
      const copy = (): Promise<void> => cp(file, kept, { preserveTimestamps: true, dereference: true });
      // The lab's own files never change, so runs can share them.
      await (file.startsWith(dataFolder + path.sep) ? link(file, kept).catch(copy) : copy());
    }
    await writeFile(path.join(folder, LOG_LIST_FILE), JSON.stringify({ files: listed, group, names }));
  } catch {
    tryRemoveFolder(folder);
  }
}

/** @throws With a message for the user if any of the run's logs is not available. */
export function readLogSources(runFolder: string): LogSources {
  const folder = path.join(runFolder, RUN_FOLDERS.logs);
  const listFile = path.join(folder, LOG_LIST_FILE);
  const { data } = listSchema.safeParse(
    existsSync(listFile) && parseStoredJson(readFileSync(listFile, 'utf8')),
  );
  if (data === undefined)
    throw new Error(
      `Cannot change this diagnosis, because the lab has only the trace of this run and not its original logs. ${REMEDY}`,
    );
  const files = data.files.map(({ file, name }) => ({ file: path.resolve(folder, file), name }));
  const missing = files.find(({ file }) => !existsSync(file));
  if (missing !== undefined)
    throw new Error(
      `Cannot change this diagnosis, because ${missing.name} was moved, deleted or too large to keep. ${REMEDY}`,
    );
  return { ...data, files };
}

/** Leaves out the files that a run already has, and numbers a name that is taken: `etcd (2).log`. */
export async function selectNewFiles(
  known: readonly FileWithDisplayName[],
  added: readonly FileWithDisplayName[],
): Promise<FileWithDisplayName[]> {
  const contents = new Set<string>();
  for (const { file } of known) contents.add(await identifyContent(file));
  const selected: FileWithDisplayName[] = [];
  for (const { file, name: wanted } of added) {
    const content = await identifyContent(file);
    if (contents.has(content)) continue;
    contents.add(content);
    const taken = new Set([...known, ...selected].map(({ name }) => name));
    let name = wanted;
    for (let count = 2; taken.has(name); count++) name = wanted.replace(/\.|$/, ` (${count})$&`);
    selected.push({ file, name });
  }
  return selected;
}

/** Returns the hash of a file, or the path of anything else. */
async function identifyContent(file: string): Promise<string> {
  if (!(await stat(file)).isFile()) return file;
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}
