import { expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

const TIMER_OFF = 'awaitLeader: false, options: { electionTimeoutMs: { min: 600000, max: 600000 } }';

const read = (steps: string, cluster = '', more = '') =>
  parseScenario(
    'a.yaml',
    `format: quorum-lab/scenario\nversion: 1\ntitle: x\ncluster: { nodes: 5, ${cluster} }\nsteps: [${steps}]\n${more}`,
  );

async function simulate(steps: string, cluster = '', overrides: { profile?: string } = {}) {
  const scenario = read(steps, cluster);
  const events: TraceEvent[] = [];
  const endsMs: number[] = [];
  const run = new VirtualTimeScenarioRun(
    {
      ...resolveClusterSetup(scenario, overrides),
      ...overrides,
      scenario,
      nodes: createInitialNodeIds(5),
      seed: 1,
      onStep: (_, __, toMs) => endsMs.push(toMs),
    },
    (event) => events.push(event),
  );
  const { performed } = await run.perform();
  expect(performed).toMatchObject({ failure: null, interrupted: false });
  expect(performed.met.filter(({ met }) => !met)).toEqual([]);
  return {
    events,
    lastStepMs: Math.round(endsMs.at(-1)! - endsMs.at(-2)!),
    totalMs: Math.round(endsMs.at(-1)! - endsMs[0]!),
  };
}

it.each([
  ['kill: leader', '', 2_000],
  ['kill: leader', 'profile: tikv', 60_000],
  ['options: { electionTimeoutMs: { min: 1000, max: 2000 } }', '', 6_000],
  ['campaign: n1', TIMER_OFF, 2_000],
  ['{ isolate: leader, for: 5s }, wait: 1s', '', 6_000],
  ['{ kill: leader, for: 5s }', '', 7_000],
  ['{ isolate: leader, for: 1h }, heal: all', '', 2_000],
  ['kill: leader, end: run', '', 0],
])('pauses at the end of %s %s', async (steps, cluster, pauseMs) => {
  expect((await simulate(steps, cluster)).lastStepMs).toBe(pauseMs);
});

it('leaves time for an election with the profile that the command line chooses', async () => {
  const { events } = await simulate('kill: leader', '', { profile: 'tikv' });
  expect(events.filter((one) => one.kind === 'role' && one.to === 'leader')).toHaveLength(2);
});

it('waits for a time, and still sees an election that happened meanwhile', async () => {
  expect((await simulate('kill: leader, wait: 2s, end: run')).totalMs).toBe(2_000);
  await simulate('kill: leader, wait: 2s, wait: leader elected');
});

it.each(['leader', 'follower', 'random'])('isolates another %s each time', async (target) => {
  const { events } = await simulate(
    `${`isolate: ${target}, `.repeat(3)} put: { key: a, value: b, outcome: not ok }`,
  );
  const links = events.flatMap((one) => (one.kind === 'fault-started' ? one.targets : []));
  expect(new Set(links).size).toBe(18);
});

it.each([
  ['perSecond: 20', 'wait: 1s', 8],
  ['perSecond: 100000', 'wait: 1s', 256],
  ['perSecond: 20, clients: 1', 'wait: 1s', 1],
  ['perSecond: 20', 'workload: { perSecond: 50 }', 8],
  ['perSecond: 20', 'workload: { clients: 0 }', 8],
  ['perSecond: 20', 'workload: { clients: 2 }', 0],
  ['keys: 1', 'wait: 1s', 0],
])('starts { %s } before %s with %i clients', (workload, steps, clients) => {
  expect(read(steps, '', `workload: { ${workload} }`).workload.clients).toBe(clients);
});

it('starts clients in a step that gives only a rate', async () => {
  await simulate('workload: { perSecond: 20 }, expect: [writesGoOn: { for: 1s, atLeast: 15 }]');
});

it('adds a node without waiting for a quorum', async () => {
  await simulate(`wait: 1s, clog: { on: to leader }, { add: { node: n6 }, awaited: false }, wait: n6 is up, heal: all,
    expect: [configuration: { voters: [n1, n2, n3, n4, n5], learners: [n6] }]`);
});

it('ends a wait on time in an idle cluster', async () => {
  const steps = 'wait: 50ms, expect: [noLeader: 1s], wait: no leader, end: run';
  expect((await simulate(steps, TIMER_OFF)).totalMs).toBe(1_000);
});

it('ends a wait at the event that the previous step caused, even if the next task is seconds away', async () => {
  const timersOff =
    'awaitLeader: false, options: { heartbeatMs: 300000, electionTimeoutMs: { min: 600000, max: 600000 } }';
  const steps = `campaign: n1, wait: n1 is leader, kill: n3, { after: 1s, restart: n3 }, wait: n3 is connected, end: run`;
  const { events } = await simulate(steps, timersOff);
  expect(events.at(-1)!.atNs / 1e9).toBeCloseTo(1, 1);
});

it.each(['n3', '$old'])('heals only the isolation of %s by that name', async (node) => {
  const { events } = await simulate(`let: { $old: n3 }, isolate: n2, isolate: ${node}, heal: ${node}`);
  expect(events.flatMap((one) => (one.kind === 'fault-ended' ? one.fault : []))).toEqual(['f2']);
  expect(() => read(`let: { $old: n3 }, kill: ${node}, heal: ${node}`)).toThrow('ends only an earlier');
});

it.each([
  'kill: follower, kill: follower, { add: { node: n6, as: voter, start: false }, within: 1s, timesOut: true }',
  'kill: follower, add: { node: n6 }, wait: 1s, kill: follower, kill: follower, kill: follower',
])('does not finish a removal without a quorum after %s', async (before) => {
  await simulate(`wait: 1s, ${before}, { remove: n6, within: 1s, timesOut: true }`);
});
