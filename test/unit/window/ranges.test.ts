/** Tests the outages, states and layout behind the Ranges view. */
import { describe, expect, it } from 'vitest';
import { formatOutageHeadline } from '../../../src-main/explain/ranges/describe-ranges.ts';
import {
  findNeighbourTile,
  findTileAt,
  layOutRanges,
} from '../../../src-main/explain/ranges/range-layout.ts';
import type { RangeLayout } from '../../../src-main/explain/ranges/range-layout.ts';
import { describeRangeCounts, getRangeStates } from '../../../src-main/explain/ranges/range-states.ts';
import { UNAVAILABLE_SQL } from '../../../src-main/explain/ranges/unavailable-chart.ts';
import { mapNodesToZones } from '../../../src-main/explain/wording/zones.ts';
import { computeGroupOutages } from '../../../src-main/trace/model/group-outages.ts';
import type { GroupChange, GroupOverview } from '../../../src-main/trace/model/groups.ts';
import { createTables } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { Random } from '../../twins/random.ts';

const SECOND = 1e9;

/** Each change is a time in seconds, a group, and its leader. The run ends at 20 s. */
function createOverview(
  count: number,
  nodeCount: number,
  changes: [number, number, string | null][],
): GroupOverview {
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index + 1}`);
  return {
    selected: 0,
    nodes,
    groups: Array.from({ length: count }, (_, id) => {
      const members = [0, 1, 2].map((replica) => nodes[(3 * id + replica) % nodeCount]!);
      return { id, startKey: `k${id}`, members, violations: 0 };
    }),
    changes: changes.map(([at, group, leader]): GroupChange => ({
      atNs: at * SECOND,
      group,
      leader,
      isAsleep: false,
    })),
    nodeChanges: [{ node: 'n1', atNs: 5 * SECOND, status: 'down' }],
    countsStalls: true,
    endNs: 20 * SECOND,
  };
}

describe('outages', () => {
  const failover: [number, number, string | null][] = [
    [0, 2, null],
    [1, 0, 'n1'],
    [2, 1, 'n1'],
    [3, 2, 'n2'],
    [4, 2, null],
    [4, 2, 'n3'],
    [5, 0, null],
    [5, 1, null],
    [7, 0, 'n2'],
    [8, 1, 'n3'],
  ];

  it('omit the first election and an instant change of leader', () => {
    const overview = createOverview(3, 3, failover);
    const outages = computeGroupOutages(overview);
    expect(outages).toMatchObject({ affected: 2, unavailableShareMax: 2 / 3, lastRecoveryMs: 3_000 });
    expect(formatOutageHeadline(outages, 3)).toMatch(/^2 of 3 ranges had outages of up to 3\.00\ss$/);
    expect([1, 7].map((at) => describeRangeCounts(getRangeStates(overview, outages, at * SECOND)))).toEqual([
      '0 ranges in an outage, 1 available, 2 starting.',
      '1 range in an outage, 2 available. n1 is down.',
    ]);
  });

  it.each([
    [
      'together',
      7,
      '1 of 2 ranges lost its majority and had an outage of 9.00 s, and 1 other had an outage of 2.00 s',
    ],
    ['one after the other', 6, '2 of 2 ranges had outages of up to 9.00 s'],
  ])('tell whether a majority was lost if two replicas are down %s', (_, restartAt, headline) => {
    const overview = createOverview(2, 5, [
      [1, 0, 'n1'],
      [1, 1, 'n1'],
      [5, 0, null],
      [5, 1, null],
      [7, 1, 'n4'],
      [14, 0, 'n3'],
    ]);
    const nodeChanges: GroupOverview['nodeChanges'] = [
      ...overview.nodeChanges,
      { node: 'n2', atNs: 6 * SECOND, status: 'paused' },
      { node: 'n1', atNs: restartAt * SECOND, status: 'up' },
    ];
    expect(formatOutageHeadline(computeGroupOutages({ ...overview, nodeChanges }), 2)).toBe(headline);
  });

  it('include a range that never has a leader, and one that does not recover', () => {
    const outages = computeGroupOutages(createOverview(4, 3, [...failover, [9, 2, null]]));
    expect(outages).toMatchObject({ lastRecoveryMs: null, longest: { group: 3, durationNs: 20 * SECOND } });
    expect(formatOutageHeadline(outages, 4)).toBe('4 of 4 ranges had an outage, and 2 did not recover');
  });

  it.each([1, 2, 3, 4, 5])('agree with the SQL of the chart and with the states (seed %i)', (seed) => {
    const random = new Random(seed);
    const overview = createOverview(
      12,
      3,
      Array.from({ length: 60 }, (_, index) => [
        Math.floor(index / 4),
        random.integer(0, 10),
        random.integer(0, 1) ? 'n2' : null,
      ]),
    );
    const database = openDatabase(':memory:');
    createTables(database);
    for (const { id } of overview.groups)
      database.prepare("INSERT INTO raft_group VALUES (?, '', '[]', 0)").run(id);
    for (const { group, atNs, leader } of overview.changes)
      database.prepare('INSERT INTO group_change VALUES (NULL, ?, ?, ?, 0)').run(group, atNs, leader);
    const rows = database.prepare(UNAVAILABLE_SQL).raw().all();
    database.close();
    const outages = computeGroupOutages(overview);
    const changing = outages.steps.filter(({ count }, index, steps) => count !== steps[index - 1]?.count);
    expect(changing.map(({ atNs, count }) => [atNs / SECOND, count])).toEqual(rows);
    for (const { atNs, count } of outages.steps)
      expect(
        getRangeStates(overview, outages, atNs).ranges.filter(({ status }) => status === 'unavailable'),
      ).toHaveLength(count);
  });
});

describe('the layout', () => {
  /** The room that the grid has in a window of 1024 by 700 pixels. */
  const [WIDTH, HEIGHT] = [894, 298];
  function layOut(count: number, nodes: number): RangeLayout {
    const overview = createOverview(count, nodes, [[1, 1, 'n4']]);
    return layOutRanges(
      overview,
      getRangeStates(overview, computeGroupOutages(overview), SECOND),
      WIDTH,
      HEIGHT,
    );
  }

  it.each([
    [10, 9],
    [10, 50],
    [1_000, 9],
    [1_000, 50],
  ])('fits %i ranges on %i nodes into a small window, without overlap', (count, nodes) => {
    const layout = layOut(count, nodes);
    expect(layout.height).toBeLessThanOrEqual(HEIGHT);
    expect(layout.tiles).toHaveLength(3 * count);
    expect(Math.max(...layout.tiles.map(({ x }) => x)) + layout.pitch / 2).toBeLessThanOrEqual(WIDTH);
    expect(layout.tiles.filter((tile) => findTileAt(layout, tile.x, tile.y) !== tile)).toEqual([]);
  });

  it.each([
    [10, 9],
    [10, 50],
    [70, 50],
    [100, 9],
  ])('lets the arrow keys reach every replica of %i ranges on %i nodes', (count, nodes) => {
    const layout = layOut(count, nodes);
    const reached = new Set(layout.tiles.slice(0, 1));
    for (const tile of reached)
      for (const axis of ['x', 'y'] as const)
        for (const direction of [1, -1] as const)
          reached.add(findNeighbourTile(layout, tile, axis, direction));
    expect(reached.size).toBe(3 * count);
  });
});

describe('zones', () => {
  const overview = createOverview(4, 4, []);
  const east = { name: 'east', nodes: ['n1', 'n3'], roundTripsMs: [] };
  const west = { name: 'west', nodes: ['n2'], roundTripsMs: [] };

  it('keep their nodes together', () => {
    const zones = mapNodesToZones({ all: [east, { ...west, otherNodes: ['n4'] }] }, overview.nodes);
    const states = getRangeStates(overview, computeGroupOutages(overview), 0);
    const { blocks } = layOutRanges(overview, states, 900, 400, zones);
    expect(blocks.map(({ node }) => `${zones.get(node)} ${node}`)).toEqual([
      'east n1',
      'east n3',
      'west n2',
      'west n4',
    ]);
  });

  it('are not guessed if the trace records only those of one range', () => {
    expect(mapNodesToZones({ all: [east, west] }, overview.nodes).size).toBe(0);
  });
});
