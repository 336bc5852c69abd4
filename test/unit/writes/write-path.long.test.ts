import { expect, it } from 'vitest';
import { findDominantPart } from '../../../src-main/explain/writes/dominant-part.ts';
import { layOutWaterfall } from '../../../src-main/explain/writes/waterfall.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';
import { coversWrite } from '../../writes/plant-delay.ts';

const slowDisk = (node, write = '40ms') => ({ slowDisk: { node, write } });
const put = { put: { key: 'lamp', value: 'on' } };
const msOf = ({ legs }, part) =>
  legs.filter((leg) => leg.part === part).reduce((ms, { fromNs, toNs }) => ms + (toNs - fromNs) / 1e6, 0);

/** Runs the steps with n1 as the leader, and follows the slowest write. */
function follow(steps, { cluster, ...fields } = {}) {
  const scenario = {
    cluster: { nodes: 3, profile: 'etcd', ...cluster },
    ...fields,
    steps: [
      { transfer: 'n1' },
      { wait: 'n1 is leader' },
      { after: '200ms', ...put },
      ...steps,
      { after: '1s', end: 'run' },
    ],
  };
  return queryScenario(scenario, 1, async (ask) => {
    // These tests are about the cluster's part of the path.
    const parts = await ask('latencyParts', { fromNs: 0, toNs: 1e12, answerOnly: true });
    const { id } = parts.unacknowledged.writes[0] ?? parts.slowestWrites[0];
    const { operation, ...path } = await ask('operationStory', { id });
    const story = { ...path, operation: { ...operation, dueNs: operation.invokedNs } };
    const { sentence, rows } = layOutWaterfall(story);
    expect(coversWrite(story)).toBe(true);
    expect(coversWrite({ ...story, legs: rows.filter(({ isOnPath }) => isOnPath) })).toBe(true);
    return { ...story, sentence, rows, labels: rows.map(({ label }) => label) };
  });
}

it('follows the follower that completed the quorum, and sets the others aside', async () => {
  const write = await follow(
    [slowDisk('n2', '20ms'), slowDisk('n3', '192ms'), slowDisk('n4', '239ms'), { kill: 'n5' }, put],
    { cluster: { nodes: 5 } },
  );
  expect(write.sentence).toMatch(/^This write spent 19\d of its 19\d ms waiting for the disk of n3$/);
  expect(write.labels.slice(0, 5)).toEqual([
    'To the leader, n1',
    'To n3',
    "n3's disk, this entry",
    'Back to n1, which commits',
    'Apply and reply',
  ]);
  expect(write.meanwhile.map(({ node, outcome }) => `${node} ${outcome}`)).toEqual([
    'n1 early',
    'n2 early',
    'n4 late',
    'n5 down',
  ]);
});

it('uses the quorum of the current configuration', async () => {
  const write = await follow([{ demote: 'n2' }, { after: '200ms', ...slowDisk('n3') }, put]);
  expect(write.sentence).toContain('the disk of n3');
  expect(write.meanwhile.map(({ node }) => node)).toEqual(['n1']);
});

it.each(['etcd', 'tikv', 'consul'])(
  "gives all waiting for a busy leader's disk to that disk, with the profile %s",
  async (profile) => {
    const write = await follow([slowDisk('n1')], {
      cluster: { profile },
      workload: { clients: 8, perSecond: 80 },
    });
    expect(write.sentence).toContain('waiting for the disk of the leader, n1');
    expect(write.labels).toContain("n1's disk, busy with earlier entries");
    expect(msOf(write, 'apply')).toBe(0);
  },
);

it('follows flow control back to the disk that held the earlier messages', async () => {
  const write = await follow([slowDisk('n1')], {
    cluster: { profile: 'vault' },
    workload: { clients: 16, perSecond: 100 },
  });
  expect(write.sentence).toContain('the disk of the leader');
  expect(msOf(write, 'send-queue') + msOf(write, 'unknown')).toBeLessThan(10);
});

it('does not blame a busy disk for a stopped state machine', async () => {
  const write = await follow([slowDisk('n1', '5ms'), { slowApply: 'n1', for: '200ms' }], {
    workload: { clients: 40, perSecond: 200 },
  });
  expect(write.sentence).toContain('waiting for n1 to apply committed entries');
});

