/** Tests that trials run and evaluate their scenario as `run` does, and that the results say what happened. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runProcessTrial } from '../../../../src-main/experiments/trials/process-trial.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { callCli } from '../../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-expectations-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const HEAD =
  'format: quorum-lab/experiment\nversion: 1\ntitle: Study\ntrials: 2\nquantiles: [50]\ntraces: none\n';
const FIRST = { point: 0, number: 1 };
const parse = (body: string) => parseExperiment('study.yaml', HEAD + body, null);
const inFolder = (name: string): string => path.join(folder, name);

function runStudy(body: string, out: string, ...flags: string[]) {
  writeFileSync(inFolder('study.yaml'), HEAD + body);
  return callCli('experiment', inFolder('study.yaml'), '--workers', '1', '--out', inFolder(out), ...flags);
}

function convertToOlderResults(out: string): void {
  const database = openDatabase(inFolder(`${out}/results.db`));
  database.exec(
    'ALTER TABLE trial DROP COLUMN safety; ALTER TABLE experiment DROP COLUMN revisions; ALTER TABLE experiment DROP COLUMN code; PRAGMA user_version = 1',
  );
  database.close();
}

const UNSAFE = `measures: [leaderChanges]
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  workload: { clients: 2, perSecond: 10 }
  steps: [{ lyingDisk: all }, { after: 500ms, powerLoss: { node: all, kept: 0 } }, { after: 100ms, heal: all }, { after: 1s, end: run }]
  expect: [{ acknowledgedWritesLost: 0 }, { noFinding: true }]`;

it('exits with 1 for a violation after a merge and after resuming, and reports older trials as not checked', async () => {
  for (const index of [1, 2]) await runStudy(UNSAFE, `shard-${index}`, '--shard', `${index}/2`);
  const merged = await callCli(
    'experiment',
    'merge',
    inFolder('shard-1'),
    inFolder('shard-2'),
    '--out',
    inFolder('unsafe'),
    '--json',
  );
  expect(merged.code).toBe(1);
  const unmet = ['no acknowledged write is lost', 'no rule is violated', 'no violated rule'].map((text) => ({
    text,
    trials: 2,
    firstTrial: 1,
  }));
  expect(JSON.parse(merged.stdout)).toMatchObject({
    points: [{ failed: 0, checked: 2, violated: 2, unmet }],
  });

  const resumed = await runStudy(UNSAFE, 'unsafe', '--trials', '3');
  expect(resumed.code).toBe(1);
  expect(resumed.stdout).toContain('Safety was violated in 3 of 3 checked trials');

  convertToOlderResults('unsafe');
  const older = await callCli('experiment', '--out', inFolder('unsafe'), '--json');
  expect(JSON.parse(older.stdout)).toMatchObject({ points: [{ checked: 0 }] });
});

it('puts a violation first in the answer, although the file does not ask for a check', async () => {
  const body = UNSAFE.replace(/\n {2}expect.*/, '');
  const { code, stdout } = await runStudy(body, 'default', '--json');
  expect(code).toBe(1);
  expect(JSON.parse(stdout).conclusion[0]).toMatch(
    /^Safety was violated in 2 of 2 checked trials .*No lost writes/,
  );
  const off = await runStudy(`${body}\ncheckRules: false`, 'off');
  expect(off.code).toBe(0);
  expect(off.stdout.replaceAll('\n', ' ')).toContain('The trials were not checked for safety.');
});

it('says that many groups are not checked, and how to check them', async () => {
  const body =
    'measures: [unavailable]\nscenario: { cluster: { nodes: 3, groups: 2 }, steps: [{ after: 100ms, end: run }] }';
  const { stdout } = await runStudy(body, 'groups');
  expect(stdout.replaceAll('\n', ' ')).toMatch(
    /not checked for safety\. Many Raft groups .*checkRules: true/,
  );
});

it.for([
  [0, 'a row in which nothing happened', '[20ms, 1s]', 'wait: 0ms'],
  [1, 'no value in any row', '[10ms, 20ms]', 'wait: 0ms'],
  [1, 'a failed step', '[1s]', 'restart: killed'],
] as const)('exits with %i for %s', async ([code, name, pauses, step]) => {
  const body = `measures: [election]
grid: { pause: ${pauses} }
scenario:
  cluster: { nodes: 3 }
  steps: [{ after: 300ms, pause: leader, for: <pause> }, { wait: 2s }, { ${step} }, { end: run }]`;
  expect((await runStudy(body, name)).code).toBe(code);
});

