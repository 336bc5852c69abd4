import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/run-scenario.ts';
import { recompute, type Recomputed } from '../harness/recompute.ts';
import { runCli, type CliResult } from '../harness/run-cli.ts';
import { writePatientLeaderCrash } from './patient-leader-crash.ts';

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
      writePatientLeaderCrash(folder),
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
  });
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
