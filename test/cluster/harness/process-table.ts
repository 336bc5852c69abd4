/** Reads the state of processes from `/proc`. */
import { readdirSync, readFileSync } from 'node:fs';

function readProcessFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the fields of `/proc/<pid>/stat` that follow the name, or none if the process is gone. */
export function statOf(pid: number): string[] {
  const stat = readProcessFile(pid, 'stat');
  return stat === '' ? [] : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** A zombie has exited, and only waits for its new parent to collect it. */
export const isRunning = (pid: number): boolean => (statOf(pid)[0] ?? 'Z') !== 'Z';
/** Whether the lab has paused the process. When strace starts, it briefly stops children of its own. */
export const isPaused = (pid: number): boolean =>
  /^\d+ \((?!strace\)).*\) T /.test(readProcessFile(pid, 'stat'));
export const isTraced = (pid: number): boolean => /^TracerPid:\s+[1-9]/m.test(readProcessFile(pid, 'status'));
export const parentOf = (pid: number): number => Number(statOf(pid)[1]);

/** Returns the processes that descend from `ancestor`. */
export function listDescendants(ancestor: number): number[] {
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger);
  const parents = new Map(all.map((pid) => [pid, parentOf(pid)]));
  const descends = (pid: number | undefined): boolean =>
    pid !== undefined && (pid === ancestor || descends(parents.get(pid)));
  return all.filter((pid) => descends(parents.get(pid)));
}
