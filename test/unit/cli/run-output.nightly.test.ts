/** What `run` and `check` print first, and what they never hide. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { combineRuleVerdicts, toRuleVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { formatScenarioResult } from '../../../src-main/cli/run/format-scenario-result.ts';
import { formatCheck } from '../../../src-main/cli/traces/format-check.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { loadScenarioByName } from '../../../src-main/scenarios/user-scenarios.ts';
import { callCli } from '../../support/call-cli.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'run-output-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const inFolder = (name: string): string => path.join(folder, name);
const simulate = (scenario: string, trace: string, ...flags: string[]) =>
  callCli('run', scenario, '--engine', 'simulation', '--seed', '1', '--trace', inFolder(trace), ...flags);

function expectToFit({ stdout, stderr }: { stdout: string; stderr: string }): void {
  const lines = (stderr + stdout).replaceAll(folder, '').split('\n');
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(lines.filter((line) => line.length > 100 && !line.includes(' serve '))).toEqual([]);
}

let crash: Awaited<ReturnType<typeof callCli>>;
let result: ScenarioResult;
beforeAll(async () => {
  const text = formatScenario({
    cluster: { nodes: 3, profile: 'raft-paper' },
    workload: { clients: 2, perSecond: 50 },
    steps: [
      { after: '1s', kill: 'leader' },
      { after: '2s', end: 'run' },
    ],
    expect: [{ newLeaderWithin: '2s' }],
  });
  writeFileSync(inFolder('crash.yaml'), text);
  crash = await simulate(inFolder('crash.yaml'), 'crash.qlab');
  result = JSON.parse((await simulate(inFolder('crash.yaml'), 'json.qlab', '--json')).stdout);
});

describe('run', () => {
  const format = (changes: object, details = false): string =>
    formatScenarioResult(loadScenarioByName('leader-crash').scenario, { ...result, ...changes }, { details });

  it('prints the fault and one duration on one screen', () => {
    expectToFit(crash);
    expect(crash.stderr).toMatch(/n\d was killed\./);
    expect(crash.stdout).toMatch(
      /^The Raft cluster had no working leader for \d+ ms, because n\d was killed\./,
    );
    const [result, writes] = crash.stdout.replace('2,000 ms', '').split('  writes   ');
    expect(result.match(/\d ms/g)).toHaveLength(1);
    expect(writes).toMatch(/^A typical write took/);
  });

  it('prints a measured value if it is unmet or with --details', () => {
    const expectations = result.expectations.map((one) => ({ ...one, met: false }));
    expect(format({ expectations })).toMatch(/NOT MET.*old one: \d+ ms/);
    expect(format({}, true)).toMatch(/met.*old one: \d+ ms/);
  });

  it.each([
    [{ operations: { lost: 2 } }, '2 acknowledged writes were lost'],
    [{ operations: { lost: null, acknowledged: 1 } }, 'does not show whether'],
    [{ operations: { underReplicated: 1 } }, 'fewer disks than a quorum'],
    [{ operations: { invoked: 9, acknowledged: 4 } }, '4 of 9 client operations'],
    [{ trace: { gaps: 3 } }, '3 gaps'],
    [{ rules: [{ id: 'monotonic', verdict: 'unknown', reason: 'a gap' }] }, 'unknown for monotonic: a gap'],
    [{ ok: false, interrupted: true }, 'INTERRUPTED'],
    [{ ok: false, failure: 'The disk is full.' }, 'The disk is full.'],
  ])('never hides %j', (changes, warning) => {
    expect(format({})).not.toContain(warning);
    expect(format(changes)).toContain(warning);
  });

  it('gives the latency of a run without faults, and says that no write was lost', async () => {
    const steps = [{ after: '1s', end: 'run' }];
    writeFileSync(
      inFolder('calm.yaml'),
      formatScenario({ cluster: { nodes: 3 }, workload: { clients: 2, perSecond: 50 }, steps }),
    );
    const { stdout } = await simulate(inFolder('calm.yaml'), 'calm.qlab');
    const { writeLatencyMs } = JSON.parse(
      (await simulate(inFolder('calm.yaml'), 'calm.qlab', '--json')).stdout,
    );
    expect(stdout).toContain(`A typical write took ${writeLatencyMs.p50.toFixed(2)} ms.`);
    expect(stdout).toContain('No acknowledged write was lost.');
  });

  it('gives the messages of each election with --details', () => {
    expect(result.elections.map(({ messages }) => messages)).toEqual([4, 3]);
    expect(format({}, true)).toMatch(/ messages\n.* 4\n.* 3\n/);
  });

  it('opens with the same lines as a fork that changes nothing', async () => {
    const forked = await callCli(
      'fork',
      inFolder('crash.qlab'),
      '--at',
      '500ms',
      '--trace',
      inFolder('fork.qlab'),
    );
    expect(forked.stdout.split('\n\n')[0]).toBe(crash.stdout.split('\n\n')[0]);
  });

  it('prints an expected finding once', async () => {
    const { stdout } = await simulate('bugs/stale-read', 'bug.qlab', '--details');
    expect(stdout.match(/Read console\/4/g)).toHaveLength(1);
  });
});

describe('check', () => {
  it('begins with its verdict, and gives no second count of events', async () => {
    const checked = await callCli('check', inFolder('crash.qlab'));
    expectToFit(checked);
    expect(checked.stdout).toMatch(/^The trace passed: \d+ rules hold/);
    expect(checked.stdout).not.toContain('events');
  });

  const holds = { rule: 'monotonic', verdict: 'holds', checked: 1, violations: 0 } as const;
  const unknown = { ...holds, verdict: 'unknown', isBeyondCoverage: true } as const;
  const etcd = { system: { id: 'etcd', version: '3.4' } };
  it.each([
    ['The check failed', [holds, { ...holds, verdict: 'violated', violations: 1 }], {}],
    ['The result is unknown', [holds, unknown], {}],
    ['The result is unknown', [unknown], etcd],
    ['No violation was found', [holds, unknown], etcd],
    ['No violation was found so far', [holds], { isRecording: true }],
    ['Nothing could be checked', [{ ...holds, checked: 0 }], {}],
  ] as const)('says “%s” instead of a pass', async (opening, rules, changes) => {
    const check = { ...(await checkTrace(inFolder('crash.qlab'))), ...changes };
    const verdict = combineRuleVerdicts(
      rules.map((rule) => toRuleVerdict(rule)),
      check,
    );
    expect(formatCheck(check, verdict).split(':')[0]).toBe(opening);
  });
});
