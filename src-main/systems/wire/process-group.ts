import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { ChildExit } from '../../processes/child.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import type { Launch } from './external-system.ts';

const HAS_GROUPS = process.platform !== 'win32';
const STDERR_LENGTH_KEPT = 2_048;
/** How long to read the pipes after the exit. A process that left the group could keep them open forever. */
const DRAIN_MS_MAX = 500;

/** A program and all processes that it starts. They are signalled together, and none outlives the program. */
export class ProcessGroup {
  readonly exited: Promise<ChildExit>;
  readonly #child: ChildProcessWithoutNullStreams;
  #hasExited = false;

  constructor({ program, args, env }: Launch, folder: string, reaper: ChildProcessReaper) {
    const child = spawn(program, args, {
      cwd: folder,
      env: { PATH: process.env['PATH'], ...env },
      detached: HAS_GROUPS,
    });
    this.#child = child;
    const { pid } = child;
    if (pid !== undefined) reaper.watch(-pid);
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr = (stderr + text).slice(-STDERR_LENGTH_KEPT);
    });
    child.on('error', (error) => (stderr = `${program} could not be started: ${error.message}`));
    // Writing fails if the program has exited or closed its input. Its exit is reported separately.
    child.stdin.on('error', () => undefined);
    child.once('exit', () => {
      this.signal('SIGKILL');
      this.#hasExited = true;
      if (pid !== undefined) reaper.forget(-pid);
      setTimeout(() => {
        child.stdout.destroy();
        child.stderr.destroy();
      }, DRAIN_MS_MAX);
    });
    this.exited = new Promise((resolve) => {
      child.once('close', (code, signal) => {
        resolve({ code, signal, lastWords: stderr.split('\n').findLast((line) => line.trim() !== '') });
      });
    });
  }

  /** Undefined if the program could not be started. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  get output(): Readable {
    return this.#child.stdout;
  }

  write(text: string): void {
    this.#child.stdin.write(text);
  }

  signal(signal: NodeJS.Signals): void {
    // After the exit, the pid may belong to another process.
    if (this.pid === undefined || this.#hasExited) return;
    try {
      process.kill(HAS_GROUPS ? -this.pid : this.pid, signal);
    } catch {
      // The whole group has already exited.
    }
  }
}
