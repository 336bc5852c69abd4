/**
 * A cache, outside the checkout, for the binaries that tests download. It is in `QUORUM_LAB_CACHE`
 * if that is set, and otherwise in the user's cache folder.
 */
import { mkdir, mkdtemp, rename, rm, stat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

export function cacheFolder(): string {
  const named = process.env['QUORUM_LAB_CACHE'];
  if (named) return path.resolve(named);
  const base = process.env['XDG_CACHE_HOME'] || path.join(os.homedir(), '.cache');
  return path.join(base, 'quorum-lab');
}

function pathExists(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    () => false,
  );
}

/**
 * Returns the cache folder `name`, and creates it with `make` if it does not exist. Creation is atomic:
 * `make` fills a temporary folder that is then renamed, so an interrupted run leaves no partial entry.
 */
export async function cached(name: string, make: (folder: string) => Promise<void>): Promise<string> {
  const wanted = path.join(cacheFolder(), name);
  if (await pathExists(wanted)) return wanted;
  await mkdir(path.dirname(wanted), { recursive: true });
  const unfinished = await mkdtemp(`${wanted}.unfinished-`);
  try {
    await make(unfinished);
    await rename(unfinished, wanted).catch(async (error: NodeJS.ErrnoException) => {
      // Another process created the folder first, so use that one.
      if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
    });
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
  return wanted;
}
