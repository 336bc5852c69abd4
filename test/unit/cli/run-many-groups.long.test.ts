/** Tests `quorum-lab run` and experiments on a small cluster with many Raft groups. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { formatScenarioResult } from '../../../src-main/cli/run/format-scenario-result.ts';
import type { RunFlags } from '../../../src-main/cli/run/plan-requested-run.ts';
import { runScenarioWithFlags } from '../../../src-main/cli/run/scenario-run.ts';
import { UsageError } from '../../../src-main/cli/output.ts';
import { computeGroupMeasures } from '../../../src-main/experiments/measures/group-measures.ts';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import {
  recordSimulatedTrial,
  runSimulatedTrial,
} from '../../../src-main/experiments/trials/simulated-trial.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { loadBuiltInScenario, readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { summarizeRun } from '../../../src-main/api/run-summary.ts';
import { withTrace } from '../exchange/exchange-helpers.ts';
import { measureCalls } from '../../support/create-client-log.ts';

vi.spyOn(process.stderr, 'write').mockReturnValue(true);
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-groups-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const bodyWith = (groups: string, kills: string): string =>
  `cluster: { nodes: 3, groups: ${groups}, profile: etcd }, workload: { clients: 8, perSecond: 10 }, steps: [${kills}, { after: 5s, end: run }]`;
const sourceWith = (kills: string) => ({
  name: 'my.yaml',
  ...readScenarioText(
    'my.yaml',
    `{ format: quorum-lab/scenario, version: 1, title: Ranges, ${bodyWith('6', kills)} }`,
  ),
});
const KILL_LEADER = '{ after: 1s, kill: leader }';
const oneLost = sourceWith(KILL_LEADER);

let runs = 0;
function run(source: typeof oneLost, flags: RunFlags): Promise<ScenarioResult> {
  return runScenarioWithFlags(
    source,
    { seed: '1', trace: path.join(folder, `${runs++}.qlab`), ...flags },
    undefined,
  );
}

/** Each run starts a process that reads its trace, so tests share this one. */
let result: ScenarioResult;
beforeAll(async () => {
  result = await run(oneLost, { group: '4' });
});

describe('run with many groups', () => {
  it('is listed with the nodes of the whole cluster', async () => {
    const text = oneLost.text.replace('nodes: 3', 'nodes: 5');
    const { trace } = await run({ name: 'my.yaml', ...readScenarioText('my.yaml', text) }, {});
    const summary = withTrace(trace.file, (opened) => summarizeRun(opened.query('info', {})));
    expect(summary).toMatchObject({ nodes: 3, groups: { nodes: 5 } });
  });

  it('needs no engine flag, and starts its result with the ranges', () => {
    const text = formatScenarioResult(oneLost.scenario, result, { details: true }).replaceAll('\n', ' ');
    expect(result).toMatchObject({ engine: 'simulation', groups: { count: 6, checked: 6, selected: 4 } });
    expect(text).toMatch(new RegExp(`^${result.groups?.affected} of 6 ranges had an outage.* All recovered`));
    expect(text).toContain('The trace holds range 4.');
    expect(text).toContain('Range 4 only:');

    const finding = {
      rule: 'election-safety',
      text: 'Two leaders.',
      atMs: 1,
      origin: 'run',
      events: [],
      group: 5,
    };
    const withFinding = { ...result, findings: [finding] } as unknown as ScenarioResult;
    expect(formatScenarioResult(oneLost.scenario, withFinding)).toContain(
      'election-safety in range 5: Two leaders.',
    );
  });

  it('does not claim a recovery without a quorum', async () => {
    const twoLost = sourceWith('{ kill: n1 }, { kill: n2 }');
    expect(
      formatScenarioResult(twoLost.scenario, await run(twoLost, { group: '0' })).replaceAll('\n', ' '),
    ).toContain(
      '6 of 6 ranges had an outage, at most 100.0% at once. 6 ranges did not recover; the longest outage lasted at least 5',
    );
  });

  it.each<[RunFlags, RegExp]>([
    [{ group: '6' }, /--group .*0 to 5/],
    [{ group: 'first' }, /--group /],
    [{ engine: 'process' }, /only in the simulation.*Remove --engine process/],
    [{ system: 'etcd' }, /only in the simulation.*Remove --system etcd/],
    [{ keep: 'windows' }, /only in the simulation.*Remove --keep/],
    [{ bug: 'applied-not-atomic' }, /needs real disks, but/],
  ])('rejects %j', async (flags, reason) => {
    const running = run(oneLost, flags);
    await expect(running).rejects.toThrow(UsageError);
    await expect(running).rejects.toThrow(reason);
  });

  it('rejects --group for an ordinary scenario', async () => {
    await expect(run(loadBuiltInScenario('leader-crash'), { group: '0' })).rejects.toThrow(
      '--group requires',
    );
  });
});

