/**
 * Lowers the CPU priority of helper processes, so that the cluster being measured runs first on a busy
 * machine.
 */
import { execFile } from 'node:child_process';
import { constants, setPriority } from 'node:os';

/**
 * Makes a process use only idle CPU time. On Linux, it uses the idle scheduling class, in which a process is
 * preempted immediately. A nice value is not enough: the process would still finish its time slice, which can
 * take longer than a whole commit. This cannot be undone without privileges.
 */
export function setIdlePriority(pid: number): void {
  if (process.platform !== 'linux') {
    setLowPriority(pid);
    return;
  }
  execFile('chrt', ['--idle', '--all-tasks', '--pid', '0', String(pid)], (error) => {
    if (error) setLowPriority(pid);
  });
}

function setLowPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_LOW);
  } catch {
    // The process has exited or the system forbids the change, so it keeps its normal priority.
  }
}
