/** Models runs whose incidents are known, and simulates each setting on a few seeds. */
import { afterAll, expect, it } from 'vitest';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { buildResult } from '../../../../src-main/experiments/what-if/build-result.ts';
import {
  planExperiment,
  type WhatIfRequest,
} from '../../../../src-main/experiments/what-if/plan-experiment.ts';
import { modelRun } from '../../../../src-main/lab/what-if/model-run.ts';
import { modelScenario } from '../../../../src-main/lab/what-if/model-scenario.ts';
import { readScenarioText } from '../../../../src-main/scenarios/scenario.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { writeScenario } from './models.ts';
import { computeWhatIf } from '../../../../src-main/experiments/what-if/compute-what-if.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

async function answer(request: WhatIfRequest) {
  const plan = await planExperiment(request);
  const trials = plan.experiment.points.map((_, point) =>
    Promise.all([1, 2, 3, 4, 5].map((number) => runSimulatedTrial(plan.experiment, { point, number }))),
  );
  const result = buildResult(request, plan, await Promise.all(trials));
  return {
    ...result,
    verdicts: Object.fromEntries(result.changes.map(({ name, verdict }) => [name, verdict])),
  };
}

/** @param omitted Matches the lines to leave out. */
async function modelLogs(name: string, omitted = /^$/, timers?: string) {
  const input = folder.file(name);
  writeLogs(
    input,
    Object.fromEntries(
      Object.entries(readRuns(`${KEPT_RUNS}/${name}`)[0]!.logs).map(([member, log]) => [
        member,
        log.replace(omitted, ''),
      ]),
    ),
  );
  const trace = openTrace((await folder.imported(input)).out);
  return modelRun(async (query, params) => trace.query(query, params), { timers }).finally(() =>
    trace.close(),
  );
}

function modelSteps(steps: string, incident?: number, cluster?: string) {
  return modelScenario(readScenarioText('test', writeScenario(steps, cluster)), { incident }, false);
}

it('blames the disk in the logs of a stalled leader', async () => {
  expect(await answer({ model: await modelLogs('etcd-3.4-json-slow-disk-leader') })).toMatchObject({
    headline: expect.stringMatching(/^None of the usual changes would have safely.*; fix the disk$/),
    verdicts: { 'longer-timeout': 'hurts', 'shorter-timeout': 'helps' },
    members: ['alpha', 'beta', 'gamma'],
  });
});

it('says which of several incidents it answers for', async () => {
  expect(await modelLogs('etcd-3.4-text-partition-leader')).toMatchObject({ incident: 2, incidentCount: 2 });
});

it('uses fixed times if a step waits for the election that a change prevents', async () => {
  const model = await modelSteps('{ partition: { isolate: follower }, for: 5s }, { wait: leader elected }');
  expect((await answer({ model })).recommended).toBe('pre-vote');
});

it('models one incident with the earlier fault that is still active, and without a later one', async () => {
  const steps =
    '{ after: 1s, kill: leader }, { after: 6s, pause: follower, for: 4s }, { after: 12s, kill: leader, for: 9s }, { after: 12s, say: Over }';
  const { baseline, changes } = await answer({ model: await modelSteps(steps, 2), change: { nodes: 5 } });
  expect(Math.min(...baseline.values)).toBeGreaterThanOrEqual(4_000);
  expect(baseline.value).toBeLessThan(7_000);
  expect(changes[0]?.values).toEqual([0, 0, 0, 0, 0]);
});

it.each(['partition: { isolate: leader }', 'pause: leader'])(
  'keeps a crash on the leader if a change deposes it at an earlier %s',
  async (fault) => {
    const model = await modelSteps(`{ after: 1s, ${fault}, for: 750ms }, { after: 3s, kill: leader }`);
    const change = { options: { electionTimeoutMs: { min: 300, max: 400 }, heartbeatMs: 10 } };
    const { changes } = await answer({ model: { ...model, scenarios: model.scenarios.slice(1) }, change });
    expect(Math.min(...changes[0]!.values)).toBeGreaterThan(2 * 280);
  },
);

it('neither blames a harmless fault for a slowdown, nor measures from its start', async () => {
  const model = await modelSteps(
    `{ workload: { clients: 4, perSecond: 40 } }, { after: 1s, slowApply: follower, for: 1s }, { delay: { on: all, by: 30ms }, for: 4s },
      { after: 3990ms, clockDrift: { node: n1, rate: 1.001 } }`,
  );
  expect(model).toMatchObject({ isSlowdown: true, cause: 'network' });
  expect(model.scenarios[0].text).not.toMatch(/drift/i);
});

