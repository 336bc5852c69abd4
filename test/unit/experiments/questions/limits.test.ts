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
  const limits = [{ id: 'leader-clients', parameters: [] }];
  expect(planRealRun(toPoints(ETCD, [1]), limits, () => true)).toMatchObject({
    trials: 6,
    system: 'etcd',
    checksLimit: true,
  });
  expect(
    planRealRun(toPoints('cluster: { nodes: 3, profile: X }', ['etcd', 'tikv']), limits, () => true)
      .checksLimit,
  ).toBe(false);
  expect(planRealRun(toPoints('cluster: { nodes: 3, groups: 10 }', [1]), [], () => true)).toBeNull();
});

it('does not invent the time of a real run for older results', () => {
  const points = toPoints(ETCD, [1]).map((point) => ({ ...point, simulatedMs: Number.NaN }));
  expect(formatRealRunSize(planRealRun(points, [], () => true))).toBe(
    '6 trials each, a few seconds per trial',
  );
});