it.each([
  ['from n1', 'n2'],
  ['to n1', 'n1'],
])('counts the wait after a message %s was lost as a resend', async (on, receiver) => {
  const write = await follow([{ kill: 'n3' }, { loss: { on, share: '99%' }, for: '5ms' }, put]);
  expect(write.labels).toContain(`Waiting to be resent to ${receiver}`);
  expect(msOf(write, 'follower') + msOf(write, 'in-transit')).toBeLessThan(3);
});

it('includes the wait for a new leader', async () => {
  const write = await follow(
    [slowDisk('all', '192ms'), { partition: { isolate: 'n1' } }, put, { after: '3s', heal: 'all' }],
    { cluster: { nodes: 5 } },
  );
  expect(msOf(write, 'no-leader')).toBeGreaterThan(900);
  expect(write.rows.find(({ label }) => label.endsWith('disk, this entry')).text).toMatch(/^19[23]\.\d ms$/);
  expect(msOf(write, 'unknown')).toBe(0);
});

it('lists the committed entry after many retries at an isolated leader', async () => {
  const write = await follow([{ partition: { isolate: 'n1' } }, { pause: 'n2', for: '7s' }, put], {
    cluster: { options: { checkQuorum: false } },
  });
  expect(write.entries.map(({ moments }) => moments.some(({ stage }) => stage === 'committed'))).toEqual([
    false,
    true,
  ]);
});

it.each(['n1', 'n2'])('gives a pause of %s to that node', async (node) => {
  const write = await follow([{ kill: 'n3' }, { pause: node, for: '120ms' }, put]);
  expect(write.sentence).toContain(`waiting for ${node}, which was paused`);
});

it('does not choose between a link and a stalling CPU', async () => {
  const write = await follow([{ cpuStall: { node: 'n1', busy: '80ms', every: '100ms' } }], {
    workload: { clients: 4, perSecond: 40 },
  });
  expect(write.sentence).toContain('in transit, or waiting for n1, whose CPU was stalling');
});

it('ignores stalls that are too short to explain the wait', async () => {
  const write = await follow([
    { cpuStall: { node: 'n1', busy: '1ms', every: '500ms' } },
    slowDisk('n1'),
    put,
  ]);
  expect(write.sentence).toContain('the disk of the leader');
});

it('shows what a write without an answer waited for', async () => {
  const write = await follow([{ slowApply: 'n1' }, { after: '12s', say: 'over' }], {
    workload: { clients: 1, perSecond: 5 },
  });
  expect(write.sentence).toMatch(/^This write was not acknowledged/);
  expect(write.labels).toContain('Until n1 has applied it');
});

it.each([
  ['raft', 'get'],
  ['paxos', 'put'],
])('has no path for %s and %s', (protocol, call) =>
  queryScenario(
    {
      cluster: { nodes: 3, protocol, profile: 'etcd' },
      steps: [put, { get: { key: 'lamp', read: 'log' } }, { end: 'run' }],
    },
    1,
    async (ask) => {
      const { operations } = await ask('operations', { fromNs: 0, toNs: 1e12, limit: 10 });
      const story = await ask('operationStory', { id: operations.find((one) => one.call === call).id });
      expect(story.moments).not.toEqual([]);
      expect(layOutWaterfall(story)).toBeNull();
    },
  ),
);

it.each([
  [{ 'leader-disk': 80, 'in-transit': 20 }, 'leader-disk'],
  [{ 'leader-disk': 79, 'in-transit': 21 }, undefined],
  [{ 'send-queue': 40, 'in-transit': 50, apply: 10 }, 'in-transit'],
  [{ 'to-and-from-leader': 99, apply: 1 }, undefined],
  [{ 'leader-disk': 50, 'follower-disk': 40, apply: 10 }, 'leader-disk'],
  [{ unknown: 99, apply: 1 }, undefined],
])('names the dominant part of %o as %s', (times, expected) => {
  const parts = Object.entries(times).map(([part, ns]) => ({ part, ns, nodes: ['n1'] }));
  expect(findDominantPart(parts)?.part).toBe(expected);
});
