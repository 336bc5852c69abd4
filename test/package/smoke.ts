/**
 * `node test/package/smoke.ts PACKAGE [SWITCH…]` installs a package as a user would, runs `leader-crash` with
 * the installed command, opens the window, and uninstalls the package. Switches are passed to the window. Use
 * `--no-sandbox` for the Linux archive, which cannot set up Chromium's sandbox.
 *
 * Run this only on disposable machines, because installers change the system.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { runHdiutil } from '../../src-main/desktop/packaging/mac.ts';
import { startDisplay } from '../e2e/harness/display.ts';
import { openWindow, readLicences, runLeaderCrash } from './installed.ts';

const REMOVED_MS_MAX = 60_000;

interface Installed {
  readonly command: string;
  /** The window's executable. The npm package has none, because it serves the UI to a browser. */
  readonly window?: string;
  readonly remove?: () => void | Promise<void>;
}

const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-smoke-')));
const run = (command: string, ...args: string[]): void => {
  execFileSync(command, args, { stdio: 'inherit' });
};
const asRoot = (...args: string[]): void =>
  process.getuid?.() === 0 ? run('env', ...args) : run('sudo', ...args);

/** Returns the only folder that was extracted. */
const unpacked = () => path.join(folder, readdirSync(folder).find((name) => name !== 'home') ?? '');

const onMac = (bundle: string): Installed => ({
  command: path.join(bundle, 'Contents/Resources/quorum-lab'),
  window: path.join(bundle, 'Contents/MacOS/Quorum Lab'),
});

const onWindows = (app: string): Installed => ({
  command: path.join(app, 'quorum-lab.cmd'),
  window: path.join(app, 'Quorum Lab.exe'),
});

/** Installation functions, by file name suffix. */
const WAYS: Readonly<Record<string, (file: string) => Installed | Promise<Installed>>> = {
  '.deb': (file) => {
    asRoot('apt-get', 'install', '--yes', '--quiet', file);
    return {
      command: 'quorum-lab',
      window: '/usr/lib/quorum-lab/quorum-lab-window',
      remove: () => asRoot('apt-get', 'purge', '--yes', '--quiet', 'quorum-lab'),
    };
  },
  '.tar.gz': (file) => {
    run('tar', '-xzf', file, '-C', folder);
    return {
      command: path.join(unpacked(), 'quorum-lab'),
      window: path.join(unpacked(), 'quorum-lab-window'),
    };
  },
  '.tgz': (file) => {
    const args = ['install', '--global', '--prefix', folder, file];
    execFileSync('npm', args, { stdio: 'inherit', shell: process.platform === 'win32' });
    const command = process.platform === 'win32' ? 'quorum-lab.cmd' : 'bin/quorum-lab';
    return { command: path.join(folder, command) };
  },
  '-setup.exe': (file) => {
    run(file, '/S');
    const local = process.env['LOCALAPPDATA'] ?? '';
    const app = path.join(local, 'Programs/Quorum Lab');
    return {
      ...onWindows(app),
      command: path.join(local, 'Microsoft/WindowsApps/quorum-lab.cmd'),
      remove: async () => {
        run(path.join(app, 'uninstall.exe'), '/S');
        // The uninstaller keeps working in the background after its first process has exited.
        for (const startedMs = performance.now(); existsSync(app); await wait(100))
          if (performance.now() - startedMs > REMOVED_MS_MAX) throw new Error(`${app} was not removed.`);
      },
    };
  },
  '.zip': (file) => {
    if (process.platform === 'darwin') run('ditto', '-x', '-k', file, folder);
    // Use the system's tar. The one in Git Bash cannot read zip files and often comes first on the PATH.
    else
      run(
        path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'tar.exe'),
        '-xf',
        file,
        '-C',
        folder,
      );
    return process.platform === 'darwin' ? onMac(unpacked()) : onWindows(unpacked());
  },
  '.dmg': async (file) => {
    const image = path.join(folder, 'image');
    await runHdiutil(['attach', '-nobrowse', '-mountpoint', image, file]);
    const bundle = path.join(folder, 'Quorum Lab.app');
    run('ditto', path.join(image, 'Quorum Lab.app'), bundle);
    await runHdiutil(['detach', image]);
    return onMac(bundle);
  },
};

async function main([file, ...switches]: readonly string[]): Promise<void> {
  const way = Object.entries(WAYS).find(([end]) => file?.endsWith(end))?.[1];
  if (file === undefined || way === undefined || !existsSync(file))
    throw new Error(`Specify a package file that ends in ${Object.keys(WAYS).join(', ')}.`);
  const home = path.join(folder, 'home');
  mkdirSync(home);
  const display = await startDisplay();
  if (!display.available) throw new Error(display.reason);
  const environment = {
    ...process.env,
    QUORUM_LAB_HOME: home,
    ...(display.name === '' ? {} : { DISPLAY: display.name, WAYLAND_DISPLAY: '' }),
  };
  const installed = await way(path.resolve(file));
  try {
    await runLeaderCrash(installed.command, environment);
    console.log('ok  leader-crash passed');
    if (installed.window === undefined) return;
    const paintedMs = await openWindow(installed.window, switches, environment, async (page) => {
      if ((await readLicences(page)) !== 'Credits') throw new Error("Chromium's licences are missing.");
    });
    console.log(`ok  the window painted after ${Math.round(paintedMs)} ms and shows its licences`);
  } finally {
    display.stop();
    await installed.remove?.();
  }
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
