/** What people install on Windows: an installer for one person, and a folder that runs from anywhere. */
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { packApp } from './app.ts';
import type { GivenElectron } from './given-electron.ts';
import { runTool } from './tool.ts';

const EXECUTABLE = 'Quorum Lab.exe';

/** @returns the folder */
export function packWindowsApp(
  root: string,
  staged: string,
  destination: string,
  given?: GivenElectron,
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const complete = (folder: string) => {
    const command = readFileSync(path.join(packaging, 'quorum-lab.cmd'), 'utf8');
    // The command processor misses labels in files with the line ends of Unix.
    writeFileSync(path.join(folder, 'quorum-lab.cmd'), command.replace(/\r?\n/g, '\r\n'));
  };
  const form = {
    platform: 'win32',
    arch: 'x64',
    executable: EXECUTABLE,
    resources: 'resources',
    options: {
      icon: path.join(packaging, 'icon.ico'),
      appCopyright: 'MIT licence',
      win32metadata: { CompanyName: 'Quorum Lab', FileDescription: 'Quorum Lab' },
    },
    complete,
  } as const;
  return packApp(root, staged, destination, form, given);
}

/** @param more further arguments of makensis */
export function packInstaller(
  root: string,
  app: string,
  version: string,
  destination: string,
  more: readonly string[] = [],
): string {
  const file = path.join(destination, `quorum-lab-${version}-windows-x64-setup.exe`);
  const given = {
    APP: app,
    OUTPUT: file,
    VERSION: version,
    // Windows counts versions in four numbers.
    NUMBERS: `${version.replace(/[^\d.].*$/, '')}.0`,
    SIZE_KB: String(Math.ceil(sizeBytes(app) / 1024)),
  };
  const definitions = Object.entries(given).map(([name, value]) => `-D${name}=${value}`);
  const script = path.join(root, 'resources/packaging/installer.nsi');
  runTool('makensis', ['-V2', '-WX', '-INPUTCHARSET', 'UTF8', ...definitions, ...more, script]);
  return file;
}

export function packWindowsZip(app: string, version: string, destination: string): string {
  const file = path.join(destination, `quorum-lab-${version}-windows-x64.zip`);
  // Windows has no zip; its tar makes one of what a name ends in. The one of Git's shell does not, and often comes first.
  if (process.platform === 'win32')
    runTool(path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'tar.exe'), [
      '-a',
      '-c',
      '-f',
      file,
      '-C',
      path.dirname(app),
      path.basename(app),
    ]);
  else runTool('zip', ['-r', '-q', '-FS', file, path.basename(app)], path.dirname(app));
  return file;
}

function sizeBytes(folder: string): number {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(path.join(entry.parentPath, entry.name)).size, 0);
}
