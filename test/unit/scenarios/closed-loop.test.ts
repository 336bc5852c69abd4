import { expect, it } from 'vitest';
import { createWorkloadOnlyScenario } from '../../../src-main/scenarios/forking/fork-steps.ts';
import { generateScenarioFromRun } from '../../../src-main/scenarios/generate-scenario.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { getVocabulary } from '../../../src-main/trace/model/protocols/protocols.ts';
import { describeCommand } from '../../../src-main/trace/wording/describe-command.ts';
import { formatScenario, listEvents } from '../../outages/simulate-scenario.ts';

const cluster = { nodes: 3 };
const END = { after: '300ms', end: 'run' };

/** Returns the times of a single client's operations. */
function listOperations(events: readonly TraceEvent[]): { fromMs: number; toMs: number }[] {
  const listMs = (kind: string): number[] =>
    events.filter((event) => event.kind === kind).map(({ atNs }) => atNs / 1e6);
  const invokedMs = listMs('invoke');
  return listMs('complete').map((toMs, at) => ({ fromMs: invokedMs[at]!, toMs }));
}

function listPausesMs(events: readonly TraceEvent[]): number[] {
  const operations = listOperations(events);
  return operations.slice(1).map(({ fromMs }, at) => fromMs - operations[at]!.toMs);
}

function listWorkloads(events: readonly TraceEvent[]): object[] {
  return events.flatMap((event) =>
    event.kind === 'operator' && event.command.kind === 'workload' ? [event.command] : [],
  );
}

it.each([
  ['Raft', cluster, undefined, 0],
  ['Paxos', { ...cluster, protocol: 'paxos' }, undefined, 0],
  ['basic Paxos', { ...cluster, protocol: 'basic-paxos' }, undefined, 0],
  ['a pause of zero', cluster, '0ms', 0],
  ['a pause', cluster, '5ms', 5],
])('one client obeys Little’s law with %s', async (_, given, pause, pauseMs) => {
  const operations = listOperations(
    await listEvents({ cluster: given, workload: { clients: 1, pause }, steps: [END] }, 1),
  );
  const latencyMs = operations.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0) / operations.length;
  const clients = (operations.length / 300) * (latencyMs + pauseMs);
  expect(clients).toBeGreaterThan(0.9);
  expect(clients).toBeLessThan(1.1);
});

it('draws each pause from its range', async () => {
  const workload = { clients: 1, pause: '2ms to 12ms' };
  const steps = [{ after: '1s', end: 'run' }];
  const pausesMs = listPausesMs(await listEvents({ cluster, workload, steps }, 1));
  expect([Math.floor(Math.min(...pausesMs)), Math.ceil(Math.max(...pausesMs))]).toEqual([2, 12]);
});

it('pauses with many groups too', async () => {
  const fields = {
    cluster: { ...cluster, groups: 2 },
    workload: { clients: 1, pause: '20ms' },
    steps: [END],
  };
  const pausesMs = listPausesMs(await listEvents(fields, 1));
  expect(pausesMs.length).toBeGreaterThan(2);
  expect(Math.min(...pausesMs)).toBeCloseTo(20);
});

it('does not spin while no node accepts an operation', async () => {
  const fields = { cluster, patience: '1ms', workload: { clients: 1 }, steps: [{ kill: 'all' }, END] };
  const pausesMs = listPausesMs(await listEvents(fields, 1));
  expect(pausesMs.length).toBeGreaterThan(0);
  expect(Math.min(...pausesMs)).toBeCloseTo(20);
});

it('ends a long pause when a step changes it, and never starts that client twice', async () => {
  const steps = [{ after: '10ms', workload: { clients: 1, pause: '5ms' } }, END];
  const events = await listEvents({ cluster, workload: { clients: 1, pause: '200ms' }, steps }, 1);
  const pausesMs = listPausesMs(events);
  expect(pausesMs.length).toBeGreaterThan(35);
  expect(new Set(pausesMs.map(Math.round))).toEqual(new Set([5]));
});

it('inherits the pause unless a step sets a rate or another pause, also in the scenario that repeats the run', async () => {
  const changes = [{ clients: 2 }, { clients: 1, perSecond: 50 }, { clients: 1, pause: 0 }];
  const steps = [...changes.map((workload) => ({ after: '10ms', workload })), { end: 'run' }];
  const events = await listEvents({ cluster, workload: { clients: 1, pause: '500us to 1s' }, steps }, 1);
  const own = { kind: 'workload', clients: 1, keys: 100, valueBytes: 128, readRatio: 0 };
  const pauseMs = { min: 0.5, max: 1_000 };
  const recorded = listWorkloads(events);
  expect(recorded).toEqual([
    { ...own, pauseMs },
    { ...own, clients: 2, pauseMs },
    { ...own, perSecond: 50 },
    own,
  ]);
  expect(describeCommand(recorded[0]!, getVocabulary('raft'))).toContain(
    '1 client with a pause of 0.5 to 1000 ms',
  );

  const info = {
    title: 'Paused',
    nodes: ['n1', 'n2', 'n3'],
    profile: 'raft-paper',
    durationNs: 1e9,
    seed: 1,
  };
  const again = parseScenario('again.yaml', generateScenarioFromRun({ info, options: {}, events }));
  const pauses = again.steps.flatMap(({ workload }) => (workload ? [workload.pause] : []));
  expect(pauses).toEqual([pauseMs, pauseMs, undefined, undefined]);
});

it('lets the pause of a step replace the rate of the scenario', async () => {
  const steps = [{ workload: { clients: 1, pause: '3ms' } }, { end: 'run' }];
  const events = await listEvents({ cluster, workload: { clients: 1, perSecond: 10 }, steps }, 1);
  expect(listWorkloads(events)[1]).toMatchObject({ pauseMs: { min: 3, max: 3 } });
  expect(listWorkloads(events)[1]).not.toHaveProperty('perSecond');
});

it('keeps the pause in a fork on real processes', () => {
  const pauseMs = { min: 7, max: 7 };
  const text = createWorkloadOnlyScenario('Fork', { clients: 2, pauseMs }, 100);
  expect(parseScenario('fork.yaml', text).workload.pause).toEqual(pauseMs);
});

it.each([
  [{ perSecond: 10, pause: '5ms' }, 'a workload has either perSecond or pause'],
  [{ pause: 5 }, 'include a unit'],
  [{ pause: '-5ms' }, 'is negative'],
  [{ pause: '12ms to 2ms' }, 'the lower bound must not be greater than the upper bound'],
  [{ pause: '2 heartbeats' }, 'is not a valid duration'],
  [{ pause: { min: '2ms', max: '12ms' } }, 'a range such as 2ms to 12ms'],
])('rejects %j', (fields, message) => {
  const workload = { clients: 1, ...fields };
  for (const scenario of [{ workload, steps: [END] }, { steps: [{ workload }, END] }])
    expect(() => parseScenario('bad.yaml', formatScenario({ cluster, ...scenario }))).toThrow(message);
});
