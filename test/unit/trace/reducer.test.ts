import { describe, expect, it } from 'vitest';
import type { Configuration } from '../../../src-main/consensus/replica.ts';
import type { EventPayload, TraceEvent } from '../../../src-main/trace/model/events.ts';
import {
  countHeldMessages,
  MAX_HELD_MESSAGES_TO_LIST,
} from '../../../src-main/trace/model/state/held-messages.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../src-main/trace/model/state/reducer.ts';
import type { ClusterState, NodeState } from '../../../src-main/trace/model/state/state.ts';

/** Reduces the events to a state. The nth event happens at n ms. */
function fold(...events: [source: string, payload: EventPayload][]): ClusterState {
  const state = createInitialClusterState(['n1', 'n2']);
  for (const [at, [source, payload]] of events.entries()) {
    const head = { source, incarnation: 1, seq: at + 1, atNs: (at + 1) * 1_000_000, step: 0 };
    reduceClusterState(state, { ...head, ...payload } as TraceEvent);
  }
  return state;
}

function n1(...events: [source: string, payload: EventPayload][]): NodeState {
  const node = fold(...events).nodes[0];
  if (node === undefined) throw new Error('no node');
  return node;
}

const spawned: [string, EventPayload] = [
  'lab',
  { kind: 'process-spawned', node: 'n1', pid: 41, port: 20_001, of: 1 },
];
const started: [string, EventPayload] = [
  'n1',
  {
    kind: 'node-started',
    pid: 41,
    term: 2,
    votedFor: 'n2',
    lastIndex: 3,
    applied: 2,
    log: [{ first: 1, last: 3, term: 2 }],
  },
];
const killed: [string, EventPayload] = [
  'lab',
  { kind: 'process-exited', node: 'n1', of: 1, reason: 'killed', code: null, signal: 'SIGKILL' },
];

describe('the configuration of a node that starts with a log', () => {
  const of = (...voters: string[]): Configuration => ({
    voters,
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
    storage: {},
  });
  const comesUp: [string, EventPayload] = [
    'n1',
    { ...started[1], configuration: of('n1', 'n2') } as EventPayload,
  ];
  it('makes a node that restarted with another disk a learner, because it has lost its votes', () => {
    const known = { ...of('n1', 'n2'), storage: { n1: 'disk-1' } };
    const on = (storageId: string): string =>
      n1(['n1', { ...started[1], configuration: known, storageId } as EventPayload]).role;
    expect([on('disk-1'), on('disk-2')]).toEqual(['follower', 'learner']);
  });
  const commits = (index: number, configuration: Configuration): [string, EventPayload] => [
    'n1',
    { kind: 'configuration', stage: 'committed', index, configuration },
  ];

  it('stays the newest one while earlier configurations are committed again', () => {
    const inForce = { configuration: of('n1', 'n2'), index: null, committed: null };
    expect(n1(comesUp, commits(1, of('n1'))).configuration).toEqual(inForce);
    expect(n1(comesUp, commits(1, of('n1')), commits(2, of('n1', 'n2'))).configuration).toEqual({
      ...inForce,
      index: 2,
      committed: true,
    });
  });
});

describe('held messages', () => {
  const hold: [string, EventPayload] = [
    'n1',
    { kind: 'hold', message: 'n2/1/7', from: 'n2', type: 'AppendEntries', term: 2, fault: 'f1' },
  ];
  const release = (how: 'deliver' | 'drop' | 'twice'): [string, EventPayload] => [
    'n1',
    { kind: 'release', message: 'n2/1/7', how },
  ];

  it('wait until they are released, each copy separately', () => {
    expect(n1(hold, hold).held).toHaveLength(2);
    expect(n1(hold, hold, release('deliver')).held).toMatchObject([{ id: 'n2/1/7', sinceNs: 2_000_000 }]);
    expect(n1(hold, hold, release('deliver'), release('drop')).held).toEqual([]);
  });

  it('stay held when a copy is delivered, and disappear when the process exits', () => {
    expect(n1(hold, release('twice')).held).toHaveLength(1);
    expect(n1(spawned, hold, killed).held).toEqual([]);
  });

  it('are listed up to a limit, and the rest are counted per sender until they are released', () => {
    const each = (seq: number, from = 'n2'): [string, EventPayload] => [
      'n1',
      { kind: 'hold', message: `${from}/1/${seq}`, from, type: 'AppendEntries', term: 2, fault: 'f1' },
    ];
    const letPass = (message: string): [string, EventPayload] => [
      'n1',
      { kind: 'release', message, how: 'deliver' },
    ];
    const all = Array.from({ length: MAX_HELD_MESSAGES_TO_LIST + 3 }, (_, seq) => each(seq));
    const full = n1(...all, each(0, 'n3'));
    expect(full.held).toHaveLength(MAX_HELD_MESSAGES_TO_LIST);
    expect(full.heldBehind).toEqual({ n2: 3, n3: 1 });
    expect([countHeldMessages(full), countHeldMessages(full, 'n2'), countHeldMessages(full, 'n3')]).toEqual([
      MAX_HELD_MESSAGES_TO_LIST + 4,
      MAX_HELD_MESSAGES_TO_LIST + 3,
      1,
    ]);
    // When the list of held messages is full, further ones are only counted. A newer message must not enter
    // the list ahead of them.
    const fewer = n1(...all, letPass('n2/1/0'), letPass(`n2/1/${MAX_HELD_MESSAGES_TO_LIST}`), each(900));
    expect(fewer.held).toHaveLength(MAX_HELD_MESSAGES_TO_LIST - 1);
    expect(fewer.heldBehind).toEqual({ n2: 3 });
    const last = [0, 1, 2].map((at) => letPass(`n2/1/${MAX_HELD_MESSAGES_TO_LIST + at}`));
    expect(n1(...all, ...last).heldBehind).toEqual({});
  });
});

