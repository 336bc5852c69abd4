/**
 * Packs the Electron build that the tests use into the archive format that the packager expects, for machines
 * that cannot download the official one.
 */
import { cp, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { LocalElectronArchive } from '../../src-main/desktop/packaging/local-electron.ts';
import { cached } from '../e2e/runtime/cache.ts';
import { runCommand } from '../e2e/runtime/command.ts';
import { PACKAGED_ELECTRON_VERSION } from '../e2e/runtime/packaged-electron.ts';
import type { Electron } from '../e2e/runtime/provision.ts';

/**
 * Returns the archive to package, or undefined for the official Electron, which the packager downloads
 * itself.
 */
export async function electronForPackages(runtime: Electron): Promise<LocalElectronArchive | undefined> {
  const sqliteBinding = runtime.environment['QUORUM_LAB_SQLITE_BINDING'];
  if (sqliteBinding === undefined) return undefined;
  const version = PACKAGED_ELECTRON_VERSION;
  const zipFolder = await cached(`electron-${version}-linux-x64-zip`, async (unfinished) => {
    const work = path.join(unfinished, 'work');
    await mkdir(work);
    // Leave out the resources and the V8 snapshot and rename the executable, because these are not part of
    // stock Electron.
    await cp(path.dirname(runtime.executable), work, {
      recursive: true,
      filter: (file) =>
        path.basename(path.dirname(file)) !== 'resources' &&
        !file.endsWith('browser_v8_context_snapshot.bin'),
    });
    await rename(path.join(work, path.basename(runtime.executable)), path.join(work, 'electron'));
    await rename(path.join(work, 'LICENSE.electron.txt'), path.join(work, 'LICENSE'));
    await writeFile(path.join(work, 'version'), version);
    const archive = path.join(unfinished, `electron-v${version}-linux-x64.zip`);
    await runCommand('zip', ['-0', '--recurse-paths', '--quiet', '--symlinks', archive, '.'], { cwd: work });
    await rm(work, { recursive: true });
  });
  return { version, zipFolder, sqliteBinding };
}
