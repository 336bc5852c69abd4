import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/run-scenario.ts';
import { listFailures, withRateLimit } from '../harness/scenario-folder.ts';
import { recompute, type Recomputed } from '../harness/recompute.ts';
import { cli, runCli, root, type CliResult } from '../harness/run-cli.ts';

/**
 * Writes a copy of the bundled scenario that allows time for several elections, because a slow election on a
 * busy machine is not a bug.
 */
function patient(folder: string): string {
  const file = path.join(folder, 'leader-crash.yaml');
  const shipped = readFileSync(path.join(root, 'resources/scenarios/leader-crash.yaml'), 'utf8');
  writeFileSync(file, withRateLimit(shipped.replace('newLeaderWithin: 2s', 'newLeaderWithin: 20s'), 150));
  return file;
}

describe('the leader-crash scenario on real processes', () => {
  let folder: string;
  let result: ScenarioResult;
  let ran: CliResult;
  let independent: Recomputed;

  beforeAll(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'leader-crash-'));
    const trace = path.join(folder, 'run.qlab');
    const disks = path.join(folder, 'disks');
    ran = await runCli(
      'run',
      patient(folder),
      '--trace',
      trace,
      '--keep-disks',
      disks,
      '--seed',
      '7',
      '--json',
    );
    result = JSON.parse(ran.stdout) as ScenarioResult;
    independent = recompute(trace, path.join(disks, 'nodes'));
  }, 90_000);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('meets its expectations, loses no writes and has no gaps in its trace', () => {
    expect(ran.code).toBe(0);
    expect(result).toMatchObject({
      ok: true,
      engine: 'process',
      protocol: 'raft',
      nodes: 5,
      seed: 7,
      findings: [],
      operations: { lost: 0 },
      trace: { complete: true, gaps: 0 },
    });
    expect(result.expectations.map(({ met }) => met)).toEqual([true, true]);
    expect(result.operations.acknowledged).toBeGreaterThan(100);
  });

  it('prints only one JSON object on stdout', () => {
    expect(() => JSON.parse(ran.stdout) as unknown).not.toThrow();
  });

  it('agrees with an independent count of elections, messages and lost writes', () => {
    expect(result.elections.map(({ term, leader }) => ({ term, leader }))).toEqual(independent.leaders);
    expect(result.messages.sent).toBe(independent.sent);
    expect(result.messages.delivered).toBe(independent.delivered);
    expect(result.operations.acknowledged).toBe(independent.acknowledged);
    expect(independent.lost).toEqual([]);
    for (const [at, election] of result.elections.entries()) {
      const counted = independent.elections[at];
      expect(election.detectionMs).toBeCloseTo(counted?.detectionMs ?? Number.NaN, 3);
      expect(election.campaignMs).toBeCloseTo(counted?.campaignMs ?? Number.NaN, 3);
      // A leader that is deposed before it commits anything has no first commit.
      if (counted?.firstCommitMs === null) expect(election.firstCommitMs).toBeNull();
      else expect(election.firstCommitMs).toBeCloseTo(counted?.firstCommitMs ?? Number.NaN, 3);
    }
  });

  it('elects one leader per term, and a different node after the leader is killed', () => {
    expect(result.elections.length).toBeGreaterThanOrEqual(2);
    expect(new Set(result.elections.map(({ term }) => term)).size).toBe(result.elections.length);
    const succession = recompute.succession(result.trace.file);
    expect(succession?.next).toBeDefined();
    expect(succession?.next).not.toBe(succession?.killed);
  });

  it('runs every node in its own process', () => {
    expect(independent.pids.length).toBe(6); // Expect six processes: one for each of the five nodes, and one more when the killed node restarts.
    expect(new Set(independent.pids).size).toBe(6);
    expect(independent.pids).not.toContain(process.pid);
  });

  it('delivers only messages that were sent earlier', () => {
    expect(independent.deliveredUnsent).toBe(0);
    expect(independent.deliveredBeforeSent).toBe(0);
  });
});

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
    try {
      const trace = path.join(folder, 'run.qlab');
      const disks = path.join(folder, 'disks');
      const flags = options.flatMap((option) => ['--option', option]);
      const ran = await runCli(
        'run',
        patient(folder),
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
        electionTimeoutMs: { min: 150, max: 300 },
        preVote: true,
        checkQuorum: true,
        reads: 'lease',
        priorities: { n1: 1 },
      });
      expect(recompute.kinds(trace)).toEqual(expect.arrayContaining(['lease', 'snapshot', 'compact']));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }, 60_000);
});

describe('a kill from outside the lab', () => {
  it('is detected and recorded as external, and the cluster survives it', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'outside-kill-'));
    const trace = path.join(folder, 'run.qlab');
    try {
      const child = spawn(process.execPath, [cli, 'run', patient(folder), '--trace', trace, '--json'], {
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
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
