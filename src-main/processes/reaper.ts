/**
 * Ensures that no child process outlives the supervisor. Children normally exit when their IPC channel
 * closes, but a paused (SIGSTOP) process cannot. A detached shell therefore keeps the list of pids, and kills
 * them when its pipe from the supervisor closes for any reason.
 */
import { spawn, type ChildProcess } from 'node:child_process';

const SCRIPT = `
pids=" "
while read -r sign pid; do
  case $sign in
    +) pids="$pids$pid " ;;
    -) kept=" "; for p in $pids; do [ "$p" = "$pid" ] || kept="$kept$p "; done; pids=$kept ;;
  esac
done
for p in $pids; do kill -s KILL -- "$p" 2>/dev/null; done
`;

export class ChildProcessReaper {
  readonly #shell: ChildProcess | undefined;

  /**
   * Starts the shell that kills leftover child processes. It is not needed on Windows, where processes cannot
   * be paused with SIGSTOP.
   */
  constructor() {
    if (process.platform === 'win32') return;
    this.#shell = spawn('/bin/sh', ['-c', SCRIPT], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
    // Ignore errors from the cleanup shell. Even if it fails, child processes that are not paused still exit
    // when their IPC channel closes.
    this.#shell.on('error', () => undefined);
    this.#shell.stdin?.on('error', () => undefined);
    this.#shell.unref();
  }

  /** Watches a process. As in `kill`, a negative pid stands for a whole process group. */
  watch(pid: number): void {
    this.#shell?.stdin?.write(`+ ${pid}\n`);
  }

  /** Stops watching a process that has exited, because its pid may be reused. */
  forget(pid: number): void {
    this.#shell?.stdin?.write(`- ${pid}\n`);
  }

  /** Closes the pipe, which makes the shell kill all processes that are still watched. */
  close(): void {
    this.#shell?.stdin?.end();
  }
}
