/** Packs the tests' fallback Electron into the archive that the packager would otherwise download. */
import path from 'node:path';
import type { LocalElectronArchive } from '../../src-main/desktop/packaging/local-electron.ts';
import { cached } from '../e2e/runtime/cache.ts';
import { runCommand } from '../e2e/runtime/command.ts';
import { FALLBACK_ELECTRON_VERSION, findFallbackElectron } from '../e2e/runtime/fallback-electron.ts';
import type { Electron } from '../e2e/runtime/provision.ts';

/** Returns the archive to package, or undefined if the packager should download the shipped version. */
export async function electronForPackages({
  executable,
}: Electron): Promise<LocalElectronArchive | undefined> {
  if (executable !== findFallbackElectron()) return undefined;
  const version = FALLBACK_ELECTRON_VERSION;
  const zipFolder = await cached(`electron-${version}-linux-x64-zip`, async (unfinished) => {
    const archive = path.join(unfinished, `electron-v${version}-linux-x64.zip`);
    await runCommand('zip', ['-0', '--recurse-paths', '--quiet', archive, '.'], {
      cwd: path.dirname(executable),
    });
  });
  return { version, zipFolder };
}
