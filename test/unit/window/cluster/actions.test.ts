/** Tests what the Cluster view says about a cluster, and what it offers to do with it. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { FULL_COVERAGE, stripWorkloadValuePadding } from '../../../../src-main/api/index.ts';
import type { ActiveFault, NodeState } from '../../../../src-main/api/index.ts';
import {
  describeClusterState,
  describeMissingQuorum,
} from '../../../../src-main/explain/wording/cluster-state.ts';
import { defineCommands, restrictCommands } from '../../../../src-renderer/commands/registry.ts';
import { listNodeActions } from '../../../../src-renderer/features/cluster/actions/node-actions.ts';
import { createPanelCommands } from '../../../../src-renderer/features/cluster/actions/panel-commands.ts';
import { createClusterCommands } from '../../../../src-renderer/features/cluster/cluster-commands.ts';
import { getExerciseRestriction } from '../../../../src-renderer/features/exercises/exercise-controls.ts';
import { createFaultCommands } from '../../../../src-renderer/features/faults/fault-commands.ts';
import { useFaultsStore } from '../../../../src-renderer/features/faults/faults-store.ts';
import {
  createPartitionFromGroups,
  createIsolation,
  describePartition,
  proposePartition,
} from '../../../../src-renderer/features/faults/partitions.ts';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useClusterControlStore } from '../../../../src-renderer/stores/control.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../../src-renderer/stores/selection.ts';
import { describeCommandResult } from '../../../../src-renderer/wording/command-results.ts';
import { clusterState, node, openWindow, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import { getVoters, MAJORITY_QUORUMS, readQuorums } from '../../../../src-main/trace/model/quorums.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const fault = (type: string, targets: string[]): ActiveFault =>
  ({ id: 'f1', type, targets, parameters: {}, startedNs: 0 }) as unknown as ActiveFault;

describe('the menu of a node', () => {
  const disposers: (() => void)[] = [];
  afterEach(() => {
    for (const dispose of disposers.splice(0)) dispose();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  /** Opens a live run, selects n1, and returns a function that lists the labels in its menu. */
  async function select(changes: Partial<NodeState>, faults: ActiveFault[] = [], tools?: string[]) {
    const { lab } = openWindow();
    useCursorStore();
    useClusterState();
    disposers.push(
      defineCommands([...createClusterCommands(), ...createFaultCommands(), ...createPanelCommands()]),
    );
    if (tools)
      disposers.push(
        restrictCommands((command) => getExerciseRestriction(command, { tools, oneAtATime: false }, false)),
      );
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    await useRunStore().open(RUN);
    const n1 = node('n1', changes);
    lab.push(snapshotAt(2e9, { state: { ...clusterState(2e9, [n1, node('n2'), node('n3')]), faults } }));
    await settle();
    useSelectionStore().select('node', 'n1');
    return () =>
      listNodeActions(n1, {
        isSeparated: useFaultsStore().isSeparated('n1'),
        isExercise: tools !== undefined,
      })
        .map(({ label }) => label)
        .join(', ');
  }

  it.each([
    ['running', 'Write to n1…, Read from n1…, Kill, Pause, Isolate'],
    ['paused', 'Write to n1…, Read from n1…, Kill, Resume, Isolate'],
    ['killed', 'Restart'],
  ] as const)('suits a node that is %s', async (status, labels) => {
    expect((await select({ status }))()).toBe(labels);
  });

  it('offers to reconnect a node that is cut off', async () => {
    const list = await select({}, [fault('partition', ['n1>n2', 'n2>n1', 'n1>n3', 'n3>n1'])]);
    expect(list()).toBe('Write to n1…, Read from n1…, Kill, Pause, Reconnect');
  });

  it('isolates and reconnects each node without changing the others', async () => {
    const isolations = ['n1', 'n2'].map((id, at) => {
      const { links, shape } = createIsolation(id, ['n1', 'n2', 'n3']);
      return { ...fault('partition', links), id: `f${at + 1}`, parameters: { shape } };
    });
    expect((await select({}, isolations))()).toBe('Write to n1…, Read from n1…, Kill, Pause, Reconnect');
    const faults = useFaultsStore();
    expect(faults.nodes.filter(faults.isSeparated)).toEqual(['n1', 'n2']);
    const execute = vi.spyOn(useClusterControlStore(), 'execute').mockResolvedValue({});
    await faults.reconnect('n2');
    await faults.isolate('n3');
    expect(execute.mock.calls.flatMap(([command]) => command)).toMatchObject([
      { kind: 'end-fault', fault: 'f2' },
      { kind: 'inject', fault: { shape: 'n3 isolated' } },
    ]);
  });

  it.each([
    [['kill', 'restart'], 'Kill'],
    [['campaign', 'release'], 'Time out'],
    [['restart'], 'Restart'],
  ])('offers only what an exercise with %j allows', async (tools, labels) => {
    expect((await select({}, [], tools))()).toBe(labels);
  });

  it('offers no action in the past', async () => {
    const list = await select({});
    useCursorStore().pause();
    useCursorStore().seek(1e9);
    await settle();
    expect(list()).toBe('');
  });
});

