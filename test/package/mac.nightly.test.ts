/** Builds the macOS bundle around an Electron stub, and checks its metadata and its command. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { packMacApp } from '../../src-main/desktop/packaging/mac.ts';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { wrongFuses } from './fuses.ts';
import { macElectron } from './electron-stubs.ts';

const root = path.resolve(import.meta.dirname, '../..');

let folder: string;
let bundle: string;

const missing = missingTools({ zip: 'zip' });
beforeEach((context) => skipIfMissing(context, missing));

beforeAll(async () => {
  if (missing !== undefined) return;
  folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-mac-')));
  const staged = path.join(folder, 'stage');
  stagePackageFiles(root, staged);
  const electron = path.join(folder, 'electron');
  mkdirSync(electron);
  bundle = path.join(await packMacApp(root, staged, folder, {}, macElectron(electron)), 'Quorum Lab.app');
});
afterAll(() => {
  if (missing === undefined) rmSync(folder, { recursive: true, force: true });
});

describe('the macOS bundle', () => {
  it('registers the trace file type and the link scheme', () => {
    const list = readFileSync(path.join(bundle, 'Contents/Info.plist'), 'utf8').replace(/>\s+</g, '><');
    expect(list).toContain('<key>CFBundleURLSchemes</key><array><string>quorum-lab</string></array>');
    expect(list).toContain('<key>public.filename-extension</key><array><string>qlab</string></array>');
    const [, type] = /<key>UTTypeIdentifier<\/key><string>([^<]+)/.exec(list) ?? [];
    expect(list).toContain(`<key>LSItemContentTypes</key><array><string>${type ?? 'none'}</string></array>`);
  });

  it('contains the app icon and all licences', () => {
    const resources = path.join(bundle, 'Contents/Resources');
    expect(readFileSync(path.join(resources, 'electron.icns'))).toEqual(
      readFileSync(path.join(root, 'resources/packaging/icon.icns')),
    );
    for (const name of ['LICENSE', 'LICENSE.electron.txt', 'LICENSES.chromium.html.gz'])
      expect(existsSync(path.join(resources, name)), name).toBe(true);
  });

  it('includes a command that runs on the bundled runtime and opens the window for a trace', () => {
    const command = path.join(bundle, 'Contents/Resources/quorum-lab');
    const said = (...args: string[]) => execFileSync(command, args, { encoding: 'utf8' }).trim();
    const archive = path.join(bundle, 'Contents/Resources/app.asar');
    expect(existsSync(archive)).toBe(true);
    expect(said('run', 'leader-crash')).toBe(`1 ${archive}/out/main/cli.js run leader-crash`);
    expect(said('incident.qlab')).toBe('window incident.qlab');
  });

  it('has the configured Electron fuses', async () => {
    expect(await wrongFuses(bundle)).toEqual([]);
  });
});