it('counts the other unmet expectations, which do not change the exit code', async () => {
  const { code, stdout } = await runStudy(
    `measures: [leaderChanges]
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  steps: [{ put: { key: x, value: a } }, { expect: [{ noLeader: 10ms }] }, { end: run }]
  expect: [{ leaderChanges: { atLeast: 5 } }, { noFinding: true }]`,
    'unmet',
  );
  expect(code).toBe(0);
  expect(stdout).toContain('2 of 2 trials did not meet an expectation: no node is the leader');
  expect(stdout.replaceAll('\n', ' ')).toContain(
    '2 of 2 trials did not meet an expectation: the leader changes at least 5 times (trial 1: 0)',
  );
  expect(stdout.replaceAll('\n', ' ')).toContain('No safety violation in 2 checked trials.');
});

it('plants the bug of the scenario', async () => {
  const experiment = parse(
    'measures: [leaderChanges]\nscenario: incidents/stale-reads-2014\nwith: { expect: [{ noFinding: true }] }',
  );
  expect((await runSimulatedTrial(experiment, FIRST)).safety).toBe('violated');
});

it('runs a bug that needs real disks only on real processes, and checks that trial', async () => {
  const body = `measures: [leaderChanges]
scenario:
  cluster: { nodes: 1, profile: raft-paper }
  bug: applied-not-atomic
  steps: [{ put: { key: x, value: a } }, { end: run }]
  expect: [{ acknowledgedWritesLost: 0 }]`;
  expect(await runStudy(body, 'refused')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('needs real disks'),
  });
  const { safety, trace } = await runProcessTrial(parse(body), FIRST, folder, undefined);
  const database = openDatabase(inFolder(trace ?? ''), { readonly: true });
  const bug = database.prepare("SELECT options ->> 'bug' FROM run").pluck().get();
  database.close();
  expect([safety, bug]).toEqual(['holds', 'applied-not-atomic']);
});

it.for([
  ['after a restart', '{ after: 100ms, heal: all }, { after: 1s, end: run }'],
  ['while the node is still down', '{ end: run }'],
])('counts lost writes %s, as a violation', async ([, ending]) => {
  const experiment = parse(`measures: [lostWrites]
scenario:
  cluster: { nodes: 1, profile: raft-paper, options: { clientSessions: false } }
  steps: [{ lyingDisk: all }, { put: { key: x, value: a } }, { put: { key: y, value: b } }, { powerLoss: { node: all, kept: 0 } },
    { put: { key: z, value: c, outcome: unknown } }, ${ending}]`);
  const expected = { readings: { lostWrites: 2 }, safety: 'violated' };
  expect(await runSimulatedTrial(experiment, FIRST)).toMatchObject(expected);
  expect(await runProcessTrial(experiment, FIRST, folder, undefined)).toMatchObject(expected);
});

it('checks a trial with many groups, and counts its unanswered writes', async () => {
  const trial = await runSimulatedTrial(
    parse(`measures: [writeLatency]
scenario:
  cluster: { nodes: 3, groups: 3, profile: raft-paper }
  workload: { clients: 8, perSecond: 10 }
  patience: 200ms
  steps: [{ after: 1s, kill: n1 }, { kill: n2 }, { after: 1s, end: run }]
  expect: [{ noFinding: true }, { unavailableShare: { atMost: 0% } }]`),
    FIRST,
  );
  expect(trial).toMatchObject({
    safety: 'holds',
    unmet: [{ text: expect.stringContaining('ranges have an outage') }],
  });
  expect(trial.readings['unansweredShare']).toBeCloseTo(1, 1);
});

it('shows an outage in the throughput and beside a latency', async () => {
  const body = `measures: [commitLatency, commitLatencyP99, throughput]
scenario:
  cluster: { nodes: 3, profile: etcd }
  workload: { clients: 40, perSecond: 10 }
  patience: 1s
  steps: [{ after: 1s, pause: followers, for: 10s }, { at: 22s, end: run }]`;
  const { stdout } = await runStudy(body, 'outage', '--details', '--figure', inFolder('outage.svg'));
  // About 110 of 210 writes succeed in 21 s.
  expect(stdout).toMatch(/throughput.*\n.*\n +2 +5\.[0-2] /);
  expect(stdout).toMatch(/unanswered writes\n.* 4[7-9]\.\d%/);
  // The p99 falls on an unanswered write.
  expect(stdout).toMatch(/commitLatencyP99.*\n.*\n +2 +≥ /);
  expect(stdout.replaceAll('\n', ' ')).toContain('No safety violation in 2 checked trials.');
  expect(readFileSync(inFolder('outage.csv'), 'utf8')).toMatch(/unanswered writes,At least\r\n.*,0\.4[7-9]/);
  expect(readFileSync(inFolder('outage.svg'), 'utf8')).toMatch(/4[7-9]\.\d%/);
});
