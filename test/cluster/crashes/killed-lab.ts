/** Checks that no process outlives a lab that is killed while one of its members is paused. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect } from 'vitest';
import { isPaused, isRunning, listDescendants } from '../harness/process-table.ts';
import { cli } from '../harness/run-cli.ts';
import type { ScenarioFolder } from '../harness/scenario-folder.ts';

const writeScenario = (steps: string): string => `format: quorum-lab/scenario
version: 1
title: Paused
cluster: { nodes: 3, profile: raft-paper, awaitLeader: false }
steps: [${steps}{ after: 1s, pause: n1 }, { after: 100s, end: run }]
`;

/**
 * @param flags Select the system.
 * @param steps The steps before the pause, each followed by a comma.
 * @param inspect Called with the lab's processes just before it is killed.
 * @returns How long the last process survived the lab, in milliseconds.
 */
export async function killLabWithPausedMember(
  folder: ScenarioFolder,
  flags: readonly string[],
  steps = '',
  inspect?: (processes: number[]) => void,
): Promise<number> {
  const args = [
    cli,
    'run',
    folder.write('paused.yaml', writeScenario(steps)),
    '--trace',
    folder.trace('paused'),
    ...flags,
  ];
  const lab = spawn(process.execPath, args, { stdio: 'ignore' });
  try {
    await expect.poll(() => listDescendants(lab.pid!).some(isPaused), { timeout: 60_000 }).toBe(true);
    const processes = listDescendants(lab.pid!);
    inspect?.(processes);
    lab.kill('SIGKILL');
    const killedMs = performance.now();
    await once(lab, 'exit');
    await expect.poll(() => processes.filter(isRunning), { timeout: 10_000, interval: 10 }).toEqual([]);
    return performance.now() - killedMs;
  } finally {
    lab.kill('SIGKILL');
  }
}
