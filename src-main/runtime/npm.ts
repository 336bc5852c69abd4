/**
 * Shuts this process down gracefully when the npm process that started it is terminated. npm forwards a
 * signal only to the intermediate shell, which exits silently. If npm is killed, it forwards nothing.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { processExists } from './liveness.ts';

const POLL_MS = 500;

/**
 * Makes this process exit when npm does.
 *
 * @param script The `package.json` script that this process implements. Processes started by other scripts
 *   are not affected.
 */
export function exitWhenNpmExits(script: string): void {
  if (process.env['npm_lifecycle_event'] !== script) return;
  const parent = process.ppid;
  let npm = parent;
  const timer = setInterval(() => {
    if (process.ppid === parent && processExists(npm)) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, POLL_MS).unref();
  // Delay the lookup of npm's pid, so that short commands, which are the majority, exit before it runs.
  setTimeout(() => void findNpmPid(parent).then((pid) => (npm = pid)), POLL_MS / 2).unref();
}

/**
 * Finds the pid of npm, which is either the parent or the parent of the shell that runs the script. Falls
 * back to the parent.
 */
async function findNpmPid(parent: number): Promise<number> {
  try {
    const { stdout } = await promisify(execFile)('ps', ['-o', 'ppid=,args=', '-p', String(parent)]);
    const [, shellParent] = /^\s*(\d+)\s+\S*sh -c /.exec(stdout) ?? [];
    return shellParent === undefined ? parent : Number(shellParent);
  } catch {
    return parent;
  }
}
