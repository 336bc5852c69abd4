import { expect, it } from 'vitest';
import { findLimits } from '../../../../src-main/experiments/limits/find-limits.ts';
import { planRealRun } from '../../../../src-main/experiments/limits/plan-real-run.ts';
import { readScenarioFacts } from '../../../../src-main/experiments/limits/scenario-facts.ts';
import { formatRealRunSize } from '../../../../src-main/experiments/model/real-run.ts';
import { getMeasureSummary } from '../../../../src-main/experiments/results/outcome.ts';

/** Each value replaces X in the scenario. */
const toPoints = (scenario, values, median = 1_000) =>
  values.map((x) => ({
    labels: { x },
    facts: readScenarioFacts(`{ ${scenario.replaceAll('X', x)} }`),
    median,
    trials: 10,
    simulatedMs: 2_000,
  }));

const ETCD = 'cluster: { nodes: 3, profile: etcd }';
const CONSUL = 'cluster: { nodes: 3, profile: consul, options: { syncsPerAppend: X } }';
const SLOW_DISKS = 'steps: [{ slowDisk: { node: all, write: 10ms } }]';
const RATE = 'workload: { perSecond: 50 }';
const DELAY = '{ delay: { on: all, by: 10ms } }';
const SLOW_FOLLOWER = 'steps: [{ slowDisk: { node: follower, write: X } }]';

it.each([
  ['writeLatency', 'workload: { perSecond: X }', [10, 100], ['cpu-time']],
  ['writeLatency', 'steps: [{ repeat: { steps: [{ workload: { clients: X } }] } }]', [1, 8], ['cpu-time']],
  ['writeLatency', `cluster: { nodes: X }, ${RATE}`, [3, 5], ['cpu-time']],
  [
    'writeLatency',
    'workload: { perSecond: 5000 }, steps: [{ loss: { on: all, share: X } }]',
    [0, '1%'],
    ['cpu-time', 'packet-loss'],
  ],
  ['readLatency', `cluster: { options: { reads: X } }, ${RATE}`, ['log', 'lease'], ['cpu-time']],
  ['readLatency', `cluster: { options: { reads: X } }, ${RATE}, steps: [${DELAY}]`, ['log', 'lease'], []],
  ['writeLatency', 'workload: { perSecond: 50, clients: X }', [8, 64], []],
  ['writeLatency', `${ETCD}, ${RATE}, steps: [{ delay: { on: all, by: X } }]`, ['1ms', '9ms'], []],
  ['election', 'cluster: { nodes: X }', [3, 5], []],
  ['messagesPerCommand', 'cluster: { nodes: X }, workload: { clients: X }', [3, 5], []],
  ['writeLatency', 'workload: { clients: 4, valueBytes: X }', [16, 1_024], ['bytes']],
  ['bytesPerCommand', 'workload: { clients: 4, valueBytes: X }', [16, 65_536], []],
  ['throughput', `workload: { clients: X }, steps: [${DELAY}]`, [256], []],
  ['writeLatency', `${ETCD}, ${RATE}, ${SLOW_FOLLOWER}`, [0, '200ms'], ['leader-clients']],
  [
    'writeLatency',
    `${ETCD}, workload: { perSecond: 50, sendTo: leader }, ${SLOW_FOLLOWER}`,
    [0, '200ms'],
    [],
  ],
  ['writeLatency', `${RATE}, ${SLOW_FOLLOWER}`, [0, '200ms'], []],
  ['election', `${ETCD}, steps: [{ X: leader }]`, ['kill', 'stop'], ['graceful-stop']],
  ['election', `${ETCD}, steps: [{ transfer: n1 }, { stop: X }]`, ['n1'], ['graceful-stop']],
  ['election', `${ETCD}, steps: [{ transfer: follower }, { stop: X }]`, ['$old'], []],
  ['election', 'steps: [{ stop: X }]', ['leader'], []],
  ['unavailable', 'cluster: { nodes: X }, steps: [{ nemesis: { for: 9s } }]', [3, 4], ['intact-majority']],
  ['unavailable', 'steps: [{ nemesis: { for: X } }]', ['1s', '9s'], []],
  ['downtime', 'patience: X', ['50ms', '1s'], ['quick-retries']],
  ['catchUp', `${RATE}, steps: [{ kill: X }]`, ['follower'], ['later-writes']],
  [
    'throughput',
    `cluster: { nodes: X }, ${RATE}, steps: [{ rate: { on: all } }]`,
    [3, 5],
    ['separate-links', 'cpu-time'],
  ],
  ['election', 'cluster: { profile: X }', ['etcd', 'tikv-documented'], ['uncompared-profile']],
  ['writeLatency', `${CONSUL}, ${SLOW_DISKS}`, [2, 1], ['log-store']],
  ['writeLatency', `${CONSUL}, ${SLOW_DISKS}`, [1], []],
  ['writeLatency', `${CONSUL}, steps: [${DELAY}]`, [2], []],
  ['detection', `${CONSUL}, ${SLOW_DISKS}`, [2], []],
  ['writeLatency', `${ETCD}, ${SLOW_DISKS}`, [2], []],
  ['leaderChanges', 'steps: [{ loss: { on: all, share: X } }]', ['1%', '30%'], ['packet-loss']],
  ['leaderChanges', 'steps: [{ fault: { type: loss, share: X } }]', [0.1], ['packet-loss']],
  ['leaderChanges', 'steps: [{ loss: { on: all, share: X } }]', [0, '100%'], []],
  ['leaderChanges', 'steps: [{ loss: { on: all, share: X, messages: RequestVote } }]', ['5%'], []],
])('%s in "%s" for %o has the limits %o', (measure, scenario, values, ids) => {
  const limits = findLimits(
    toPoints(scenario, values),
    getMeasureSummary(measure, { points: [], names: {} }),
  );
  expect(limits.map(({ id }) => id)).toEqual(ids);
});

it('repeats an experiment on the system that has the missing behaviour, unless it needs the simulation', () => {
  const limits = [{ id: 'graceful-stop', parameters: [] }];
  expect(planRealRun(toPoints(ETCD, [1]), limits)).toMatchObject({
    trials: 6,
    system: 'etcd',
    checksLimit: true,
  });
  expect(
    planRealRun(toPoints('cluster: { nodes: 3, profile: X }', ['etcd', 'tikv']), limits).checksLimit,
  ).toBe(false);
  expect(planRealRun(toPoints('cluster: { nodes: 3, groups: 10 }', [1]), [])).toBeNull();
});

it('does not invent the time of a real run for older results', () => {
  const points = toPoints(ETCD, [1]).map((point) => ({ ...point, simulatedMs: Number.NaN }));
  expect(formatRealRunSize(planRealRun(points, []))).toBe('6 trials each, a few seconds per trial');
});
