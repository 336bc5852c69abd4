/** Builds and extracts the Debian package, and checks its layout, its command and its Electron fuses. */
import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { packDeb } from '../../src-main/desktop/packaging/deb.ts';
import { packLinuxApp } from '../../src-main/desktop/packaging/linux-app.ts';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import { startDisplay } from '../e2e/harness/display.ts';
import { provisionRuntime } from '../e2e/runtime/provision.ts';
import { missingTools, skipIfMissing, type Missing } from '../runner/missing.ts';
import { electronForPackages } from './electron.ts';
import { wrongFuses } from './fuses.ts';
import { watchWrongRule } from '../e2e/harness/change-rule.ts';
import { openWindow, readLicences } from './installed.ts';
import { OWN_BYTES_MAX, sumFileSizes } from './package-size.ts';

const run = promisify(execFile);
const root = path.resolve(import.meta.dirname, '../..');

let folder: string;
let installed: string;
let control: string;
const environment = () => ({
  ...process.env,
  QUORUM_LAB_HOME: path.join(folder, 'data'),
  QUORUM_LAB_CHILDREN: '',
});
const lab = (...args: string[]) =>
  run(path.join(installed, 'usr/bin/quorum-lab'), args, { cwd: folder, env: environment() });

const isDebian = existsSync('/usr/bin/dpkg-deb');
let missing: Missing | undefined;
beforeEach((context) => {
  if (!isDebian) context.skip('building the package needs dpkg-deb, which only Debian and Ubuntu have');
  skipIfMissing(context, missing);
});

beforeAll(async () => {
  missing = missingTools({ zip: 'zip' });
  if (!isDebian || missing !== undefined) return;
  const runtime = await provisionRuntime((line) => console.error(line));
  if (!runtime.available) {
    missing = runtime;
    return;
  }
  folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-deb-')));
  const staged = path.join(folder, 'stage');
  stagePackageFiles(root, staged);
  const app = await packLinuxApp(root, staged, folder, await electronForPackages(runtime));
  const file = packDeb(root, app, folder, 'zstd');
  rmSync(app, { recursive: true });
  installed = path.join(folder, 'installed');
  mkdirSync(installed);
  await run('dpkg-deb', ['--extract', file, installed]);
  control = (await run('dpkg-deb', ['--field', file])).stdout;
}, 300_000);
afterAll(() => {
  if (isDebian && missing === undefined) rmSync(folder, { recursive: true, force: true });
});

