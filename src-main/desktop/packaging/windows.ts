/** Packages the desktop app for Windows as a per-user installer or a portable folder. */
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { packApp } from './app.ts';
import type { LocalElectronArchive } from './local-electron.ts';
import { runExternalProgram } from './tool.ts';

const EXECUTABLE = 'Quorum Lab.exe';

/** Packages the app and returns its folder. */
export function packWindowsApp(
  root: string,
  staged: string,
  destination: string,
  given?: LocalElectronArchive,
): Promise<string> {
  const packaging = path.join(root, 'resources/packaging');
  const complete = (folder: string) => {
    const command = readFileSync(path.join(packaging, 'quorum-lab.cmd'), 'utf8');
    // Use CRLF, because cmd.exe can fail to find labels in a batch file with Unix line endings.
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

/**
 * Builds the NSIS installer and returns its path.
 *
 * @param more Extra arguments for makensis.
 */
export function packWindowsInstaller(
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
    // Windows version numbers have four parts.
    NUMBERS: `${version.replace(/[^\d.].*$/, '')}.0`,
    SIZE_KB: String(Math.ceil(sizeBytes(app) / 1024)),
  };
  const definitions = Object.entries(given).map(([name, value]) => `-D${name}=${value}`);
  const script = path.join(root, 'resources/packaging/installer.nsi');
  runExternalProgram('makensis', ['-V2', '-WX', '-INPUTCHARSET', 'UTF8', ...definitions, ...more, script]);
  return file;
}

export function packWindowsZip(app: string, version: string, destination: string): string {
  const file = path.join(destination, `quorum-lab-${version}-windows-x64.zip`);
  // Windows has no `zip`, but its `tar` picks the format from the file extension. Use the full path, because
  // Git's `tar` cannot do that and is often first on the PATH.
  if (process.platform === 'win32')
    runExternalProgram(path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'tar.exe'), [
      '-a',
      '-c',
      '-f',
      file,
      '-C',
      path.dirname(app),
      path.basename(app),
    ]);
  else runExternalProgram('zip', ['-r', '-q', '-FS', file, path.basename(app)], path.dirname(app));
  return file;
}

function sizeBytes(folder: string): number {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(path.join(entry.parentPath, entry.name)).size, 0);
}
