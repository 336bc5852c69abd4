/** Latency runs from when an operation was due in everything that draws or lists it. */
import { expect, it } from 'vitest';
import { loadWritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import { formatOperationLatency } from '../../../src-main/explain/writes/operation-latency.ts';
import { layOutWaterfall } from '../../../src-main/explain/writes/waterfall.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

const cluster = { nodes: 3, profile: 'etcd' };

it('gives one latency in the sentence, the chart, the bars and the waterfall', async () => {
  const scenario = {
    cluster: { nodes: 3 },
    workload: { clients: 4, perSecond: 50 },
    steps: [
      { after: '1s', slowDisk: { node: 'all', write: '60ms' }, for: '4s' },
      { after: '6s', end: 'run' },
    ],
  };
  await queryScenario(scenario, 1, async (ask) => {
    const [slowdown] = (await loadIncidents(ask)).slowdowns;
    const { fromNs, toNs, duringMs, answerMs } = slowdown;
    expect(duringMs).toBeGreaterThan(3 * answerMs);
    const expectNear = (ms: number): void => expect(Math.abs(ms / duringMs - 1)).toBeLessThan(0.1);

    const { buckets } = await ask('operationBuckets', { fromNs, toNs, buckets: 1 });
    expectNear(buckets[0].p50Ms);
    const { typical } = await ask('latencyParts', { fromNs, toNs });
    expectNear(typical.meanNs / 1e6);
    expect(typical.parts[0].part).toBe('client-queue');
    expect(typical.parts.reduce((sum, { ns }) => sum + ns, 0)).toBeCloseTo(typical.meanNs, 0);

    const { operation } = await ask('operationAtQuantile', { fromNs, toNs, quantile: 0.5, writesOnly: true });
    expect((operation.completedNs - operation.dueNs) / 1e6).toBe(buckets[0].p50Ms);
    expect(formatOperationLatency(operation)).toMatch(/ \(.* waiting for a free client\)$/);
    const rows = layOutWaterfall(await ask('operationStory', { id: operation.id })).rows;
    const path = rows.filter(({ isOnPath }) => isOnPath);
    expect(path.reduce((sum, { text }) => sum + Number.parseFloat(text), 0)).toBeCloseTo(buckets[0].p50Ms, 0);

    const { operation: ringed } = await ask('operationAtQuantile', {
      fromNs,
      toNs,
      quantile: 0.5,
      writesOnly: true,
      byInvocation: true,
    });
    expect((ringed.completedNs - ringed.dueNs) / 1e6).toBe(duringMs);
    const measured = await ask('latencyParts', { fromNs: 0, toNs: 1e12, measuredOnly: true });
    expect(measured.acknowledged).toBe((await ask('clientMeasures', {})).writes.acknowledged);
    expect((await loadWritesAnswer(ask)).sentence.match(/cluster typically answered/g)).toHaveLength(1);
  });
});

it('compares a slowdown with the usual latency, and not with the queue that it left behind', async () => {
  const scenario = {
    cluster,
    steps: [
      { delay: { on: 'all', by: '100ms' }, for: '5s' },
      { workload: { clients: 1, perSecond: 50 } },
      { after: '6s', end: 'run' },
    ],
  };
  const { slowdowns } = await queryScenario(scenario, 1, (ask) => loadIncidents(ask));
  expect(slowdowns).toMatchObject([{ answerMs: expect.closeTo(202, -1), beforeMs: expect.closeTo(2, -1) }]);
});

it('has one row for applying and replying, although a sync interrupts them', () => {
  const legs = [
    ['request', 'to-and-from-leader', 0, 1],
    ['store', 'leader-disk', 1, 100],
    ['apply', 'apply', 100, 100.1],
    ['apply', 'leader-disk', 100.1, 200],
    ['apply', 'apply', 200, 200.5],
    ['reply', 'to-and-from-leader', 200.5, 201],
  ].map(([step, part, from, to]) => ({ step, part, node: 'n1', fromNs: from * 1e6, toNs: to * 1e6 }));
  const operation = { dueNs: 0, invokedNs: 0, completedNs: 201e6, outcome: 'ok' };
  expect(layOutWaterfall({ operation, legs, meanwhile: [] }).rows.map(({ label }) => label)).toEqual([
    'To the leader, n1',
    "n1's disk, this entry",
    "n1's disk, queued syncs before applying",
    'Apply and reply',
  ]);
});