it('compares slow writes despite a harmless transfer', async () => {
  const steps = '{ slowDisk: { node: followers, write: 150ms }, for: 3s }, { after: 8s, transfer: follower }';
  expect(await modelSteps(steps)).toMatchObject({ isSlowdown: true, incident: 1 });
});

it.each([
  ['slice: { on: all, bytes: 100, gap: 10ms }', true],
  ['rate: { on: all, bytesPerSecond: 10000 }', true],
  ['delay: { on: all, by: 10ms, messages: RequestVote }', false],
])('compares slow writes only if the fault can slow them: %s', async (fault, isSlowdown) => {
  expect(await modelSteps(`{ ${fault} }`)).toMatchObject({ isSlowdown });
});

it.each([
  ['InstallSnapshot', undefined, false],
  ['InstallSnapshot', { options: { snapshotEveryEntries: 10 } }, true],
  ['PreVote', undefined, true],
])(
  'keeps a fault on unsent %s messages only if the change %j may send them',
  async (type, change, isKept) => {
    const text = writeScenario(
      `{ clog: { on: all, messages: ${type} }, as: held }, { kill: follower }, { heal: held }`,
    );
    const { scenarios } = await modelScenario(readScenarioText('test', text), { change }, false);
    expect(scenarios.map((one) => one.text.includes(`${type}\n`))).toEqual([isKept, isKept]);
  },
);

it('lets the outage of a slower setting continue after the last step', async () => {
  const model = await modelSteps('{ kill: leader }');
  const change = { options: { electionTimeoutMs: { min: 5_000, max: 10_000 } } };
  expect((await answer({ model, change })).changes[0]?.value).toBeGreaterThan(4_900);
});

it('finds the violation that a change causes', async () => {
  const steps = `{ put: { key: x, value: 1 } }, { let: { $old: leader } }, { clockDrift: { node: $old, rate: 0.1 } },
    { partition: { isolate: $old } }, { when: leader elected, put: { key: x, value: 2, node: leader } },
    { get: { key: x, node: $old, only: true, patience: 1s } }`;
  const result = await answer({ model: await modelSteps(steps), change: { options: { reads: 'lease' } } });
  expect([result.headline, result.verdicts]).toEqual(['Your change is unsafe', { custom: 'unsafe' }]);
});

it('checks its advice at both bounds of assumed timers, and accepts the real ones', async () => {
  const [name, omitted] = ['etcd-3.4-json-disruptive-member', /^.*election-timeout.*\n/gm];
  const { result } = (await computeWhatIf(
    { model: await modelLogs(name, omitted), change: { options: { preVote: true } }, trials: 5 },
    { folder: folder.file('bounds') },
  ))!;
  expect(result).toMatchObject({
    recommended: 'custom',
    timers: { given: null },
    changes: [{ flags: null }],
  });
  expect(result.changes[0]?.notes.join()).toMatch(/all lower bounds.*all upper bounds/);
  expect((await modelLogs(name, omitted, '100ms/1s')).logged).toMatchObject({
    inputs: { electionTimeoutMs: { certainty: 'known' } },
    caveats: [],
  });
  expect((await modelLogs(name, omitted, '100ms/9s')).logged?.inputs.electionTimeoutMs.certainty).toBe(
    'assumed',
  );
  await expect(modelLogs(name, omitted, '3')).rejects.toThrow('etcd takes a heartbeat interval');
  await expect(modelLogs(name, undefined, '100ms/2s')).rejects.toThrow(
    'The logs state an election timeout of 1.00 s',
  );
});

it('prices the distance to the members of a larger quorum', async () => {
  const zones =
    'nodes: 5, profile: etcd, zones: { nodes: { a: 3, b: 1, c: 1 }, roundTrips: { a: { b: 80ms, c: 80ms }, b: { c: 80ms } }, clients: a }';
  const model = await modelSteps(
    '{ transfer: n1 }, { kill: n3 }, { kill: n4 }, { kill: n5, for: 2s }',
    undefined,
    zones,
  );
  const saved = await computeWhatIf(
    { model, change: { nodes: 7 }, trials: 4 },
    { folder: folder.file('price') },
  );
  expect(saved?.result.changes[0]?.price).toMatch(/zone a.* 8\d\.\d ms instead of \d\.\d+ ms/);
});

it('keeps a removed member down although its process starts again', async () => {
  expect((await modelLogs('etcd-3.4-text-remove-leader')).logged?.inputs).toMatchObject({
    size: { certainty: 'known', value: 3 },
    faultsMs: [{ value: null }],
  });
});
