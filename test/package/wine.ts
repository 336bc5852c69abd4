/** Runs Windows programs under Debian's `wine64`, in a temporary Wine prefix. */
import { spawn, spawnSync, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { getErrorMessage } from '../../src-main/runtime/error-message.ts';

const WINE = '/usr/lib/wine/wine64';
const WINE_SERVER = '/usr/lib/wine/wineserver64';
/**
 * Debian's Wine has no preloader to reserve the addresses that Windows programs need. With address randomization, a process occasionally fails to
 * start ("failed to map the shared user data"; Node reports "spawn UNKNOWN"). `setarch -R` turns it off for Wine's processes, where that is permitted.
 */
const [LAUNCHER, ...LAUNCHER_ARGS]: readonly [string, ...string[]] =
  spawnSync('setarch', ['-R', 'true']).status === 0 ? ['setarch', '-R', WINE] : [WINE];

export class Wine {
  /** A temporary folder that contains the prefix. Callers may put their own files in it. */
  readonly folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-wine-')));
  readonly prefix = path.join(this.folder, 'prefix');
  readonly #environment = {
    ...process.env,
    WINEPREFIX: this.prefix,
    WINEDEBUG: '-all',
    // Disable these components. Otherwise Wine offers to download Mono and Gecko, and adds entries to the
    // user's menu.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
    DISPLAY: '',
  };

  /** Runs a program and waits for it to exit. */
  run(...args: string[]): { status: number | null; stdout: string } {
    return spawnSync(LAUNCHER, [...LAUNCHER_ARGS, ...args], {
      encoding: 'utf8',
      env: this.#environment,
      timeout: 120_000,
    });
  }

  /** Starts a program. `options.env` is added to Wine's environment. */
  start(args: readonly string[], options: SpawnOptions = {}): ChildProcess {
    return spawn(LAUNCHER, [...LAUNCHER_ARGS, ...args], {
      stdio: 'ignore',
      ...options,
      env: { ...this.#environment, ...options.env },
    });
  }

  /** Returns the Linux pids of the processes in this prefix whose command line contains `program`. */
  processesOf(program: string): number[] {
    const isMatch = (pid: string): boolean => {
      try {
        const read = (name: string): string => readFileSync(`/proc/${pid}/${name}`, 'utf8');
        return read('cmdline').includes(program) && read('environ').includes(`WINEPREFIX=${this.prefix}\0`);
      } catch {
        // The process has exited, or belongs to another user.
        return false;
      }
    };
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name) && isMatch(name))
      .map(Number);
  }

  /** Kills every process of this prefix and removes the folder. */
  remove(): void {
    // Wait for Wine's server to exit, because it keeps writing to the Wine prefix folder until then.
    for (const flag of ['--kill', '--wait']) spawnSync(WINE_SERVER, [flag], { env: this.#environment });
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Runs a script's `main` in a new prefix, and removes the prefix afterwards. An error is printed and sets exit code 1. */
export async function inWine(main: (wine: Wine) => Promise<void>): Promise<void> {
  const wine = new Wine();
  try {
    if (!existsSync(WINE)) throw new Error(`${WINE} is missing. On Debian, run "apt install wine64".`);
    wine.run('wineboot', '--init');
    // Report Windows 10. By default a new Wine 8 prefix reports Windows 7, which Node rejects.
    wine.run('winecfg', '-v', 'win10');
    await main(wine);
  } catch (error) {
    console.error(getErrorMessage(error));
    process.exitCode = 1;
  } finally {
    wine.remove();
  }
}
