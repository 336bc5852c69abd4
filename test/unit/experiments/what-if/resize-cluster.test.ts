import { expect, it } from 'vitest';
import { resizeCluster } from '../../../../src-main/experiments/what-if/resize-cluster.ts';
import { readDraft, validateDraft } from '../../../../src-main/experiments/what-if/scenario-draft.ts';
import { readLinks } from '../../../../src-main/experiments/what-if/step-links.ts';
import { recordStepFaults } from '../../../../src-main/experiments/what-if/record-step-faults.ts';
import { writeScenario } from './models.ts';

async function resize(steps: string, size = 5, cluster?: string) {
  const original = { ...readDraft(writeScenario(steps, cluster)), workload: undefined };
  const { draft, names, notes } = resizeCluster(
    original,
    { n1: 'fir' },
    size,
    await recordStepFaults(original),
  );
  expect(validateDraft(draft).cluster.nodes).toBe(size);
  return { draft, steps: draft.steps.slice(0, -1), cluster: draft.cluster, names, note: notes.join(' ') };
}

/** Runs the resized scenario, and returns how many seconds each fault on a node lasts. */
async function listSeconds(node: string, ...request: Parameters<typeof resize>) {
  const faults = await recordStepFaults((await resize(...request)).draft);
  return faults
    .filter(({ targets }) => targets[0] === node)
    .map(({ durationMs }) => Math.round(durationMs / 1_000));
}

it.each([
  ['an isolated member', '[between n1 and n2, between n1 and n3]', 8],
  ['a deaf member', '[n2>n1, n3>n1]', 4],
  ['one broken link', '[between n1 and n3]', 2],
  ['all links', '[between n1 and n2, between n1 and n3, between n2 and n3]', 20],
])('extends the links of %s', async (_, links, count) => {
  expect(readLinks((await resize(`{ partition: { links: ${links} } }`)).steps[0]!)).toHaveLength(count);
});

it('puts new members on the larger side of a partition', async () => {
  expect((await resize('{ partition: { groups: [[n2, n3], [n1]] } }')).steps).toEqual([
    { partition: { groups: [['n2', 'n3', 'n4', 'n5'], ['n1']] } },
  ]);
});

it.each([
  [
    '{ kill: n1 }, { stop: n2 }, { kill: n3 }, { after: 2s, restart: n3 }, { after: 1s, restart: n1 }, { after: 1s, restart: n2 }',
    [3],
  ],
  [
    '{ pause: n1, for: 1s }, { pause: n2, as: paused }, { pause: n3 }, { after: 2s, heal: paused }, { after: 1s, resume: n3 }',
    [2],
  ],
  [
    '{ parallel: [[{ pause: n1, for: 2s }], [{ pause: n2, for: 2s }], [{ pause: n3, for: 2s }]] }, { after: 2s, say: Over }',
    [2],
  ],
  [
    '{ repeat: { times: 2, steps: [{ pause: n1 }, { pause: n2 }, { pause: n3 }, { after: 1s, resume: all }] } }',
    [1, 1],
  ],
  ['{ pause: follower }, { pause: follower }, { pause: leader }, { after: 2s, heal: all }', [2]],
  ['{ pause: n1, for: 1s }, { wait: n1 is paused }, { pause: n2, for: 1s }, { pause: n3, for: 1s }', [1]],
  ['{ bitRot: n1 }, { bitRot: n2 }, { bitRot: n3 }, { after: 2s, heal: all }', [2]],
  ['{ pause: all, for: 1s }', [1]],
  ['{ kill: all }, { after: 1s, restart: killed }', [1]],
  ['{ kill: all }, { after: 1s, restart: n1 }, { restart: n2 }', [1]],
  ['{ kill: n1 }, { slowApply: n2 }, { slowApply: n3 }', [1]],
])('gives new members the median of a fault that all members had: %s', async (steps, seconds) => {
  expect(await listSeconds('n5', steps)).toEqual(seconds);
});

it.each([
  ['{ slowDisk: { node: X, write: 3s }, for: 6s }', '{ slowDisk: { node: n3, write: 2ms }, for: 6s }'],
  ['{ kill: X, for: 10s }', '{ kill: n3, for: 100ms }'],
])('gives new members the fault of a node that hardly had %s, in any order', async (severe, mild) => {
  const others = ['n1', 'n2'].map((node) => severe.replace('X', node));
  for (const at of [0, 1, 2])
    expect(
      (await resize(`${others.toSpliced(at, 0, mild).join()}, { after: 11s, say: Over }`)).note,
    ).toContain('the same as n3');
});

