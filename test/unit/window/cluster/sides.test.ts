/** Tests how the topology view shows the sides of a partition, and which leaders can no longer commit. */
import { describe, expect, it } from 'vitest';
import type { ActiveFault } from '../../../../src-main/api/index.ts';
import {
  computePartitionRegions,
  computeConvexHull,
} from '../../../../src-renderer/features/cluster/topology/draw-partition.ts';
import { layoutTopology } from '../../../../src-renderer/features/cluster/topology/layout.ts';
import {
  createPartitionFromPreset,
  createPartitionFromGroups,
} from '../../../../src-renderer/features/faults/partitions.ts';
import {
  findLeadersWithoutQuorum,
  findBlockedLinks,
} from '../../../../src-renderer/features/faults/sides-store.ts';
import { readQuorums } from '../../../../src-main/trace/model/quorums.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const running = FIVE.map(
  (id) =>
    ({
      id,
      role: id === 'n1' ? 'leader' : 'follower',
      status: 'running',
      term: 1,
      configuration: null,
    }) as const,
);
const isCutOff = (
  faults: ActiveFault[],
  nodes: Parameters<typeof findLeadersWithoutQuorum>[0] = running,
  accept = 0,
) => findLeadersWithoutQuorum(nodes, faults, readQuorums({ quorums: { accept } }).commit).has('n1');

function fault(type: string, targets: string[], parameters: object = {}): ActiveFault {
  return { id: 'f1', type, targets, parameters, sinceNs: 0 } as unknown as ActiveFault;
}

describe('a leader', () => {
  it.each([
    ['alone', createPartitionFromPreset('isolate-leader', FIVE, 'n1').links, true],
    ['whose outgoing links are blocked', createPartitionFromPreset('one-way', FIVE, 'n1').links, true],
    [
      'in the minority',
      createPartitionFromGroups(
        [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
        FIVE,
      ).links,
      true,
    ],
    [
      'in the majority',
      createPartitionFromGroups(
        [
          ['n1', 'n2', 'n3'],
          ['n4', 'n5'],
        ],
        FIVE,
      ).links,
      false,
    ],
    ['that is the bridge', createPartitionFromPreset('bridge', FIVE, 'n1').links, false],
  ])('%s: detects whether it has lost its quorum', (_, links, expected) => {
    expect(isCutOff([fault('partition', [...links])])).toBe(expected);
  });

  it('loses its quorum through killed nodes too, using the quorum size of its run', () => {
    const two = running.map((node) => (node.id > 'n2' ? { ...node, status: 'killed' as const } : node));
    expect(isCutOff([], two)).toBe(true);
    expect(isCutOff([], two, 2)).toBe(false);
  });

  it.each([
    ['loss', { share: 1 }, true],
    ['loss', { share: 0.9 }, false],
    ['hold', {}, true],
    ['clog', { messages: ['AppendEntries'] }, true],
    ['clog', { messages: ['RequestVote'] }, false],
  ])('under %s with %j: detects whether it has lost its quorum', (type, parameters, expected) => {
    expect(isCutOff([fault(type, ['n1>n2', 'n1>n3', 'n1>n4'], parameters)])).toBe(expected);
  });

  it('has lost its quorum if a majority is in a later term', () => {
    expect(
      isCutOff(
        [],
        running.map((node) => (node.id > 'n2' ? { ...node, term: 2 } : node)),
      ),
    ).toBe(true);
  });
});

it('counts a link as blocked only if it blocks every message', () => {
  const some = fault('clog', ['n1>n2'], { messages: ['heartbeat'] });
  const slow = fault('latency', ['n2>n3'], { ms: 10 });
  const node = fault('kill', ['n4']);
  expect([...findBlockedLinks([some, slow, node, fault('half-open', ['n3>n1'])])]).toEqual(['n3>n1']);
});

describe('the background region of a side', () => {
  const { centres, box } = layoutTopology(5, { width: 840, height: 560 }, 16);
  const places = new Map(FIVE.flatMap((node, at) => (centres[at] ? [[node, centres[at]] as const] : [])));

  it('is a single shape if the nodes of the side are adjacent', () => {
    const grounds = computePartitionRegions(
      [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
      places,
      box,
    );
    expect(grounds).toHaveLength(2);
  });

  it('is one shape per node of the smaller side if the two regions would overlap', () => {
    const grounds = computePartitionRegions(
      [
        ['n1', 'n4'],
        ['n2', 'n3', 'n5'],
      ],
      places,
      box,
    );
    expect(grounds).toHaveLength(2);
  });

  it('is the convex hull, without interior points', () => {
    const square = [
      [0, 0],
      [4, 0],
      [4, 4],
      [0, 4],
    ].map(([x = 0, y = 0]) => ({ x, y }));
    const hull = computeConvexHull([...square, { x: 2, y: 2 }, { x: 2, y: 0 }]);
    expect(hull).toHaveLength(4);
    expect(hull).toEqual(expect.arrayContaining(square));
  });
});
