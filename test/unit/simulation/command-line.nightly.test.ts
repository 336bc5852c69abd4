import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { runCli } from '../../cluster/harness/run-cli.ts';
import { callCli } from '../../support/call-cli.ts';
import { MS, plainSchedule } from './plain-schedule.ts';

/** A stable phase that violates liveness, because no cluster commits within a nanosecond. */
const HOPELESS_PHASE = { ...generateMixedSchedule(1).stable, atNs: 1 * MS, commitWithinNs: 1 };

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('quorum-lab simulate', () => {
  it('prints one JSON object to stdout and progress to stderr', async () => {
    const { code, stdout, stderr } = await runCli('simulate', '--schedules', '20', '--nodes', '3', '--json');
    expect(code).toBe(0);
    const report = JSON.parse(stdout) as Record<string, unknown>;
    expect(Object.keys(report).sort()).toEqual(
      ['violations', 'schedules', 'schedulesPerSecond', 'messages', 'wallSeconds', 'traceHash'].sort(),
    );
    expect(report).toMatchObject({ violations: [], schedules: 20 });
    expect(stderr).toMatch(/20 of 20 schedules, \d+ per second/);
  });

  it('reports a violation, saves its trace and schedule, and reproduces it from the schedule', async () => {
    const out = path.join(folder, 'out');
    const found = await runCli('simulate', '--bug', 'ack-before-durable', '--schedules', '50', '--out', out);
    expect(found.code).toBe(1);
    expect(found.stdout).toMatch(/^1 of \d+ schedules? violated “[^”]+”\.\n/);
    const trace = /Trace: (\S+\.qlab)/.exec(found.stdout)?.[1] ?? '';
    expect(existsSync(trace)).toBe(true);
    const schedule = trace.replace(/qlab$/, 'schedule.json');
    expect(found.stderr).toContain(`simulate --replay "${schedule}"`);
    const again = await runCli('simulate', '--replay', schedule, '--out', out, '--json');
    expect(again.code).toBe(1);
    const report = JSON.parse(again.stdout) as {
      violations: { rule: string; shrunkEvents: number; trace: string }[];
    };
    expect(report.violations).toMatchObject([{ rule: 'committed-is-durable', trace }]);
    expect(report.violations[0]?.shrunkEvents).toBeLessThanOrEqual(200);
  });

  it('says that a schedule is from another version only if it finds no violation', async () => {
    const replay = (schedule: object, ...flags: string[]) => {
      const file = path.join(folder, 'stored.json');
      writeFileSync(file, JSON.stringify(schedule));
      return callCli('simulate', '--replay', file, '--out', path.join(folder, 'stored'), ...flags);
    };
    const notice = 'from another version of Quorum Lab (schedule version 5;';
    const older = { ...plainSchedule(), version: 5 };
    expect(await replay(older)).toMatchObject({ code: 0, stdout: expect.stringContaining(notice) });
    expect(JSON.parse((await replay(older, '--json')).stdout).otherVersion).toContain(notice);
    expect(JSON.parse((await replay(plainSchedule(), '--json')).stdout)).not.toHaveProperty('otherVersion');
    const violated = await replay({ ...older, stable: HOPELESS_PHASE });
    expect(violated.code).toBe(1);
    expect(violated.stdout).not.toContain('another version');
  });

  it.each([
    [['--bug', 'bad-luck'], 'Unknown planted bug "bad-luck" for raft. Available bugs: commit-old-term'],
    [['--protocol', 'paxos', '--bug', 'commit-old-term'], 'for paxos. Available bugs: accept-below-promise'],
    [['--protocol', 'paxos', '--option', 'preVote=true'], 'preVote is not an option of Paxos'],
    [['--protocol', 'paxos', '--option', 'quorums.accept=1'], 'quorums is unsafe'],
    [
      ['--option', 'reads=lease', '--option', 'checkQuorum=false'],
      'reads is set to lease, but checkQuorum is off',
    ],
    [['--protocol', 'zab'], 'Unknown protocol "zab". Available protocols: raft, paxos, basic-paxos.'],
    [['--schedules', 'many'], '--schedules must be an integer'],
    [['--nodes', '0'], '--nodes must be an integer from 1 to 9'],
    [['--replay', 'nowhere.json'], 'nowhere.json: file not found'],
  ])('%s exits with code 2 and prints the reason', async (args, reason) => {
    const { code, stdout, stderr } = await callCli('simulate', ...args);
    expect(code).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toContain(reason);
  });

  it('rejects an invalid schedule file and names the invalid field', async () => {
    const file = path.join(folder, 'wrong.json');
    writeFileSync(file, '{"format":"quorum-lab-schedule","version":1,"seed":-1}');
    const { code, stderr } = await callCli('simulate', '--replay', file);
    expect(code).toBe(2);
    expect(stderr).toContain('wrong.json is not a valid schedule: seed');
  });
});
