/** Packages the desktop app for Linux as a portable folder. */
import { chmodSync, copyFileSync } from 'node:fs';
import path from 'node:path';
import { packApp } from './app.ts';
import type { LocalElectronArchive } from './local-electron.ts';

const EXECUTABLE = 'quorum-lab-window';

/** Packages the app and returns its folder. */
export function packLinuxApp(
  root: string,
  staged: string,
  destination: string,
  given?: LocalElectronArchive,
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const complete = (folder: string) => {
    copyFileSync(path.join(root, 'LICENSE'), path.join(folder, 'LICENSE'));
    copyFileSync(path.join(packaging, 'quorum-lab.sh'), path.join(folder, 'quorum-lab'));
    chmodSync(path.join(folder, 'quorum-lab'), 0o755);
    for (const name of ['apparmor', 'allow-sandbox.sh'])
      copyFileSync(path.join(packaging, name), path.join(folder, 'resources', name));
  };
  const form = {
    platform: 'linux',
    arch: process.arch === 'arm64' ? 'arm64' : 'x64',
    executable: EXECUTABLE,
    resources: 'resources',
    options: { executableName: EXECUTABLE },
    complete,
  } as const;
  return packApp(root, staged, destination, form, given);
}
