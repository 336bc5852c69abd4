/**
 * Tests the fallback for forks: if this version cannot reproduce a simulated trace, the fork runs on real
 * processes instead.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ForkResponse } from '../../../src-main/api/contract.ts';
import { createAppBackend } from '../../../src-main/lab/lab.ts';
import { createWorkloadOnlyScenario } from '../../../src-main/scenarios/forking/fork-steps.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { createFaultAction, MS, plainSchedule } from '../../unit/simulation/plain-schedule.ts';
import { cli } from '../harness/run-cli.ts';

let folder: string;
let traceFile: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  traceFile = path.join(folder, 'first.qlab');
  vi.stubEnv('QUORUM_LAB_HOME', path.join(folder, 'home'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

/**
 * Records one node for two seconds, but stores a different seed and a scenario that lasts `claimedMs` in the
 * trace, so that the run cannot be reproduced.
 */
async function recordScenario(claimedMs: number): Promise<void> {
  const text = (ms: number): string => createWorkloadOnlyScenario('Idle', { clients: 1, perSecond: 50 }, ms);
  const { options } = readProfile('raft-paper');
  const header = createRunHeader({
    title: 'Idle',
    profile: 'raft-paper',
    options,
    nodes: 1,
    seed: 5,
    scenario: text(claimedMs),
  });
  await recordSimulatedScenario({
    scenario: parseScenario('idle', text(2_000)),
    header,
    options,
    folder,
    traceFile,
  });
  const trace = openDatabase(traceFile);
  trace.exec('UPDATE run SET seed = 6');
  trace.close();
}

function unpackStoredTrace(name: string): void {
  const packed = path.resolve(import.meta.dirname, `../../golden/traces/${name}.qlab.gz`);
  writeFileSync(traceFile, gunzipSync(readFileSync(packed)));
}

async function fork(...flags: string[]): Promise<Record<string, unknown>> {
  const args = [cli, 'fork', traceFile, '--at', '1s', '--json', ...flags];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args);
  const report = JSON.parse(stdout) as Record<string, unknown>;
  expect(report).toMatchObject({ ok: true, engine: 'process', sameEvents: 0 });
  expect(report['replayMismatch']).toContain('restores the state of the nodes from the trace');
  expect(stderr).toContain(report['replayMismatch']);
  return report;
}

it('quorum-lab fork restores a scenario whose replay ends before the fork point', async () => {
  await recordScenario(100);
  expect(await fork('--for', '200ms')).toMatchObject({ sameCommitted: ['n1'] });
});

it('quorum-lab fork restores a scenario that an earlier release simulated', async () => {
  unpackStoredTrace('v10-simulated');
  expect(await fork('--for', '200ms')).toMatchObject({ committed: { index: 6 } });
});

it('quorum-lab fork restores a schedule with its planted bug and a killed node, and performs the given actions on real processes', async () => {
  const schedule = plainSchedule({
    untilMs: 1_500,
    actions: [createFaultAction(900 * MS, { type: 'kill', node: '@1' }, 5_000 * MS)],
  });
  const scenario = JSON.stringify({ ...schedule, seed: 2, bug: 'commit-old-term' });
  const plan = {
    title: 'Schedule',
    profile: 'simulation',
    options: schedule.options,
    nodes: 3,
    seed: 1,
    scenario,
  };
  await writeSimulatedTrace(schedule, traceFile, createRunHeader(plan));
  const actions = path.join(folder, 'actions.json');
  writeFileSync(
    actions,
    JSON.stringify([createFaultAction(1_100 * MS, { type: 'kill', node: '@0' }, 100 * MS)]),
  );
  const report = await fork('--scenario', actions);
  const trace = openDatabase(String(report['trace']), { readonly: true });
  const faults = trace.prepare('SELECT type, targets FROM fault WHERE to_ns IS NOT NULL').all();
  const bug = trace.prepare("SELECT options ->> '$.bug' FROM run").pluck().get();
  trace.close();
  expect(bug).toBe('commit-old-term');
  expect(faults).toEqual([{ type: 'kill', targets: JSON.stringify([report['leader']]) }]);
});

async function forkInWindow(atMs: number): Promise<ForkResponse> {
  const lab = createAppBackend({ kind: 'browser', log: () => undefined });
  try {
    const runId = await lab.openFile(traceFile);
    const answer = (await lab.call('forkRun', { runId, atNs: atMs * MS })) as ForkResponse;
    expect(answer.live).toBe(true);
    expect(answer.replayMismatch).toMatch(/^The replay differs from the trace at event .* on real processes/);
    return answer;
  } finally {
    await lab.close();
  }
}

it('the window gets a live cluster and the reason why the replay failed', async () => {
  await recordScenario(2_000);
  expect((await forkInWindow(1_000)).same).toContain('identical on n1');
});

it.each([
  ['a scenario that an earlier release simulated', 'v6-simulated', 580],
  ['a random schedule of version 1', 'v3-schedule', 600],
])('the window gets a live cluster for %s', async (_, name, atMs) => {
  unpackStoredTrace(name);
  expect((await forkInWindow(atMs)).same).toContain('identical on');
});