describe('the Debian package', () => {
  it('of a prerelease has a tilde in its version, but not in its file name', async () => {
    const checkout = path.join(folder, 'prerelease');
    const app = path.join(checkout, 'app');
    mkdirSync(app, { recursive: true });
    writeFileSync(path.join(app, 'chrome-sandbox'), '');
    for (const name of ['LICENSE', 'resources'])
      cpSync(path.join(root, name), path.join(checkout, name), { recursive: true });
    writeFileSync(path.join(checkout, 'package.json'), '{ "version": "1.0.0-rc.1", "description": "A lab" }');
    const file = packDeb(checkout, app, checkout, 'zstd');
    expect(path.basename(file)).toMatch(/^quorum-lab_1\.0\.0-rc\.1_\w+\.deb$/);
    expect((await run('dpkg-deb', ['--field', file, 'Version'])).stdout).toBe('1.0.0~rc.1\n');
  });

  it('contains a menu entry, icons and the MIME type for traces, and declares its installed size', () => {
    const entry = readFileSync(path.join(installed, 'usr/share/applications/quorum-lab.desktop'), 'utf8');
    expect(entry).toContain('Exec=/usr/lib/quorum-lab/quorum-lab-window %U');
    expect(entry).toContain('MimeType=application/vnd.quorum-lab.trace;x-scheme-handler/quorum-lab;');
    expect(readFileSync(path.join(installed, 'usr/share/mime/packages/quorum-lab.xml'), 'utf8')).toContain(
      '<glob pattern="*.qlab" />',
    );
    for (const script of [
      'bash-completion/completions/quorum-lab',
      'zsh/vendor-completions/_quorum-lab',
      'fish/vendor_completions.d/quorum-lab.fish',
    ])
      expect(readFileSync(path.join(installed, 'usr/share', script), 'utf8')).toContain('__complete');
    for (const icon of ['16x16/apps/quorum-lab.png', 'scalable/apps/quorum-lab.svg'])
      expect(existsSync(path.join(installed, 'usr/share/icons/hicolor', icon)), icon).toBe(true);
    const declaredBytes = Number(/Installed-Size: (\d+)/.exec(control)?.[1]) * 1_024;
    expect(declaredBytes / sumFileSizes(installed)).toBeCloseTo(1, 1);
  });

  it('passes its own doctor, which names the included runtime', async () => {
    expect((await lab('doctor')).stdout).toMatch(/^ok +Node\.js: [\d.]+, included in Electron \d+/m);
  });

  it('adds little to Electron', () => {
    const archive = statSync(path.join(installed, 'usr/lib/quorum-lab/resources/app.asar'));
    expect(archive.size + sumFileSizes(path.join(installed, 'usr/share'))).toBeLessThan(OWN_BYTES_MAX);
  });

  it('depends on the libraries that it links against, and on no particular desktop', () => {
    expect(control).toMatch(/^Depends: .*libgtk-3-0.*libasound2/m);
    expect(control).toMatch(/^Depends: .*libc6 \(>= 2\.34\)/m);
    expect(control).toMatch(/^Recommends: .*strace/m);
    expect(control).not.toContain('kde');
  });

  it('reads its built-in files without leaving copies in the temporary folder', async () => {
    const temporary = mkdtempSync(path.join(folder, 'tmp-'));
    const env = { ...environment(), TMPDIR: temporary };
    await run(path.join(installed, 'usr/bin/quorum-lab'), ['run', 'stale-read', '--engine=simulation'], {
      env,
    });
    expect(readdirSync(temporary).filter((name) => name.includes('chromium'))).toEqual([]);
  });

  it('includes the setuid sandbox helper that old kernels need', () => {
    expect(statSync(path.join(installed, 'usr/lib/quorum-lab/chrome-sandbox')).mode & 0o7777).toBe(0o4755);
  });

  it('runs commands without a system installation of Node.js', async () => {
    const { stdout } = await lab('run', 'stale-read', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, engine: 'process' });
  });

  it('writes a PDF figure with the font from its archive', async () => {
    const file = path.join(folder, 'figure.pdf');
    const oneTrial = ['raft-and-paxos', '--trials=1', '--only=protocol=raft', '--only=nodes=3'];
    await lab('experiment', ...oneTrial, '--figure', file);
    expect(readFileSync(file, 'latin1')).toMatch(/\/FontName \/\w{6}\+Arimo/);
  });

  it("shows all licences in the window, including Chromium's, and breaks a changed rule", async (context) => {
    const display = await startDisplay();
    if (!display.available) return skipIfMissing(context, display);
    try {
      const program = path.join(installed, 'usr/lib/quorum-lab/quorum-lab-window');
      // Disable the sandbox. Its helper must be owned by root, which is true only when the package is really
      // installed.
      const switches = ['--no-sandbox'];
      const onDisplay = { ...environment(), DISPLAY: display.name, WAYLAND_DISPLAY: '' };
      await openWindow(program, switches, onDisplay, async (page) => {
        await watchWrongRule(page);
        expect(await readLicences(page)).toBe('Credits');
      });
    } finally {
      display.stop();
    }
  });

  it('has the configured Electron fuses', async () => {
    const program = path.join(installed, 'usr/lib/quorum-lab/quorum-lab-window');
    expect(await wrongFuses(program)).toEqual([]);
  });
});
