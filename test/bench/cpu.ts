/** Measures CPU usage from `/proc`, which reports the total CPU time of each process in clock ticks. */
import { readdirSync, readFileSync } from 'node:fs';
import { loadavg } from 'node:os';

/** `USER_HZ`, which Linux fixes at 100 for all values in `/proc`. */
const TICKS_PER_S = 100;

/** The CPU time used so far, in clock ticks, by each group of processes and by the whole machine. */
interface CpuReading {
  readonly atMs: number;
  readonly ticks: ReadonlyMap<string, number>;
  readonly machine: number;
}

/**
 * The average number of CPU cores that each process group used between two readings. `others` covers all
 * other processes on the machine.
 */
export interface CpuUse {
  readonly cores: Readonly<Record<string, number>>;
  readonly others: number;
  /** The one-minute load average at the second reading. */
  readonly load: number;
}

/** Process ids by group. A process that has exited counts as zero. */
export type Groups = Readonly<Record<string, readonly number[]>>;

export function readCpu(groups: Groups): CpuReading {
  const ticks = new Map<string, number>();
  for (const [group, pids] of Object.entries(groups)) {
    ticks.set(
      group,
      pids.reduce((sum, pid) => sum + (processTicks(pid) ?? 0), 0),
    );
  }
  return { atMs: performance.now(), ticks, machine: machineTicks() };
}

export function cpuUse(before: CpuReading, after: CpuReading): CpuUse {
  const perCore = ((after.atMs - before.atMs) / 1000) * TICKS_PER_S;
  const cores: Record<string, number> = {};
  let ours = 0;
  for (const [group, ticks] of after.ticks) {
    cores[group] = (ticks - (before.ticks.get(group) ?? 0)) / perCore;
    ours += cores[group];
  }
  const others = Math.max(0, (after.machine - before.machine) / perCore - ours);
  return { cores, others, load: loadavg()[0] ?? 0 };
}

/** Returns the ids of all descendants of a process. */
export function descendants(pid: number): number[] {
  const children = new Map<number, number[]>();
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue;
    const parent = statFields(Number(name))?.[1];
    if (parent === undefined) continue;
    children.set(Number(parent), [...(children.get(Number(parent)) ?? []), Number(name)]);
  }
  const below = (of: number): number[] =>
    (children.get(of) ?? []).flatMap((child) => [child, ...below(child)]);
  return below(pid);
}

/** Returns the user and system time of all threads of a process. */
function processTicks(pid: number): number | undefined {
  const fields = statFields(pid);
  return fields && Number(fields[11]) + Number(fields[12]);
}

/**
 * Returns the fields of `/proc/<pid>/stat` from the process state onwards. The preceding process name is
 * skipped, because it can contain any character.
 */
function statFields(pid: number): string[] | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return text.slice(text.lastIndexOf(')') + 2).split(' ');
  } catch {
    return undefined;
  }
}

/** Returns the sum of user, nice, system, irq and softirq time over all cores. */
function machineTicks(): number {
  const [user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0] = readFileSync('/proc/stat', 'latin1')
    .split('\n', 1)[0]!
    .split(/\s+/)
    .slice(1)
    .map(Number);
  return user + nice + system + irq + softirq;
}
