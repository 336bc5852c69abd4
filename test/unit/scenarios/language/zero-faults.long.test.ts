import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { listEvents } from '../../../outages/simulate-scenario.ts';

/** Simulates a failover during the fault, which is then healed by name. */
function simulate(fault?: string) {
  const failover = [{ after: '100ms to 200ms', kill: 'leader' }, { wait: 'leader elected' }];
  const steps = fault ? [parse(`{ ${fault}, as: swept }`), ...failover, { heal: 'swept' }] : failover;
  const cluster = { nodes: 3, profile: 'raft-paper' };
  return listEvents(
    { cluster, workload: { clients: 1, perSecond: 20 }, steps: [...steps, { after: '50ms', end: 'run' }] },
    1,
  );
}

it.each([
  'loss: { on: all, share: 0% }',
  'duplicate: { on: from leader, share: 0 }',
  'corrupt: { on: all, share: 0% }',
  'reorder: { on: all, share: 0%, by: 5ms }',
  'reorder: { on: all, share: 50%, by: 0ms }',
  'replay: { on: all, share: 0%, after: 5ms }',
  'replay: { on: all, share: 50%, after: 0ms }',
  'delay: { on: all, by: 0 }',
  'delay: { on: all, by: { normal: { mean: 0ms, deviation: 0ms } } }',
  'delay: { on: all, by: { pareto: { min: 0ms, shape: 2 } } }',
  'slowClose: { on: all, by: 0s }',
  'cpuStall: { node: leader, busy: 0ms, every: 1s }',
  'clockStep: { node: leader, by: 0 }',
  'clockStrobe: { node: all, by: 0ms, every: 10ms }',
  'clockDrift: { node: all, rate: 1 }',
  'slowDisk: { node: all, write: 0ms }',
  'slowRestore: { node: all, by: 0ms }',
  'pause: leader, for: 0s',
  'partition: { isolate: leader }, for: 0',
  'rate: { on: all, bytesPerSecond: 100 }, for: 0s',
])('lets the nodes and clients do the same with and without %s', async (fault) => {
  const [events, usual] = [await simulate(fault), await simulate()];
  expect(events.filter(({ source }) => source !== 'lab')).toEqual(
    usual.filter(({ source }) => source !== 'lab'),
  );
  expect(events.filter(({ kind }) => kind === 'fault-started')).toHaveLength(1);
});

it.each([
  'loss: { on: all, share: 0.1% }',
  'delay: { on: all, by: { normal: { mean: 0ms, deviation: 1ms } } }',
  'delay: { on: all, by: { uniform: { min: 0ms, max: 1ms } } }',
  'clockStep: { node: follower, by: -1ms }, for: 0s',
  'kill: follower, for: 0s',
])('injects %s', async (fault) => {
  expect((await simulate(fault)).filter(({ kind }) => kind === 'fault-started')).toHaveLength(2);
});
