/**
 * Builds the Windows packages around an Electron stub, and checks their contents and the executable's
 * metadata.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import {
  packWindowsInstaller,
  packWindowsApp,
  packWindowsZip,
} from '../../src-main/desktop/packaging/windows.ts';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { wrongFuses } from './fuses.ts';
import { windowsElectron } from './electron-stubs.ts';

const root = path.resolve(import.meta.dirname, '../..');
const missing = missingTools({ makensis: 'nsis', '7z': 'p7zip-full', zip: 'zip' });

let folder: string;
let app: string;
const unpack = (file: string, ...more: string[]) =>
  execFileSync('7z', ['x', '-y', `-o${path.join(folder, 'unpacked')}`, file, ...more], { encoding: 'utf8' });
/** Returns the size in bytes of each file in a folder, by relative path. */
const filesOf = (place: string) =>
  Object.fromEntries(
    readdirSync(place, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name))
      .map((file) => [path.relative(place, file), statSync(file).size]),
  );

/**
 * Hashes the length-prefixed file list at the start of an asar archive. Electron rejects the archive if this
 * hash does not match.
 */
function headerHash(archive: string): string {
  const bytes = readFileSync(archive);
  return createHash('sha256')
    .update(bytes.subarray(16, 16 + bytes.readUInt32LE(12)))
    .digest('hex');
}

beforeEach((context) => {
  skipIfMissing(context, missing);
  rmSync(path.join(folder, 'unpacked'), { recursive: true, force: true });
});

beforeAll(async () => {
  if (missing !== undefined) return;
  folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-windows-')));
  const staged = path.join(folder, 'stage');
  stagePackageFiles(root, staged);
  const electron = path.join(folder, 'electron');
  mkdirSync(electron);
  app = await packWindowsApp(root, staged, folder, windowsElectron(electron));
});
afterAll(() => {
  if (missing === undefined) rmSync(folder, { recursive: true, force: true });
});

describe('the Windows packages', () => {
  it('install the whole app, with a command and an uninstaller', () => {
    const file = packWindowsInstaller(root, app, '1.2.3-beta.4', folder);
    expect(path.basename(file)).toBe('quorum-lab-1.2.3-beta.4-windows-x64-setup.exe');
    unpack(file);
    const packed = filesOf(path.join(folder, 'unpacked'));
    const expected = filesOf(app);
    expect(packed).toMatchObject(expected);
    const more = Object.keys(packed).filter((name) => !(name in expected) && !name.startsWith('$PLUGINSDIR'));
    expect(more).toEqual(['uninstall.exe']);
    expect(Object.keys(expected)).toEqual(
      expect.arrayContaining(['Quorum Lab.exe', 'quorum-lab.cmd', 'locales/en-US.pak', 'resources/app.asar']),
    );
    expect(expected).not.toHaveProperty(['locales/de.pak']);
  });

  it('include a portable zip archive', () => {
    unpack(packWindowsZip(app, '1.2.3', folder));
    expect(filesOf(path.join(folder, 'unpacked', path.basename(app)))).toEqual(filesOf(app));
  });

  it("contain an executable with the app's name and icon, and the hash of its asar archive", () => {
    unpack(path.join(app, 'Quorum Lab.exe'), '-tPE');
    const resource = (name: string) => readFileSync(path.join(folder, 'unpacked/.rsrc', name));
    expect(resource('version.txt').toString('utf16le')).toMatch(/"ProductName",\s+"Quorum Lab"/);
    const icon = readFileSync(path.join(root, 'resources/packaging/icon.ico'));
    expect(icon.includes(resource('ICON/1'))).toBe(true);
    expect(JSON.parse(resource('INTEGRITY/ELECTRONASAR').toString())).toEqual([
      { file: 'resources\\app.asar', alg: 'SHA256', value: headerHash(path.join(app, 'resources/app.asar')) },
    ]);
  });

  it('have the configured Electron fuses', async () => {
    expect(await wrongFuses(path.join(app, 'Quorum Lab.exe'))).toEqual([]);
  });

  it('include a batch file with CRLF line endings', () => {
    const lines = readFileSync(path.join(app, 'quorum-lab.cmd'), 'utf8').split('\n');
    expect(lines.slice(0, -1).every((line) => line.endsWith('\r'))).toBe(true);
  });
});
