/**
 * The system on which a package is installed, either this machine or a Debian chroot, and the new
 * unprivileged user who runs it.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

export const USER = 'quorum-lab-trial';
export const HOME = `/home/${USER}`;
/** A chroot shares the host's kernel, so the uid must not belong to a user of the host. */
const UID = 47_110;
const SCREEN = '/tmp/quorum-lab-display';
const INSTALLED = '/usr/lib/quorum-lab/';

/**
 * Prints the result of a check. A failed check makes the script exit with an error at the end, but the
 * remaining checks still run.
 */
export function reportCheck(what: string, holds: boolean): void {
  console.log(`${holds ? 'ok ' : 'NOT'} ${what}`);
  if (!holds) process.exitCode = 1;
}

export async function until(
  what: string,
  isSo: () => Promise<boolean> | boolean,
  msMax = 60_000,
): Promise<void> {
  const startedMs = performance.now();
  while (!(await isSo())) {
    if (performance.now() - startedMs > msMax)
      throw new Error(`Timed out after ${msMax / 1_000} s waiting for ${what}`);
    await wait(50);
  }
}

export interface AppProcess {
  readonly pid: number;
  readonly args: readonly string[];
}

export class Machine {
  readonly #root: string;
  #display: { readonly name: string; readonly server: ChildProcess } | undefined;

  /** @param root `/`, or the root folder of a Debian chroot. */
  constructor(root: string) {
    this.#root = root;
  }

  /** Converts a path inside the system under test (which may be a chroot) to a path on the host. */
  path(file: string): string {
    return path.join(this.#root, file);
  }

  /** Runs a command as root and returns its output. Throws with its error output if it fails. */
  asRoot(command: string, ...args: readonly string[]): string {
    const environment = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C.UTF-8' };
    return execFileSync('chroot', [this.#root, command, ...args], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
      env: environment,
    }).trim();
  }

  /** Runs a shell command as the test user, in the user's home folder and on the test display. */
  asUser(line: string): string {
    const environment = [
      `HOME=${HOME}`,
      `USER=${USER}`,
      `DISPLAY=${this.#display?.name ?? ''}`,
      'PATH=/usr/local/bin:/usr/bin:/bin',
    ];
    return this.asRoot('runuser', '-u', USER, '--', 'env', '-i', ...environment, 'sh', '-c', `cd; ${line}`);
  }

  install(...packages: readonly string[]): void {
    this.asRoot('apt-get', 'install', '--yes', '--quiet', ...packages);
  }

  addUser(): void {
    this.asRoot('useradd', '--create-home', '--uid', String(UID), '--shell', '/bin/sh', USER);
  }

  /** Starts Xvfb on a free display number, with its framebuffer mapped to a file. */
  async startDisplay(): Promise<void> {
    const pictures = this.path(SCREEN);
    mkdirSync(pictures, { recursive: true });
    const screen = ['-screen', '0', '1440x900x24', '-ac', '-noreset', '-fbdir', pictures];
    const server = spawn('Xvfb', ['-displayfd', '3', ...screen], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    const number = await new Promise<string>((resolve, reject) => {
      server.once('error', () => reject(new Error('Xvfb is not installed ("apt-get install xvfb").')));
      server.once('exit', (code) => reject(new Error(`Xvfb exited with code ${String(code)}.`)));
      server.stdio[3]?.once('data', (said: Buffer) => resolve(said.toString().trim()));
    });
    this.#display = { name: `:${number}`, server };
  }

  stopDisplay(): void {
    this.#display?.server.kill();
    rmSync(this.path(SCREEN), { recursive: true, force: true });
  }

  /**
   * Counts the distinct colours on the screen. An empty screen has one, and a window without a page has a
   * few.
   */
  coloursShown(): number {
    const dump = readFileSync(this.path(`${SCREEN}/Xvfb_screen0`));
    // In the xwd format, the first word gives the header's size. A colour table with 12 bytes per entry
    // follows the header.
    const start = dump.readUInt32BE(0) + 12 * dump.readUInt32BE(76);
    const pixels = dump.buffer.slice(dump.byteOffset + start, dump.byteOffset + dump.length);
    return new Set(new Uint32Array(pixels)).size;
  }

  /**
   * Returns all processes that run from the installation folder, including those whose files an upgrade has
   * replaced.
   */
  appProcesses(): readonly AppProcess[] {
    const found: AppProcess[] = [];
    for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
      try {
        if (!readlinkSync(`/proc/${pid}/exe`).startsWith(this.path(INSTALLED))) continue;
        // Chromium rewrites the command lines of its processes, using spaces as separators.
        const args = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split(/[\0 ]/);
        found.push({ pid: Number(pid), args });
      } catch {
        // The process has exited, or is a kernel thread.
      }
    }
    return found;
  }
}