describe('the sentence about the state of a cluster', () => {
  const say = (changes: Partial<NodeState>[], given: object = {}, faults: ActiveFault[] = []): string =>
    describeClusterState(
      { nodes: ['n1', 'n2', 'n3'].map((id, at) => node(id, changes[at])), faults },
      { protocol: 'raft', coverage: FULL_COVERAGE, options: {}, ...given },
    );

  it('names only a leader that is running', () => {
    expect(say([{ role: 'leader', term: 4 }])).toBe('n1 is the leader of term 4.');
    expect(say([{ role: 'leader', status: 'killed' }])).toMatch(
      /^There is no leader\. 2 of 3 .* takes 2 votes/,
    );
  });

  it('tells a lost quorum from the start and the end of a run', () => {
    const both = (status: NodeState['status']) => [{ role: 'leader' as const }, { status }, { status }];
    expect(say(both('killed'))).toMatch(/^Only 1 of 3 .* needs 2/);
    expect(say(both('stopped'), {}, [fault('stop', ['n2', 'n3'])])).toMatch(/^Only 1 of 3/);
    expect(say(both('stopped'))).toMatch(/^The run has ended/);
    expect(say(both('starting'))).toBe('The nodes are starting.');
  });

  it('adds a missing quorum to an outage, but not the start or the end of a run, and not for server logs', () => {
    const add = (status: NodeState['status'], coverage = FULL_COVERAGE) =>
      describeMissingQuorum(
        { nodes: [node('n1'), node('n2', { status }), node('n3', { status })], faults: [] },
        { protocol: 'raft', coverage, options: {} },
      );
    expect(add('killed')).toBe(
      'Only 1 of 3 voters is running. A quorum needs 2, so nothing can be committed.',
    );
    expect([add('running'), add('starting'), add('stopped')]).toEqual([null, null, null]);
    expect(add('killed', { ...FULL_COVERAGE, times: 'approximate' })).toBeNull();
  });

  it('speaks of no leader in basic Paxos', () => {
    expect(say([], { protocol: 'basic-paxos' })).toMatch(
      /^3 of 3 acceptors are running\. Any node may propose/,
    );
  });

  it('draws no conclusion about a quorum from server logs, some of which may be missing', () => {
    const coverage = { ...FULL_COVERAGE, times: 'approximate' };
    expect(say([{}, { status: 'absent' }, { status: 'absent' }], { coverage })).toBe(
      'The logs show no leader at this time.',
    );
  });
});

describe('the proposed partition', () => {
  it('puts the leader in a minority, together with the nodes that are down', () => {
    expect(proposePartition(FIVE, 'n4', [])).toEqual([
      ['n1', 'n2', 'n5'],
      ['n3', 'n4'],
    ]);
    expect(proposePartition(FIVE, 'n4', ['n5'])).toEqual([
      ['n1', 'n2', 'n3'],
      ['n4', 'n5'],
    ]);
  });

  it.each([3, 4, 5, 6, 7])('keeps neighbours together among %i nodes, whichever leads', (count) => {
    const nodes = Array.from({ length: count }, (_, at) => `n${at + 1}`);
    for (const leader of nodes) {
      const side = proposePartition(nodes, leader, []).find((group) => group.includes(leader)) ?? [];
      const borders = nodes.filter((id, at) => side.includes(id) !== side.includes(nodes.at(at - 1) ?? ''));
      expect([side.length, borders.length]).toEqual([Math.floor(count / 2), 2]);
    }
  });

  it('prefers a node that is down to a neighbour, so that the other side keeps its quorum', () => {
    expect(proposePartition(FIVE, 'n4', ['n1'])[0]).toEqual(['n1', 'n4']);
  });

  it('does not count nodes that are down towards a quorum', () => {
    const cut = createPartitionFromGroups(proposePartition(FIVE, 'n4', []), FIVE);
    const cluster = { nodes: FIVE, voters: getVoters(null, FIVE), down: ['n5'], quorums: MAJORITY_QUORUMS };
    expect(describePartition(cut, cluster)).toContain('no side has a quorum');
  });

  it.each([
    [{ prepare: 4, accept: 2 }, 'n4 can still commit, but no side can elect a leader'],
    [{ prepare: 2, accept: 4 }, 'no side has a quorum'],
  ])('is judged by the flexible quorums %j', (quorums, outcome) => {
    const cut = createPartitionFromGroups(proposePartition(FIVE, 'n4', []), FIVE);
    const cluster = {
      nodes: FIVE,
      voters: getVoters(null, FIVE),
      down: [],
      leader: 'n4',
      quorums: readQuorums({ quorums }),
    };
    expect(describePartition(cut, cluster)).toContain(outcome);
  });
});

describe('text about faults and values', () => {
  it('names a fault by its title instead of its id', () => {
    const result = { text: 'Fault f1 is active: hold on n1>n2.' };
    expect(
      describeCommandResult({ kind: 'inject', fault: { type: 'hold', links: ['n1>n2'] } }, result, []),
    ).toBe('Fault injected: hold n1 → n2.');
    expect(
      describeCommandResult({ kind: 'end-fault', fault: 'f1' }, result, [fault('hold', ['n1>n2'])]),
    ).toBe('Fault healed: hold n1 → n2.');
  });

  it('drops the padding of the workload’s values, but not a user’s dots', () => {
    expect(stripWorkloadValuePadding('cas k1 c1/3..... → c2/40....…')).toBe('cas k1 c1/3 → c2/40');
    expect(stripWorkloadValuePadding('put note wait...')).toBe('put note wait...');
  });
});
