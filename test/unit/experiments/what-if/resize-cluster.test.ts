import { expect, it } from 'vitest';
import { resizeCluster } from '../../../../src-main/experiments/what-if/resize-cluster.ts';
import { readDraft, validateDraft } from '../../../../src-main/experiments/what-if/scenario-draft.ts';
import { readLinks } from '../../../../src-main/experiments/what-if/step-links.ts';
import { writeScenario } from './models.ts';

function resize(steps: string, size = 5, cluster?: string) {
  const { draft, names, notes } = resizeCluster(
    readDraft(writeScenario(steps, cluster)),
    { n1: 'fir' },
    size,
  );
  expect(validateDraft(draft).cluster.nodes).toBe(size);
  return { steps: draft.steps.slice(0, -1), cluster: draft.cluster, names, note: notes.join(' ') };
}

it.each([
  ['an isolated member', '[between n1 and n2, between n1 and n3]', 8],
  ['a deaf member', '[n2>n1, n3>n1]', 4],
  ['one broken link', '[between n1 and n3]', 2],
  ['all links', '[between n1 and n2, between n1 and n3, between n2 and n3]', 20],
])('extends the links of %s', (_, links, count) => {
  expect(readLinks(resize(`{ partition: { links: ${links} } }`).steps[0]!)).toHaveLength(count);
});

it('puts new members on the larger side of a partition', () => {
  expect(resize('{ partition: { groups: [[n2, n3], [n1]] } }').steps).toEqual([
    { partition: { groups: [['n2', 'n3', 'n4', 'n5'], ['n1']] } },
  ]);
});

it('gives new members the median of a fault that all members had, and ends it', () => {
  const { steps, note } = resize(`{ kill: n1 }, { kill: n2 }, { kill: n3 },
    { after: 2s, restart: n3 }, { after: 1s, restart: n1 }, { after: 1s, restart: n2 }`);
  expect(steps.flatMap((one) => one['kill'] ?? [])).toEqual(['n1', 'n4', 'n5', 'n2', 'n3']);
  expect(steps.flatMap((one) => one['restart'] ?? [])).toEqual(['n3', 'n1', 'n4', 'n5', 'n2']);
  expect(note).toContain('the same as fir');
});

it.each([
  ['{ slowDisk: { node: X, write: 3s }, for: 6s }', '{ slowDisk: { node: n3, write: 2ms }, for: 6s }'],
  ['{ kill: X, for: 10s }', '{ kill: n3, for: 100ms }'],
])('gives new members the fault of a member that hardly had %s, in any order', (severe, mild) => {
  const others = ['n1', 'n2'].map((node) => severe.replace('X', node));
  for (const at of [0, 1, 2])
    expect(resize(`${others.toSpliced(at, 0, mild).join()}, { after: 20s, say: Over }`).note).toContain(
      'the same as n3',
    );
});

it.each([
  '{ kill: n1 }, { restart: n1 }, { kill: n2 }, { kill: n3 }',
  '{ kill: n1 }, { restart: killed }, { kill: n2 }, { kill: n3 }',
  '{ kill: n1, for: 1s }, { after: 2s, kill: n2, for: 1s }, { after: 2s, kill: n3, for: 1s }',
])('spares new members from faults that came in turn: %s', (written) => {
  const { steps, note } = resize(written);
  expect(JSON.stringify(steps)).not.toContain('n4');
  expect(note).toContain('whatever hit fir, n2 and n3 would have spared');
});

it('fills the smallest zones, but not that of the clients', () => {
  const zones =
    'zones: { nodes: { a: 2, b: 1, c: 0 }, roundTrips: { a: { b: 9ms, c: 9ms }, b: { c: 9ms } }, clients: c }';
  expect(resize('{ kill: n1 }', 5, `nodes: 3, profile: etcd, ${zones}`).cluster['zones']).toMatchObject({
    nodes: { a: ['n1', 'n2', 'n5'], b: ['n3', 'n4'], c: [] },
  });
});

it('removes unaffected members, and keeps the names of the others', () => {
  const five = 'nodes: 5, profile: etcd';
  const { steps, names } = resize(
    '{ partition: { groups: [[n4], [n1, n2, n3, n5]] } }, { kill: n5 }',
    3,
    five,
  );
  expect(steps).toEqual([{ partition: { groups: [['n2'], ['n1', 'n3']] } }, { kill: 'n3' }]);
  expect(names).toEqual({ n1: 'fir', n2: 'n4', n3: 'n5' });
  expect(() => resize('{ kill: n4 }, { kill: n5 }', 1, five)).toThrow('involves 2 members');
});

it('does not take a fault that is named paused for all paused members', () => {
  const { steps } = resize(`{ pause: n1, for: 1s }, { pause: n2, as: paused }, { pause: n3 },
    { after: 2s, heal: paused }, { after: 1s, resume: n3 }`);
  expect(steps.flatMap((one) => one['heal'] ?? [])).toEqual(['paused', 'paused-n4', 'paused-n5']);
});
