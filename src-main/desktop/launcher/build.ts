/**
 * Builds `out/` if it is missing or out of date. This file is also the script behind `npm run build`, which
 * always builds unless `--if-stale` is given.
 */
import { createHash } from 'node:crypto';
import { spawn } from 'node:child_process';
import { mkdir, readFile, readdir, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const STAMP = 'out/.built-from';
const LOCK = 'node_modules/.build-lock';
const LOCK_POLL_MS = 200;
const INPUTS = [
  'src-main',
  'src-renderer',
  'resources',
  'electron.vite.config.ts',
  'package.json',
  'package-lock.json',
];
/**
 * The files that a complete build must contain. If one is missing, the app is rebuilt even if no source has
 * changed.
 */
const PRODUCTS = [
  'out/main/main.js',
  'out/preload/preload.cjs',
  'out/renderer/index.html',
  'out/replay/window.js',
];

async function filesOf(root: string, name: string): Promise<string[]> {
  const entries = await readdir(path.join(root, name), { recursive: true, withFileTypes: true }).catch(
    (error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOTDIR') return undefined;
      if (error.code === 'ENOENT') return [];
      throw error;
    },
  );
  if (!entries) return [name];
  return entries
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)));
}

/** Hashes the names, sizes and modification times of all build inputs. */
async function fingerprint(root: string): Promise<string> {
  const files = (await Promise.all(INPUTS.map((name) => filesOf(root, name)))).flat().sort();
  const hash = createHash('sha256');
  for (const file of files) {
    const { size, mtimeMs } = await stat(path.join(root, file));
    hash.update(`${file}\0${size}\0${mtimeMs}\n`);
  }
  return hash.digest('hex');
}

const exists = (file: string) =>
  stat(file).then(
    () => true,
    () => false,
  );

export async function isBuildUpToDate(root: string): Promise<boolean> {
  const stamp = await readFile(path.join(root, STAMP), 'utf8').catch(() => undefined);
  if (stamp !== (await fingerprint(root))) return false;
  const products = await Promise.all(PRODUCTS.map((file) => exists(path.join(root, file))));
  return products.every(Boolean);
}

/** Builds `out/` unless it is up to date. Rejects with the bundler's output if the build fails. */
export async function ensureBuilt(root: string, say: (line: string) => void): Promise<void> {
  if (await isBuildUpToDate(root)) return;
  say('building the window (this takes a few seconds)');
  // Another process may finish the same build while this one waits for the lock.
  const warnings = await withBuildLock(root, async () => ((await isBuildUpToDate(root)) ? '' : bundle(root)));
  if (warnings) say(warnings);
}

/** Builds `out/`. Resolves with the bundler's warnings, or rejects with its errors. */
export function build(root: string): Promise<string> {
  return withBuildLock(root, () => bundle(root));
}

/**
 * Runs `work` while no other process builds, because each build empties `out/`. The lock is an SQLite transaction,
 * which the operating system releases however its process ends.
 */
async function withBuildLock(root: string, work: () => Promise<string>): Promise<string> {
  // The `prepare` script loads this file even if no package is installed.
  const { openDatabase } = await import('../../trace/sqlite.ts');
  const lock = openDatabase(path.join(root, LOCK), { lockTimeoutMs: 0 });
  try {
    while (!lock.inTransaction) {
      try {
        lock.exec('BEGIN IMMEDIATE');
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'SQLITE_BUSY') throw error;
        await sleep(LOCK_POLL_MS);
      }
    }
    return await work();
  } finally {
    lock.close();
  }
}

async function bundle(root: string): Promise<string> {
  const of = await fingerprint(root);
  const warnings = await new Promise<string>((resolve, reject) => {
    const bundler = path.join(root, 'node_modules/electron-vite/bin/electron-vite.js');
    const child = spawn(process.execPath, [bundler, 'build', '--logLevel', 'warn'], {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let words = '';
    child.stdout.on('data', (chunk: Buffer) => (words += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (words += chunk.toString()));
    child.once('error', reject);
    child.once('close', (code) => {
      if (code === 0) resolve(words.trim());
      else reject(new Error(`The build failed:\n${words.trim()}`));
    });
  });
  await mkdir(path.join(root, 'out'), { recursive: true });
  await writeFile(path.join(root, STAMP), of);
  return warnings;
}

if (process.argv[1] === import.meta.filename) {
  try {
    const root = path.resolve(import.meta.dirname, '../../..');
    const isFresh = process.argv.includes('--if-stale') && (await isBuildUpToDate(root));
    const warnings = isFresh ? '' : await build(root);
    if (warnings) console.error(warnings);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    process.exitCode = 1;
  }
}