it.each([
  '{ kill: n1 }, { restart: n1 }, { kill: n2 }, { kill: n3 }',
  '{ kill: n1 }, { restart: killed }, { kill: n2 }, { kill: n3 }',
  '{ kill: n1, for: 1s }, { after: 2s, kill: n2, for: 1s }, { after: 2s, kill: n3, for: 1s }',
])('spares new members from faults that came in turn: %s', async (written) => {
  const { steps, note } = await resize(written);
  expect(JSON.stringify(steps)).not.toContain('n4');
  expect(note).toContain('whatever hit fir, n2 and n3 would have spared');
});

it('places new members as the planner does, and none in the zone of the clients', async () => {
  const zones =
    'zones: { nodes: { a: 2, b: 1, c: 0 }, roundTrips: { a: { b: 9ms, c: 9ms }, b: { c: 9ms } }, clients: c }';
  expect(
    (await resize('{ kill: n1 }', 5, `nodes: 3, profile: etcd, ${zones}`)).cluster['zones'],
  ).toMatchObject({
    nodes: { a: ['n1', 'n2', 'n4'], b: ['n3', 'n5'], c: [] },
  });
});

const TWO_ZONES =
  'nodes: 3, profile: etcd, zones: { nodes: { a: 2, b: 1 }, roundTrips: { a: { b: 9ms } }, clients: b }';

it.each([
  ['n2', [1]],
  ['n3', []],
])('gives a new member the fault of its whole zone, with n1 and %s down', async (other, seconds) => {
  const steps = `{ kill: n1 }, { kill: ${other} }`;
  expect([
    await listSeconds('n4', steps, 5, TWO_ZONES),
    await listSeconds('n5', steps, 5, TWO_ZONES),
  ]).toEqual([seconds, []]);
});

it('cuts a new member off with its zone', async () => {
  expect((await resize('{ partition: { groups: [[n1, n2], [rest]] } }', 5, TWO_ZONES)).steps).toEqual([
    { partition: { groups: [['n1', 'n2', 'n4'], ['rest']] } },
  ]);
});

it('removes unaffected members, and keeps the names of the others', async () => {
  const five = 'nodes: 5, profile: etcd';
  const { steps, names } = await resize(
    '{ partition: { groups: [[n4], [n1, n2, n3, n5]] } }, { kill: n5 }',
    3,
    five,
  );
  expect(steps).toEqual([{ partition: { groups: [['n2'], ['n1', 'n3']] } }, { kill: 'n3' }]);
  expect(names).toEqual({ n1: 'fir', n2: 'n4', n3: 'n5' });
  await expect(resize('{ kill: n4 }, { kill: n5 }', 1, five)).rejects.toThrow('involves 2 nodes');
});

it('reads no members from captions, keys, values or aliases, and renames none there', async () => {
  const { steps } = await resize(
    `{ let: { $n3: n3 } }, { when: n3 is up, put: { key: n2, value: n3, node: n3 }, caption: 'n1 and n2 wait for n3' }`,
    1,
  );
  expect(steps).toEqual([
    { let: { $n3: 'n1' } },
    { when: 'n1 is up', put: { key: 'n2', value: 'n3', node: 'n1' }, caption: 'n1 and n2 wait for n3' },
  ]);
});

it('removes the members that had the mildest form of a common fault', async () => {
  const steps =
    '{ pause: n1, as: a }, { pause: n2 }, { pause: n3 }, { after: 1s, heal: a }, { resume: n3 }, { after: 1s, resume: n2 }';
  expect(await listSeconds('n1', steps, 1)).toEqual([2]);
});

it.each([
  '{ partition: { isolate: X } }',
  '{ partition: { groups: [[X], [Y, Z]] } }',
  '{ loss: { on: from X, share: 100% } }',
  '{ clog: { on: [Y>X, Z>X] } }',
])('cuts all links of a larger cluster if each member had %s', async (step) => {
  const steps = [0, 1, 2].map((at) =>
    step.replaceAll(/[XYZ]/g, (name) => `n${(('XYZ'.indexOf(name) + at) % 3) + 1}`),
  );
  const { draft, note } = await resize(steps.join());
  expect(new Set((await recordStepFaults(draft)).flatMap(({ targets }) => targets)).size).toBe(20);
  expect(note).toMatch(/the same as n2\.$/);
});

it('keeps every side of a partition in a smaller cluster', async () => {
  const { steps } = await resize(
    '{ partition: { groups: [[n1, n2], [n3, n4], [n5]] } }',
    3,
    'nodes: 5, profile: etcd',
  );
  expect(steps).toEqual([{ partition: { groups: [['n1'], ['n3'], ['n2']] } }]);
});
