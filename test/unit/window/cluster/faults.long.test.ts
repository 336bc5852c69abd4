/** Tests how the window handles partitions and links, and how it describes faults. */
import { describe, expect, it } from 'vitest';
import { listAllLinks } from '../../../../src-main/api/index.ts';
import { collectLinkFaults } from '../../../../src-renderer/features/cluster/topology/links.ts';
import {
  getLinksCutByPartitions,
  createPartitionFromPreset,
  createPartitionFromGroups,
  describePartition,
  findConnectedGroups,
  formatPartitionGroups,
  moveNodeToGroup,
} from '../../../../src-renderer/features/faults/partitions.ts';
import {
  listActiveFaultsAndOutages,
  formatFaultTitle,
  describeFaultEffect,
  isClusterFrozen,
} from '../../../../src-main/explain/wording/faults.ts';
import { node } from '../fake-lab.ts';
import { listFacts, reporting } from '../../../support/facts.ts';
import { getVoters, MAJORITY_QUORUMS } from '../../../../src-main/trace/model/quorums.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('dragging a node', () => {
  it('away from a connected cluster isolates it', () => {
    const after = moveNodeToGroup([FIVE], 'n1', { kind: 'alone' });
    expect(formatPartitionGroups(after)).toBe('n1 | n2 n3 n4 n5');
    expect(createPartitionFromGroups(after, FIVE).links).toHaveLength(8);
  });
  it('onto another node of its group puts both in a new group', () => {
    expect(formatPartitionGroups(moveNodeToGroup([FIVE], 'n1', { kind: 'apart', with: 'n4' }))).toBe(
      'n1 n4 | n2 n3 n5',
    );
  });
  it('into another group joins that group, and heals the partition if only one group remains', () => {
    const divided = [['n1'], ['n2', 'n3', 'n4', 'n5']];
    expect(formatPartitionGroups(moveNodeToGroup(divided, 'n2', { kind: 'group', with: 'n1' }))).toBe(
      'n1 n2 | n3 n4 n5',
    );
    expect(moveNodeToGroup(divided, 'n1', { kind: 'group', with: 'n3' })).toEqual([FIVE]);
  });
  it('into its own group changes nothing', () => {
    expect(moveNodeToGroup([FIVE], 'n1', { kind: 'group', with: 'n2' })).toEqual([FIVE]);
  });
});

