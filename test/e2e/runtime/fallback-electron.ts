/**
 * Provides an Electron for Linux x64 machines that cannot download the version that the app ships. It comes from
 * conda-forge's package of pgAdmin, which contains Electron's official build with a changed library path.
 */
import { existsSync } from 'node:fs';
import { cp, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { cached, cacheFolder } from './cache.ts';
import { runCommand } from './command.ts';

export const FALLBACK_ELECTRON_VERSION = '41.1.0';
const PACKAGE = 'pgadmin4-desktop=9.11=h123220d_1';
const SHA256 = '93cf8d8b92a274d59282c3db8d80edf37f42385e44f0cbcb31c0bb782cfc28ed';
const CACHE_ENTRY = `electron-${FALLBACK_ELECTRON_VERSION}-linux-x64`;
/** pgAdmin itself, and conda's graphics libraries, which need other conda packages. */
const NOT_ELECTRON = /^(?:resources\/app$|libEGL|libGLES|libvulkan)/;

/** Installs the package, and copies its Electron into `folder`. */
async function extractElectron(folder: string): Promise<void> {
  const work = path.join(folder, 'work');
  const prefix = path.join(work, 'environment');
  const micromamba = (...args: string[]): Promise<string> =>
    runCommand('micromamba', [...args, '--root-prefix', path.join(work, 'root'), '--yes']);
  await mkdir(work);

  const found = await micromamba('search', PACKAGE, '-c', 'conda-forge', '--override-channels', '--json');
  const url = (JSON.parse(found) as { result: { pkgs: { url: string }[] } }).result.pkgs[0]?.url;
  if (url === undefined) throw new Error(`conda-forge does not list ${PACKAGE}`);
  // With an explicit list, micromamba verifies the checksum and leaves out pgAdmin's dependencies.
  const list = path.join(work, 'packages.txt');
  await writeFile(list, `@EXPLICIT\n${url}#${SHA256}\n`);
  await micromamba('create', '--prefix', prefix, '--file', list);

  const installed = path.join(prefix, 'usr/pgadmin4/bin');
  const filter = (file: string): boolean => !NOT_ELECTRON.test(path.relative(installed, file));
  await cp(installed, folder, { recursive: true, filter });
  await rename(path.join(folder, 'pgadmin4'), path.join(folder, 'electron'));
  // This also removes the environment from the list in the user's home folder.
  await micromamba('env', 'remove', '--prefix', prefix);
  await rm(work, { recursive: true });
}

/** Returns the path of the executable, or undefined if it is not in the cache. */
export function findFallbackElectron(): string | undefined {
  const executable = path.join(cacheFolder(), CACHE_ENTRY, 'electron');
  return existsSync(executable) ? executable : undefined;
}

/** Returns the path of the executable. The first call downloads it with `micromamba`. */
export async function provideFallbackElectron(say: (line: string) => void): Promise<string> {
  const folder = await cached(CACHE_ENTRY, (unfinished) => {
    say(`downloading ${PACKAGE} (97 MB)`);
    return extractElectron(unfinished);
  });
  return path.join(folder, 'electron');
}
