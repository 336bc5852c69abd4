import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/run-scenario.ts';
import { RELAXED_TIMERS } from '../harness/relaxed-timers.ts';
import { listFailures } from '../harness/scenario-folder.ts';
import { recompute } from '../harness/recompute.ts';
import { cli, runCli, root } from '../harness/run-cli.ts';
import { writePatientLeaderCrash } from './patient-leader-crash.ts';

describe('the leader-crash scenario with all options enabled', () => {
  const options = [
    'preVote=true',
    'checkQuorum=true',
    'reads=lease',
    'priorities.n1=1',
    'snapshotEveryEntries=300',
    'snapshotKeepEntries=50',
  ];

  it('loses no writes despite log compaction, and records the options in the trace', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'leader-crash-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const trace = path.join(folder, 'run.qlab');
    const disks = path.join(folder, 'disks');
    const flags = options.flatMap((option) => ['--option', option]);
    const ran = await runCli(
      'run',
      writePatientLeaderCrash(folder),
      ...flags,
      '--trace',
      trace,
      '--keep-disks',
      disks,
      '--json',
    );
    const result = JSON.parse(ran.stdout) as ScenarioResult;
    expect(listFailures(result)).toEqual([]);
    expect(result).toMatchObject({ ok: true, findings: [], operations: { lost: 0 }, trace: { gaps: 0 } });
    expect(ran.code).toBe(0);
    expect(result.operations.acknowledged).toBeGreaterThan(300);
    expect(recompute(trace, path.join(disks, 'nodes')).lost).toEqual([]);
    expect(recompute.runOptions(trace)).toMatchObject({
      electionTimeoutMs: RELAXED_TIMERS.electionTimeoutMs,
      preVote: true,
      checkQuorum: true,
      reads: 'lease',
      priorities: { n1: 1 },
    });
    expect(recompute.kinds(trace)).toEqual(expect.arrayContaining(['lease', 'snapshot', 'compact']));
  });
});

describe('a kill from outside the lab', () => {
  it('is detected and recorded as external, and the cluster survives it', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'outside-kill-'));
    const trace = path.join(folder, 'run.qlab');
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const args = ['run', writePatientLeaderCrash(folder), '--trace', trace, '--json'];
    const child = spawn(process.execPath, [cli, ...args], {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let stderr = '';
    let stdout = '';
    let killed: number | undefined;
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
      // Wait until all nodes are up. A majority can elect a leader while another node is still starting,
      // and killing that node would make the cluster's startup fail.
      const isRunning = stderr.includes('nodes up') && stderr.includes('is the leader of term');
      if (killed === undefined && isRunning && existsSync(trace)) {
        const follower = recompute.runningFollower(trace);
        if (follower !== undefined) {
          killed = follower;
          process.kill(follower, 'SIGKILL');
        }
      }
    });
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    expect(killed).toBeDefined();
    expect(listFailures(JSON.parse(stdout) as ScenarioResult), stderr).toEqual([]);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, operations: { lost: 0 } });
    expect(recompute.outsideKills(trace)).toEqual([killed]);
  });
});