describe('a partition', () => {
  it('is reconstructed from its blocked links', () => {
    const cut = createPartitionFromGroups(
      [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
      FIVE,
    );
    const acting = getLinksCutByPartitions([{ type: 'partition', targets: cut.links }]);
    expect(findConnectedGroups(FIVE, acting)).toEqual([
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ]);
  });
  it('previews which nodes will keep a quorum', () => {
    const cluster = { nodes: FIVE, voters: getVoters(null, FIVE), down: [], quorums: MAJORITY_QUORUMS };
    const say = (links: string[]): string => describePartition({ links, shape: '' }, cluster);
    expect(listFacts(say(createPartitionFromPreset('halves', FIVE, 'n4').links))).toEqual([
      '6',
      'n1',
      'n2',
      'n5',
    ]);
    expect(listFacts(say(createPartitionFromPreset('isolate-leader', FIVE, 'n4').links))).toEqual([
      '4',
      'n1',
      'n2',
      'n3',
      'n5',
    ]);
    expect(say(createPartitionFromPreset('bridge', FIVE, 'n4').links)).toEqual(reporting(['4'], /indirect/i));
    expect(say(['n1>n2', 'n2>n1', 'n1>n3'])).toContain('2 links, 1 of them in one direction');
    expect(say(listAllLinks(FIVE))).toEqual(reporting(['10'], /\bno\b.*quorum/i));
    expect(say(createPartitionFromPreset('one-way', FIVE, 'n4').links)).toEqual(
      reporting(['4'], /one direction.*indirect/i),
    );
  });
  it('has presets for halves with the leader in the minority, and for a ring in which each node reaches a majority', () => {
    expect(createPartitionFromPreset('halves', FIVE, 'n4').shape).toBe('n3 n4 | n1 n2 n5');
    const ring = new Set(createPartitionFromPreset('majority-ring', FIVE, 'n1').links);
    for (const to of FIVE)
      expect(
        FIVE.filter((from) => from !== to && !ring.has(`${from}>${to}`)),
        to,
      ).toHaveLength(2);
  });
});

describe('a fault', () => {
  const title = (type: string, targets: string[], parameters: object = {}): string =>
    formatFaultTitle({ type, targets, parameters });
  it('is named with its parameters and targets', () => {
    expect(
      title('delay', ['n3>n4', 'n4>n3'], { delay: { kind: 'normal', meanMs: 200, deviationMs: 40 } }),
    ).toBe('delay 200 ± 40 ms on n3 ⇄ n4');
    expect(title('loss', ['n1>n2'], { share: 0.1, messages: ['RequestVoteReply'] })).toBe(
      'loss 10% of RequestVoteReply on n1 → n2',
    );
    expect(title('kill', ['n1'], { point: 'vote-before-write', nth: 3 })).toBe(
      'kill at vote-before-write #3 on n1',
    );
    expect(title('clock-drift', ['n3'], { rate: 0.5 })).toBe('clock drift 0.5 × on n3');
    expect(title('partition', ['n1>n2'], { shape: 'n1 | n2 n3' })).toBe('partition n1 | n2 n3');
  });
  it('from an external trace is named after the fields that are recognized', () => {
    expect(title('partition', ['n1>n2'])).toBe('partition n1 → n2');
    expect(describeFaultEffect({ type: 'delay', parameters: { delay: 7, share: 'x' } })).toBe('delay');
  });
});

describe('a link in the topology view', () => {
  it('shows its active faults and the number of held messages', () => {
    const held = { id: 'n1/1/9', from: 'n1', type: 'AppendEntries', term: 2, sinceNs: 5 };
    const found = collectLinkFaults(
      [
        { id: 'f1', type: 'partition', targets: ['n1>n2'], parameters: {}, startedNs: 0 },
        { id: 'f2', type: 'loss', targets: ['n2>n1'], parameters: { share: 0.5 }, startedNs: 0 },
        { id: 'f3', type: 'clog', targets: ['n2>n1'], parameters: { messages: ['PreVote'] }, startedNs: 0 },
      ],
      [node('n2', { held: [held], heldBehind: { n1: 40 } })],
    );
    expect(found.get('n1>n2')).toEqual({
      stopped: true,
      words: [],
      held: 41,
      isHolding: false,
      isFaulty: true,
    });
    expect(found.get('n2>n1')).toEqual({
      stopped: false,
      words: ['loss 50%', 'clog of PreVote'],
      held: 0,
      isHolding: false,
      isFaulty: true,
    });
  });
});

describe('a frozen cluster', () => {
  const freeze = (id: string, of: string) => ({
    id,
    type: 'clock-freeze',
    targets: [of],
    parameters: {},
    startedNs: 0,
  });
  const hold = { id: 'f3', type: 'hold', targets: ['n1>n2', 'n2>n1'], parameters: {}, startedNs: 0 };
  const nodes = [node('n1'), node('n2'), node('n3', { status: 'killed' })];

  it('is one in which the clocks of all running nodes are frozen and all messages are held', () => {
    expect(isClusterFrozen(nodes, [freeze('f1', 'n1'), freeze('f2', 'n2'), hold])).toBe(true);
    expect(isClusterFrozen(nodes, [freeze('f1', 'n1'), hold])).toBe(false);
    expect(isClusterFrozen(nodes, [freeze('f1', 'n1'), freeze('f2', 'n2')])).toBe(false);
  });
  it('is not reported if only some message types or some links are held', () => {
    const frozen = [freeze('f1', 'n1'), freeze('f2', 'n2')];
    const votes = { ...hold, parameters: { messages: ['RequestVote'] } };
    expect(isClusterFrozen(nodes, [...frozen, votes])).toBe(false);
    expect(isClusterFrozen(nodes, [...frozen, { ...hold, targets: ['n1>n2'] }])).toBe(false);
    expect(listActiveFaultsAndOutages(nodes, [...frozen, votes]).map(({ fault }) => fault)).toEqual([
      null,
      'f1',
      'f2',
      'f3',
    ]);
  });
  it('is listed as a single problem, next to any others', () => {
    const list = listActiveFaultsAndOutages(nodes, [freeze('f1', 'n1'), freeze('f2', 'n2'), hold]);
    expect(list.map(({ text, remedy }) => [text, remedy?.command])).toEqual([
      ['n3 down', { kind: 'restart', node: 'n3' }],
      ['frozen (step by step)', { kind: 'stepping', on: false }],
    ]);
  });
});

describe('a fault with a duration', () => {
  it('shows when it ends', () => {
    const loss = {
      id: 'f1',
      type: 'loss',
      targets: ['n1>n2'],
      parameters: { share: 1, forMs: 250 },
      startedNs: 5e9,
    };
    expect(listActiveFaultsAndOutages([], [loss])).toMatchObject([
      { text: 'loss 100% on n1 → n2', untilNs: 5.25e9 },
    ]);
  });
});
