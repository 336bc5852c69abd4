/** Creates a minimal Debian system in a temporary folder. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const SUITE = 'bookworm';
/**
 * The folder of X11 sockets. It is bind-mounted so that an X display started on the host is reachable in the
 * chroot.
 */
const DISPLAYS = '/tmp/.X11-unix';

function run(command: string, args: readonly string[]): number {
  const { status, error } = spawnSync(command, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  if (error !== undefined)
    throw new Error(`Cannot start ${command} (${error.message}). Install it and try again.`);
  return status ?? 1;
}

/**
 * Runs a script against a minimal Debian system and returns its exit code. The script has its own mount
 * namespace, so removing the folder afterwards cannot touch the host's devices.
 *
 * @param script Returns the Node.js arguments for the script, given the system's root folder.
 */
export function inBareDebian(script: (root: string) => readonly string[]): number {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-bare-'));
  const root = path.join(folder, 'root');
  try {
    if (run('debootstrap', ['--variant=minbase', SUITE, root]) !== 0)
      throw new Error('debootstrap failed. See its output above.');
    return run('unshare', ['--mount', process.execPath, ...script(root)]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Mounts the file systems that a running system needs. The script calls this inside its mount namespace. */
export function mountSystem(root: string): void {
  mkdirSync(DISPLAYS, { recursive: true, mode: 0o1777 });
  mkdirSync(path.join(root, DISPLAYS), { recursive: true, mode: 0o1777 });
  for (const args of [
    ['-t', 'proc', 'proc', path.join(root, 'proc')],
    ['-t', 'tmpfs', 'tmpfs', path.join(root, 'run')],
    ['--rbind', '/dev', path.join(root, 'dev')],
    ['--bind', DISPLAYS, path.join(root, DISPLAYS)],
  ])
    if (run('mount', args) !== 0) throw new Error(`mount ${args.join(' ')} failed. See its output above.`);
}
