/** `quorum-lab doctor`: checks this machine's prerequisites and suggests fixes. */
import { closeSync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { cpus, totalmem } from 'node:os';
import path from 'node:path';
import { ClusterPorts } from '../processes/ports.ts';
import { createScratchFolder, type ScratchFolder } from '../runtime/scratch.ts';
import { formatCliCommand, isSourceCheckout } from '../runtime/command-text.ts';
import { openDataRoot } from '../lab/files/data-root.ts';
import { getUiFolder } from '../lab/files/ui-files.ts';
import type { System } from '../systems/system.ts';
import { SYSTEMS } from '../systems/systems.ts';
import { getStraceSupport } from '../systems/wire/strace.ts';
import { openDatabase } from '../trace/sqlite.ts';
import { diagnoseElectron } from './doctor-in-checkout.ts';
import { diagnoseTimers, judgeSyncTimes } from './doctor-timing.ts';
import { print, printJson } from './output.ts';
import { canUseSigstop } from '../processes/can-use-sigstop.ts';
import type { DiagnosticResult } from './diagnostic-result.ts';
import { VERDICT_LABELS } from './verdict-colours.ts';
import { describeStorageUsage } from '../api/storage.ts';
import { measureDataFolder } from '../lab/storage/disk-usage.ts';

const FREE_BYTES_MIN = 1024 ** 3;
const SYNCS = 50;

export async function checkMachine(flags: { json?: boolean }): Promise<number> {
  const findings = await examine();
  const ok = findings.every((finding) => finding.ok || finding.weight === 'optional');
  if (flags.json) printJson<'doctor'>({ ok, findings });
  else for (const finding of findings) print(line(finding), VERDICT_LABELS);
  return ok ? 0 : 1;
}

function line({ ok, weight, what, found, remedy }: DiagnosticResult): string {
  const mark = ok ? 'ok     ' : weight === 'needed' ? 'MISSING' : 'warning';
  return `${mark}  ${what}: ${found}${ok || !remedy ? '' : `\n         ${remedy}`}`;
}

async function examine(): Promise<DiagnosticResult[]> {
  return [
    nodeVersion(),
    processors(),
    sqlite(),
    await dataFolder(),
    disk(),
    await ports(),
    pause(),
    await diagnoseTimers(),
    window(),
    ...(await Promise.all(SYSTEMS.map(system))).flat(),
    strace(),
    // The installed command shows its UI in a browser, so it does not need Electron.
    ...(isSourceCheckout() ? [await diagnoseElectron()] : []),
  ];
}

function nodeVersion(): DiagnosticResult {
  const isBundled = 'electron' in process.versions;
  return {
    weight: 'needed',
    what: 'Node.js',
    // The command does not start on a version that is too old.
    ok: true,
    found: process.versions.node + (isBundled ? `, included in Electron ${process.versions.electron}` : ''),
  };
}

function processors(): DiagnosticResult {
  const all = cpus();
  const gib = (totalmem() / 1024 ** 3).toFixed(1);
  return {
    weight: 'optional',
    what: 'Processors',
    ok: all.length >= 2,
    found: `${all.length} × ${all[0]?.model.trim() ?? 'unknown'}, ${gib} GiB of memory`,
    remedy:
      'With one CPU, the nodes of a cluster delay each other. Use slower timers, such as the "workshop" profile.',
  };
}

function sqlite(): DiagnosticResult {
  const finding = {
    weight: 'needed',
    what: 'SQLite',
    remedy: `${isSourceCheckout() ? 'Run "npm ci" again' : 'Reinstall Quorum Lab'}. better-sqlite3 includes binaries for Linux, macOS and Windows.`,
  } as const;
  try {
    const database = openDatabase(':memory:');
    const version = String(database.prepare('select sqlite_version()').pluck().get());
    database.close();
    return { ...finding, ok: true, found: version };
  } catch (error) {
    return { ...finding, ok: false, found: (error as Error).message };
  }
}

async function dataFolder(): Promise<DiagnosticResult> {
  const finding = {
    weight: 'needed',
    what: 'Data folder',
    remedy: `Free up space with "${formatCliCommand('runs --free')}", or set QUORUM_LAB_HOME to a folder on a larger disk.`,
  } as const;
  try {
    const root = openDataRoot();
    const usage = await measureDataFolder(root);
    return {
      ...finding,
      ok: (usage.freeBytes ?? 0) >= FREE_BYTES_MIN,
      found: `${root.folder}, ${describeStorageUsage(usage)}`,
    };
  } catch (error) {
    return { ...finding, ok: false, found: (error as Error).message };
  }
}

/** Measures the time to write and fsync one page, as a node does for each batch of entries. */
function disk(): DiagnosticResult {
  const finding = {
    weight: 'optional',
    what: 'Disk',
    remedy: 'Put QUORUM_LAB_HOME on a faster disk, or expect slower commits.',
  } as const;
  let scratch: ScratchFolder | undefined;
  try {
    scratch = createScratchFolder('doctor', openDataRoot().folder);
    const file = openSync(path.join(scratch.folder, 'sync'), 'w');
    const page = Buffer.alloc(4096, 1);
    const took: number[] = [];
    for (let round = 0; round < SYNCS; round++) {
      const from = performance.now();
      writeSync(file, page);
      fsyncSync(file);
      took.push(performance.now() - from);
    }
    closeSync(file);
    return { ...finding, ...judgeSyncTimes(took, process.platform) };
  } catch (error) {
    return { ...finding, ok: false, found: (error as Error).message };
  } finally {
    scratch?.remove();
  }
}

async function ports(): Promise<DiagnosticResult> {
  const finding = {
    weight: 'needed',
    what: 'Ports',
    remedy: 'Allow listening on 127.0.0.1.',
  } as const;
  try {
    const found = await ClusterPorts.claim();
    found.release();
    return { ...finding, ok: true, found: `nine free ports on 127.0.0.1, starting at ${found.next([])}` };
  } catch (error) {
    return { ...finding, ok: false, found: (error as Error).message };
  }
}

function pause(): DiagnosticResult {
  return {
    weight: 'optional',
    what: 'Pausing nodes',
    ok: true,
    found: canUseSigstop()
      ? 'SIGSTOP and SIGCONT'
      : "only the lab's own nodes, because Windows has no SIGSTOP",
  };
}

async function system({ id, name, find }: System): Promise<DiagnosticResult[]> {
  const program = await find?.();
  if (program === undefined) return [];
  const finding = { weight: 'optional', what: `${name} (--system ${id})` } as const;
  return 'missing' in program
    ? [{ ...finding, ok: false, found: 'not available', remedy: program.missing }]
    : [{ ...finding, ok: true, found: `${program.version}, ${program.file}` }];
}

function strace(): DiagnosticResult {
  const support = getStraceSupport();
  const finding = { weight: 'optional', what: 'Slow disks on etcd, Consul and Nomad' } as const;
  if ('file' in support) return { ...finding, ok: true, found: support.file };
  const { missing, ...advice } = support;
  return { ...finding, ok: false, found: missing, ...advice };
}

function window(): DiagnosticResult {
  const finding = {
    weight: 'optional',
    what: 'Window',
    remedy: isSourceCheckout() ? 'Run "npm start" to build it.' : 'Reinstall Quorum Lab.',
  } as const;
  try {
    const built = readFileSync(path.join(getUiFolder(), 'index.html'));
    return { ...finding, ok: built.length > 0, found: 'built' };
  } catch (error) {
    return { ...finding, ok: false, found: (error as Error).message };
  }
}