describe('the state of a node', () => {
  it('is absent before anything happened', () => {
    expect(n1()).toMatchObject({ status: 'absent', role: 'follower', term: 0, log: [] });
  });

  it('after startup contains what was on its disk and no volatile state', () => {
    expect(n1(spawned)).toMatchObject({ status: 'starting', pid: 41, port: 20_001, incarnation: 1 });
    expect(n1(spawned, started)).toMatchObject({
      status: 'running',
      statusSinceNs: 2_000_000,
      term: 2,
      votedFor: 'n2',
      leader: null,
      commit: 2,
      applied: 2,
      lastIndex: 3,
      durableIndex: 3,
      log: [{ first: 1, last: 3, term: 2 }],
    });
  });

  it('keeps its last term, vote and log when it is killed', () => {
    expect(n1(spawned, started, killed)).toMatchObject({
      status: 'killed',
      statusSinceNs: 3_000_000,
      pid: null,
      term: 2,
      votedFor: 'n2',
      lastIndex: 3,
    });
  });

  it('contains the error when it fails', () => {
    const error = 'log.db, row 3: checksum is wrong';
    const failed: [string, EventPayload] = [
      'lab',
      { kind: 'process-exited', node: 'n1', of: 1, reason: 'failed', code: 1, signal: null, error },
    ];
    expect(n1(spawned, started, failed)).toMatchObject({ status: 'failed', error });
  });

  it('ignores the exit of an earlier incarnation', () => {
    const again: [string, EventPayload] = ['lab', { kind: 'process-spawned', node: 'n1', pid: 42, of: 2 }];
    expect(n1(spawned, started, again, killed)).toMatchObject({
      status: 'starting',
      incarnation: 2,
      pid: 42,
      port: 20_001,
    });
  });

  it('keeps its role while it is paused', () => {
    const leads: [string, EventPayload] = [
      'n1',
      { kind: 'role', from: 'candidate', to: 'leader', term: 3, reason: '' },
    ];
    const paused: [string, EventPayload] = ['lab', { kind: 'process-paused', node: 'n1' }];
    const resumed: [string, EventPayload] = ['lab', { kind: 'process-resumed', node: 'n1' }];
    expect(n1(spawned, started, leads, paused)).toMatchObject({ status: 'paused', role: 'leader', term: 3 });
    expect(n1(spawned, started, leads, paused, resumed)).toMatchObject({ status: 'running', role: 'leader' });
    expect(n1(spawned, started, killed, resumed)).toMatchObject({ status: 'killed' });
  });

  it('has no self-vote for a candidate that was removed from the configuration', () => {
    const configuration = {
      voters: ['n2', 'n3'],
      outgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
      storage: {},
    };
    const removed = { ...n1(started), configuration: { configuration, index: 4, committed: false } };
    const state = { ...createInitialClusterState([]), nodes: [removed] };
    const head = { source: 'n1', incarnation: 1, seq: 9, step: 9, atNs: 9 };
    reduceClusterState(state, {
      ...head,
      kind: 'role',
      from: 'follower',
      to: 'candidate',
      term: 3,
      reason: '',
    });
    expect(state.nodes[0]).toMatchObject({ role: 'candidate', votes: [] });
  });

  it('clears the vote in a new term, and counts a candidate’s votes', () => {
    const node = n1(
      started,
      ['n1', { kind: 'term', from: 2, to: 3, reason: '' }],
      ['n1', { kind: 'role', from: 'follower', to: 'candidate', term: 3, reason: '' }],
    );
    expect(node).toMatchObject({ term: 3, votedFor: null, role: 'candidate', leader: null, votes: ['n1'] });
    const voted = n1(
      started,
      ['n1', { kind: 'term', from: 2, to: 3, reason: '' }],
      ['n1', { kind: 'role', from: 'follower', to: 'candidate', term: 3, reason: '' }],
      ['n1', { kind: 'vote', term: 3, candidate: 'n1', reason: '' }],
      ['n1', { kind: 'tally', term: 3, voter: 'n1', granted: true, votes: 1, needed: 2 }],
      ['n1', { kind: 'tally', term: 3, voter: 'n3', granted: false, votes: 1, needed: 2 }],
      ['n1', { kind: 'tally', term: 3, voter: 'n2', granted: true, votes: 2, needed: 2 }],
      ['n1', { kind: 'role', from: 'candidate', to: 'leader', term: 3, reason: '' }],
      ['n1', { kind: 'progress', peer: 'n2', match: 3, next: 4, state: 'replicate', inFlight: 2 }],
    );
    expect(voted).toMatchObject({ role: 'leader', leader: 'n1', votedFor: 'n1', votes: ['n1', 'n2'] });
    expect(voted.progress).toEqual({
      n2: { match: 3, next: 4, state: 'replicate', inFlight: 2, sending: null },
    });
  });

  it('merges entries of one term and truncates conflicting entries', () => {
    const node = n1(
      started,
      ['n1', { kind: 'append', first: 4, last: 5, term: 2, hash: 52 }],
      ['n1', { kind: 'append', first: 6, last: 9, term: 3, hash: 93 }],
      ['n1', { kind: 'persist-completed', ids: [1], tookNs: 150_000, lastIndex: 9, term: 3, votedFor: null }],
      ['n1', { kind: 'truncate', first: 8, last: 9, reason: '' }],
    );
    expect(node).toMatchObject({ lastIndex: 7, lastHash: 0, durableIndex: 7, lastSyncNs: 150_000 });
    expect(node.log).toEqual([
      { first: 1, last: 5, term: 2 },
      { first: 6, last: 7, term: 3 },
    ]);
    const replaced = n1(
      started,
      ['n1', { kind: 'append', first: 4, last: 5, term: 3, hash: 53 }],
      ['n1', { kind: 'append', first: 3, last: 4, term: 4, hash: 44 }],
    );
    expect(replaced).toMatchObject({ lastIndex: 4, lastHash: 44 });
    expect(replaced.log).toEqual([
      { first: 1, last: 2, term: 2 },
      { first: 3, last: 4, term: 4 },
    ]);
  });
});

