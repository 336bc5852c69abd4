/**
 * Checks whether the process that owns a trace or a folder is still running. An unrelated process that reuses
 * the same pid does not count.
 */
import { readFileSync, readlinkSync } from 'node:fs';
import { getMachineName, isThisMachine } from './machine-name.ts';

/**
 * Returns a token that, together with the pid, distinguishes this process from a later one that reuses the
 * pid.
 */
export function getProcessIdentityToken(): string {
  return tokenOf(process.pid) ?? `host ${getMachineName()}`;
}

/** True if the process with this pid is alive and is the one that wrote the token. */
export function isRecorderAlive(pid: number | null, token: string | null): boolean {
  if (pid === null || token === null) return false;
  if (token.startsWith('host ')) return isTokenFromHere(token) && processExists(pid);
  return tokenOf(pid) === token;
}

/** True if a process on this machine wrote the token. On Linux, this is known only until the next reboot. */
export function isTokenFromHere(token: string): boolean {
  if (token.startsWith('host ')) return isThisMachine(token.slice('host '.length));
  const boot = readBootId();
  return boot !== undefined && token.startsWith(`boot ${boot} `);
}

/**
 * Returns a unique id for this process, made of digits and dots. It stays unique when pids are reused or
 * containers share a folder.
 */
export function getUniqueProcessId(): string {
  return [process.pid, pidNamespace(), startOf(process.pid)].filter((part) => part !== undefined).join('.');
}

/**
 * True if the process with this id may still be running. A process in another container is assumed to be
 * alive.
 */
export function isProcessPossiblyRunning(name: string): boolean {
  const [pid = '', space, start] = name.split('.');
  if (space === undefined || start === undefined) return processExists(Number(pid));
  return space !== pidNamespace() || start === startOf(Number(pid));
}

/** Like {@link isProcessPossiblyRunning}, but false for a process in another container, whose exit cannot be seen. */
export function isProcessRunningHere(name: string): boolean {
  return name.split('.')[1] === pidNamespace() && isProcessPossiblyRunning(name);
}

/**
 * Returns the id of this process's Linux pid namespace. Outside containers, the id is the same after every
 * boot.
 */
function pidNamespace(): string | undefined {
  try {
    return /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0];
  } catch {
    return undefined;
  }
}

/**
 * Returns the boot id and start time of a process. Undefined if the system does not provide them or the
 * process has exited.
 */
function tokenOf(pid: number): string | undefined {
  const start = startOf(pid);
  const boot = readBootId();
  return start === undefined || boot === undefined ? undefined : `boot ${boot} start ${start}`;
}

function readBootId(): string | undefined {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'latin1').trim();
  } catch {
    return undefined;
  }
}

/** Returns the start time of a process, in clock ticks since boot. */
function startOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The command name is in parentheses and can contain any character, so count the fields after it,
    // starting with the state.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state] = fields;
    const startTicks = fields[19];
    return state === 'Z' || state === 'X' || startTicks === undefined ? undefined : startTicks;
  } catch {
    return undefined;
  }
}

/** True if any process has this pid. */
export function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
