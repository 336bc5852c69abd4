/**
 * Finds the Electron binary: from `ELECTRON_EXEC_PATH`, from the `electron` package, or by downloading it
 * with `install-electron`. Electron 42 and newer download the binary on first use rather than during
 * `npm install`.
 */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { createRequire } from 'node:module';
import path from 'node:path';
import { createScratchFolder } from '../../runtime/scratch.ts';

export type ElectronBinary =
  | { readonly found: true; readonly executable: string }
  /**
   * The reason why the binary is unavailable, and how to fix it. Both are sentence fragments for an error
   * message.
   */
  | { readonly found: false; readonly reason: string; readonly remedy: string };

interface DownloadLimits {
  /** The timeout for the first byte. If it expires, there is probably no network. */
  readonly firstByteMsMax: number;
  /** The timeout for a download that has started but stalled. */
  readonly silenceMsMax: number;
}

const LIMITS: DownloadLimits = { firstByteMsMax: 8_000, silenceMsMax: 60_000 };
const REMEDY =
  'run "npx install-electron" with network access, or set ELECTRON_EXEC_PATH to an Electron binary';

function electronPackage(root: string): string | undefined {
  try {
    return path.dirname(createRequire(path.join(root, 'package.json')).resolve('electron/package.json'));
  } catch {
    return undefined;
  }
}

/** Finds a binary that is already on this machine. Returns undefined if it must be downloaded. */
export function findElectron(root: string): ElectronBinary | undefined {
  const named = process.env['ELECTRON_EXEC_PATH'];
  if (named) {
    if (existsSync(named)) return { found: true, executable: path.resolve(named) };
    return {
      found: false,
      reason: `ELECTRON_EXEC_PATH is set to ${named}, which does not exist`,
      remedy: 'correct it or unset it',
    };
  }
  const folder = electronPackage(root);
  if (!folder)
    return {
      found: false,
      reason: 'the npm package electron is not installed',
      remedy: 'run "npm ci" first',
    };
  const pathFile = path.join(folder, 'path.txt');
  if (!existsSync(pathFile)) return undefined;
  const executable = path.join(
    process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? path.join(folder, 'dist'),
    readFileSync(pathFile, 'utf8').trim(),
  );
  return existsSync(executable) ? { found: true, executable } : undefined;
}

async function bytesBelow(folder: string): Promise<number> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []);
  const sizes = await Promise.all(
    entries
      .filter((entry) => entry.isFile())
      .map((entry) =>
        stat(path.join(entry.parentPath, entry.name)).then(
          ({ size }) => size,
          () => 0,
        ),
      ),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

/**
 * Downloads the binary with the `electron` package's installer. The installer prints nothing for the first 30
 * s, so progress is measured from the size of its temporary and target folders.
 */
export async function downloadElectron(
  root: string,
  say: (line: string) => void,
  limits: DownloadLimits = LIMITS,
): Promise<ElectronBinary> {
  const folder = electronPackage(root);
  const none = (reason: string): ElectronBinary => ({ found: false, reason, remedy: REMEDY });
  if (!folder) return none('the npm package electron is not installed');
  const scratch = createScratchFolder('electron');
  const temporary = scratch.folder;
  const installer = spawn(process.execPath, [path.join(folder, 'install.js')], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: {
      ...process.env,
      ELECTRON_GET_NO_PROGRESS: '1',
      TMPDIR: temporary,
      TEMP: temporary,
      TMP: temporary,
    },
  });
  let errorOutput = '';
  installer.stderr.on(
    'data',
    (chunk: Buffer) => (errorOutput = `${errorOutput}${chunk.toString()}`.slice(-4_000)),
  );
  const ended = new Promise<number>((resolve) => {
    installer.once('error', () => resolve(1));
    installer.once('close', (code) => resolve(code ?? 1));
  });

  const startedAt = performance.now();
  let grewAt = startedAt;
  let bytes = 0;
  let reportedMb = -1;
  try {
    for (;;) {
      const tick = new Promise<undefined>((resolve) => setTimeout(resolve, 500, undefined));
      const code = await Promise.race([ended, tick]);
      if (code === 0) return findElectron(root) ?? none('the Electron installer did not produce a binary');
      if (code !== undefined)
        return none(`the Electron binary could not be downloaded (${extractErrorLine(errorOutput)})`);
      const now = performance.now();
      const seen = (await bytesBelow(temporary)) + (await bytesBelow(path.join(folder, 'dist')));
      if (seen !== bytes) {
        bytes = seen;
        grewAt = now;
      }
      const allowed = bytes === 0 ? limits.firstByteMsMax : limits.silenceMsMax;
      if (now - grewAt > allowed)
        return none(`the download of the Electron binary stalled for ${Math.round((now - grewAt) / 1000)} s`);
      const mb = Math.floor(bytes / 10_000_000) * 10;
      if (mb > reportedMb && bytes > 0) {
        reportedMb = mb;
        say(`downloading Electron: ${Math.round(bytes / 1_000_000)} MB`);
      }
    }
  } finally {
    if (installer.exitCode === null) installer.kill();
    scratch.remove();
  }
}

/** Extracts the most informative line from the installer's error output. */
function extractErrorLine(words: string): string {
  const lines = words.split('\n').map((line) => line.trim());
  const cause = lines.find((line) => /\b(E[A-Z]{4,}|ENOTFOUND|HTTPError|Response code)\b/.test(line));
  const chosen = cause ?? lines.find((line) => /error/i.test(line)) ?? 'no reason given';
  return chosen.replace(/^\[?cause\]?:\s*/, '').slice(0, 160);
}