describe('the connections of a node', () => {
  it('include only the outbound connections that are up', () => {
    const link = (peer: string, state: 'up' | 'down') => ({ kind: 'link', peer, state, reason: '' }) as const;
    const state = fold(
      ['n1', link('n2', 'up')],
      ['n1', link('n3', 'up')],
      ['n1', link('n2', 'down')],
      ['n1', { ...link('n3', 'down'), inbound: true }],
    );
    expect(state.nodes[0]?.connectedTo).toEqual(['n3']);
  });
});

describe('the state of a cluster', () => {
  it('counts operations, and tracks the clients and the active faults', () => {
    const state = fold(
      ['lab', { kind: 'operator', command: { kind: 'workload', clients: 8 }, origin: 'window' }],
      [
        'lab',
        {
          kind: 'operator',
          command: { kind: 'workload', clients: 99 },
          origin: 'window',
          refused: 'too many',
        },
      ],
      ['load', { kind: 'invoke', operation: 'c1/1', client: 'c1', call: 'get', key: 'a' }],
      ['load', { kind: 'invoke', operation: 'c1/2', client: 'c1', call: 'get', key: 'a' }],
      ['load', { kind: 'complete', operation: 'c1/1', outcome: 'ok', attempts: 1 }],
      ['load', { kind: 'complete', operation: 'c1/2', outcome: 'unknown', attempts: 1 }],
      ['lab', { kind: 'fault-started', fault: 'f1', type: 'kill', targets: ['n1'], parameters: {} }],
      ['lab', { kind: 'fault-started', fault: 'f2', type: 'pause', targets: ['n2'], parameters: {} }],
      ['lab', { kind: 'fault-ended', fault: 'f1' }],
    );
    expect(state.clients).toBe(8);
    expect(state.operations).toEqual({ invoked: 2, acknowledged: 1, failed: 0, unknown: 1 });
    expect(state.faults).toEqual([
      { id: 'f2', type: 'pause', targets: ['n2'], parameters: {}, startedNs: 8_000_000 },
    ]);
    expect(state.atNs).toBe(9_000_000);
  });

  it('adds nodes that join later in numeric order, and ignores other processes', () => {
    const state = fold(
      ['n10', { kind: 'term', from: 1, to: 2, reason: '' }],
      ['lab', { kind: 'process-spawned', node: 'n4', pid: 44, of: 1 }],
      ['lab', { kind: 'process-spawned', node: 'load', pid: 45, of: 1 }],
      ['lab', { kind: 'process-paused', node: 'load' }],
      ['n7', { kind: 'drop', message: 'n1/1/1', reason: '' }],
    );
    expect(state.nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n4', 'n10']);
    expect(state.nodes[2]).toMatchObject({ status: 'starting', pid: 44 });
  });
});
