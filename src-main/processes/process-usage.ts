/** Reads the CPU and memory use of a process, where the system reports it. */
import { readFileSync } from 'node:fs';

interface ProcessUsage {
  /** The user and system time since the process started. */
  cpuMs: number;
  rssBytes: number;
  /** The bytes read through read calls, from disk or from the page cache. */
  readBytes: number;
}

/** Linux reports CPU time in hundredths of a second, regardless of the kernel's tick rate. */
const MS_PER_TICK = 10;

/** True if the system reports process usage. Only Linux has `/proc`. */
export const CAN_READ_PROCESS_USAGE = process.platform === 'linux';

/** Returns the usage of a process, or undefined if it has exited or the system does not report it. */
export function readProcessUsage(pid: number): ProcessUsage | undefined {
  if (!CAN_READ_PROCESS_USAGE) return undefined;
  const fields = readStatFields(pid);
  if (fields === undefined) return undefined;
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    return {
      cpuMs: (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK,
      rssBytes: Number(/^VmRSS:\s+(\d+) kB/m.exec(status)?.[1] ?? 0) * 1024,
      readBytes: readBytesOf(pid),
    };
  } catch {
    return undefined;
  }
}

/** Returns the fields of `/proc/PID/stat` from the state on, or undefined if the process has exited. */
export function readStatFields(pid: number): string[] | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The command name before the state is in parentheses, and can contain any character.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  } catch {
    return undefined;
  }
}

/**
 * Returns the bytes that a process has read, or 0 if the system denies access, which some do even for child
 * processes.
 */
function readBytesOf(pid: number): number {
  try {
    return Number(/^rchar: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'latin1'))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