describe('an experiment with many groups', () => {
  const parse = (scenario: string, fields: string) =>
    parseExperiment(
      'my.yaml',
      `format: quorum-lab/experiment\nversion: 1\ntitle: Ranges\nscenario: ${scenario}\n${fields}`,
    );
  const varied = `{ ${bodyWith('<groups>', KILL_LEADER)} }`;

  it('varies the groups, and measures what a run with the same seed reports', async () => {
    const experiment = parse(
      varied,
      'grid: { groups: [1, 6] }\nmeasures: [lastRecovery, unavailableShare, writeLatency]',
    );
    const { groups } = result;
    expect((await runSimulatedTrial(experiment, { point: 0, number: 1 })).readings['unavailableShare']).toBe(
      100,
    );
    expect((await runSimulatedTrial(experiment, { point: 1, number: 1 })).readings).toMatchObject({
      measuredWrites: result.measured.writes,
      loadPerSecond: 10,
      lastRecovery: groups?.lastRecoveryMs,
      unavailableShare: 100 * (groups?.unavailableShareMax ?? 0),
      writeLatency: groups?.writeLatencyMs?.p50,
      unansweredShare: 0,
    });
  });

  it('gives a trial the same result when it records the trace', async () => {
    const experiment = parse(varied, 'grid: { groups: [6] }\nmeasures: [lastRecovery, clusterMessages]');
    const key = { point: 0, number: 1 };
    expect(await recordSimulatedTrial(experiment, key, path.join(folder, 'trial.qlab'))).toEqual(
      await runSimulatedTrial(experiment, key),
    );
  });

  it('reports only a lower bound for a recovery that depends on an unfinished outage', () => {
    const lead = (group: number, atMs: number, leader: string | null) => ({
      group,
      atNs: atMs * 1e6,
      leader,
      isAsleep: false,
    });
    const groups = [0, 1, 2, 3].map((id) => ({ id, startKey: `k${id}`, members: ['n1'], violations: 0 }));
    const changes = [
      ...groups.map(({ id }) => lead(id, 1, 'n1')),
      lead(0, 100, null),
      lead(1, 100, null),
      lead(2, 100, null),
      lead(0, 110, 'n1'),
      lead(1, 130, 'n1'),
    ];
    const overview = { selected: 0, nodes: ['n1'], groups, changes, nodeChanges: [], endNs: 500e6 };
    expect(computeGroupMeasures(overview, { messages: 40 }, measureCalls([], 500).window)).toEqual({
      unavailable: { atLeast: 400 },
      endsInOutage: 1,
      unavailableShare: 75,
      affectedRanges: 3,
      medianRecovery: 30,
      lastRecovery: { atLeast: 400 },
      clusterMessages: 80,
    });
  });

  it('rejects the measures of one group, and real processes', () => {
    expect(() => parse(varied, 'grid: { groups: [6] }\nmeasures: [election]')).toThrow(
      /^my\.yaml:6:.*only one of the groups/,
    );
    expect(() => parse('leader-crash', 'measures: [lastRecovery]')).toThrow('it needs many Raft groups');
    expect(() => parse(varied, 'grid: { groups: [6] }\nmeasures: [lastRecovery]\nengine: process')).toThrow(
      'only in the simulation',
    );
  });
});
