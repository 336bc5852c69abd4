import { describe, expect, it } from 'vitest';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import { getNextBallot, getBallotProposer } from '../../../../src-main/consensus/paxos/ballots.ts';
import type { ReplicaInput, StorageRow } from '../../../../src-main/consensus/replica.ts';
import { kindsOf, sentBy, value } from '../replica-driver.ts';
import { PaxosDriver } from './paxos-driver.ts';

const row = (space: string, key: number, of: unknown): StorageRow => ({ space, key, value: of });
const slot = (key: number, ballot: number, term = ballot): StorageRow =>
  row('log', key, { ballot, term, kind: 'command', data: `v${key}` });
const promised = (term: number): StorageRow => row('meta', 0, { term, votedFor: getBallotProposer(term) });
const compacted = { index: 1, term: 102, hash: 1 };
const configuration = createVoterConfiguration(['n1', 'n2', 'n3']);

describe('ballots', () => {
  it('identify their proposer, which picks its lowest ballot above all that it has seen', () => {
    expect([0, 101, 103, 502].map((seen) => getNextBallot(seen, 'n2'))).toEqual([102, 102, 202, 602]);
    expect([0, 101, 909].map(getBallotProposer)).toEqual([null, 'n1', 'n9']);
    expect(() => getNextBallot(0, 'leader')).toThrow('node names must be n1 to n99');
  });
});

describe('a restarted replica', () => {
  it('applies and reports the slots known to be chosen in its first step', () => {
    const replica = new PaxosDriver({
      rows: [promised(102), slot(1, 102), slot(2, 102), row('chosen', 0, 2)],
      applied: 1,
    });
    const { apply, transitions } = replica.step({ kind: 'timeout' });
    expect(apply.map(({ index }) => index)).toEqual([2]);
    expect(transitions).toMatchObject([{ kind: 'commit', from: 1, to: 2 }]);
  });

  it('keeps gaps in its log and reports the slots on both sides of a gap', () => {
    const replica = new PaxosDriver({ rows: [promised(102), slot(1, 102), slot(3, 102, 101)] });
    expect(replica.status.runs).toEqual([
      { first: 1, last: 1, term: 102, ballot: 102 },
      { first: 3, last: 3, term: 101, ballot: 102 },
    ]);
    const [promise] = sentBy(replica.receive('n3', 'Prepare', 203, { from: 1 }));
    expect(promise?.body).toMatchObject({ entries: [{ index: 1 }, { index: 3 }] });
  });

  it.each<[string, readonly StorageRow[], number, string]>([
    [
      'whose promise was lost',
      [slot(1, 102)],
      0,
      'Row meta/0 holds the promise 0, but row log/1 was accepted in the higher ballot 1.n2',
    ],
    [
      'whose promise is below its snapshot',
      [promised(102), row('snapshot', 0, { ...compacted, ballot: 203, configuration, start: compacted })],
      1,
      'Row meta/0 holds the promise 1.n2, but row snapshot/0 was accepted in the higher ballot 2.n3',
    ],
    [
      'that lacks a chosen slot',
      [promised(102), slot(2, 102), row('chosen', 0, 2)],
      0,
      'Row log/1 is missing',
    ],
    [
      'with a value that was accepted before it was proposed',
      [promised(203), slot(1, 102, 203)],
      0,
      'Row log/1 is malformed',
    ],
    ['written by another protocol', [row('votes', 0, {})], 0, 'Row votes/0 is not a Paxos row'],
    ['whose log is behind the state machine', [], 3, 'Row log/1 is missing, although every slot up to 3'],
  ])('rejects a disk %s', (_what, rows, applied, why) => {
    expect(() => new PaxosDriver({ rows, applied })).toThrow(why);
  });

  it.each([
    [{ quorums: { prepare: 2, accept: 2 } }, 'quorums is unsafe: 2 of 4 voters could promise'],
    [{ quorums: { prepare: 5, accept: 2 } }, 'quorums requires 5 voters, but the cluster has only 4'],
    [{ windowSlots: 0 }, 'windowSlots must be at least 1'],
    [{ reads: 'lease' }, 'reads is set to lease, but checkQuorum is off'],
  ] as const)('rejects the options %j', (options, why) => {
    expect(() => new PaxosDriver({ voters: 4, options })).toThrow(why);
  });
});

describe('a leader', () => {
  it('keeps at most windowSlots slots in flight, and proposes more as they are chosen', () => {
    const leader = new PaxosDriver({ options: { windowSlots: 2 } });
    const ballot = leader.lead('n2');
    const proposals = ['a', 'b', 'c'].map((data) => ({ id: data, data }));
    expect(sentBy(leader.step({ kind: 'propose', proposals }))).toMatchObject([
      { to: 'n2', body: { entries: [{ index: 1 }, { index: 2 }] } },
      { to: 'n3', body: { entries: [{ index: 1 }, { index: 2 }] } },
    ]);
    leader.persist();
    const { send } = leader.receive('n2', 'Accepted', ballot, { slots: [[1, 1]], round: 1 });
    expect(send).toMatchObject([
      { to: 'n2', body: { entries: [{ index: 3, data: 'c' }] } },
      { to: 'n3', body: { entries: [{ index: 3, data: 'c' }] } },
    ]);
  });

  it('reports proposed commands as uncertain and redirects queued ones when preempted', () => {
    const leader = new PaxosDriver({ options: { windowSlots: 1 } });
    leader.lead('n2');
    leader.step({ kind: 'propose', proposals: ['a', 'b'].map((data) => ({ id: data, data })) });
    const { replies } = leader.receive('n3', 'Heartbeat', 203, { chosenTo: 0, round: 1 });
    expect(replies.map(({ id, kind }) => [id, kind])).toEqual([
      ['a', 'uncertain'],
      ['b', 'redirect'],
    ]);
  });

  it('accepts commands again after learning its own proposal from a snapshot', () => {
    const leader = new PaxosDriver({ options: { maxUncommittedBytes: 50 } });
    const ballot = leader.lead('n2');
    leader.step({ kind: 'propose', proposals: [{ id: 'a', data: 'a' }] });
    leader.persist();
    leader.receive('n2', 'Accepted', ballot, { slots: [], round: 1, chosenTo: 1 });
    const mark = {
      lastIndex: 1,
      lastTerm: ballot,
      hash: 7,
      ballot,
      configuration: leader.status.configuration.configuration,
    };
    leader.receive('n2', 'InstallSnapshot', ballot, {
      ...mark,
      offset: 0,
      data: new Uint8Array(1),
      total: 1,
    });
    leader.step({ kind: 'machine', answer: { kind: 'snapshot-kept', index: 1 } });
    expect(leader.status).toMatchObject({ role: 'leader', commitIndex: 1 });
    const { replies, send } = leader.step({ kind: 'propose', proposals: [{ id: 'b', data: 'b' }] });
    expect(replies).toEqual([]);
    expect(send).toMatchObject([
      { body: { entries: [{ index: 2 }] } },
      { body: { entries: [{ index: 2 }] } },
    ]);
  });

  it('delays reads until the slots inherited from the previous leader are chosen', () => {
    const leader = new PaxosDriver({ rows: [promised(102), slot(1, 102)] });
    const ballot = leader.lead('n2');
    leader.receive('n2', 'HeartbeatReply', ballot, { round: 1 });
    leader.persist();
    const read = { kind: 'read', reads: [{ id: 'r1', mode: 'read-index' }] } as const;
    expect(sentBy(leader.step(read))).toEqual([]);
    const { send } = leader.receive('n2', 'Accepted', ballot, { slots: [[1, 1]], round: 1 });
    expect(send.map(({ type }) => type)).toEqual(['Heartbeat', 'Heartbeat']);
    expect(leader.receive('n2', 'HeartbeatReply', ballot, { round: 2 }).reads).toEqual([
      { id: 'r1', atIndex: 1 },
    ]);
  });
});

describe('a replica that installs a snapshot', () => {
  it('keeps later accepted slots and applies them only after the state is restored', () => {
    const learner = new PaxosDriver();
    learner.accept('n2', 102, [value(2, 102)]);
    learner.persist();
    const mark = {
      lastIndex: 1,
      lastTerm: 102,
      hash: 7,
      ballot: 102,
      configuration: learner.status.configuration.configuration,
    };
    learner.receive('n2', 'InstallSnapshot', 102, { ...mark, offset: 0, data: new Uint8Array(1), total: 1 });
    learner.step({ kind: 'machine', answer: { kind: 'snapshot-kept', index: 1 } });
    learner.persist();
    expect(learner.receive('n2', 'Heartbeat', 102, { chosenTo: 2, round: 1 }).apply).toEqual([]);
    const restored = learner.step({ kind: 'machine', answer: { kind: 'snapshot-restored', index: 1 } });
    expect(restored.apply.map(({ index }) => index)).toEqual([2]);
  });
});

describe('a command that Paxos does not support', () => {
  it.each([
    [{ kind: 'transfer-leadership', to: 'n2' }, 'Paxos has no leadership transfer'],
    [{ kind: 'leave-joint' }, 'membership is fixed when the cluster starts'],
    [
      { kind: 'change-membership', changes: [], transition: 'auto' },
      'membership is fixed when the cluster starts',
    ],
    [
      { kind: 'set-options', options: { quorums: { prepare: 2 } } },
      'quorums cannot be changed while the cluster is running',
    ],
  ] as const)('is rejected with a reason: %j', (command, why) => {
    const { transitions } = new PaxosDriver().step({ kind: 'operator', command } as ReplicaInput);
    expect(transitions).toMatchObject([{ kind: 'refuse', reason: expect.stringContaining(why) as string }]);
  });
});

describe('an invalid message', () => {
  const entry = { index: 1, term: 102, kind: 'command', data: 'x' };
  it.each([
    ['Vote', 102, {}, 'Vote is not a Paxos message'],
    ['Prepare', 0, { from: 1 }, 'malformed Prepare'],
    [
      'Accept',
      102,
      { entries: [{ ...entry, index: 0 }], chosenTo: 0, round: 1 },
      'out of order after slot 0',
    ],
    [
      'Accept',
      102,
      { entries: [{ ...entry, term: 203 }], chosenTo: 0, round: 1 },
      'was accepted before it was first proposed',
    ],
    [
      'Accept',
      102,
      { entries: [{ ...entry, kind: 'configuration' }], chosenTo: 0, round: 1 },
      'the value of slot 1 is malformed',
    ],
    [
      'Accept',
      102,
      { entries: [{ ...entry, index: 2 ** 50 }], chosenTo: 0, round: 1 },
      'is too far ahead of slot 0',
    ],
    ['Promise', 102, { from: 3, entries: [], chosenTo: 0, next: 3 }, 'malformed Promise'],
    ['Accepted', 102, { slots: [[2, 1]], round: 1 }, 'malformed Accepted'],
    ['InstallSnapshot', 102, { lastIndex: 1 }, 'malformed InstallSnapshot'],
  ])('is rejected and changes nothing: %s for ballot %i, %j', (type, term, body, why) => {
    const replica = new PaxosDriver();
    const effects = replica.step({ kind: 'receive', message: { type, from: 'n2', to: 'n1', term, body } });
    expect(effects.transitions).toMatchObject([
      { kind: 'refuse', reason: expect.stringContaining(why) as string },
    ]);
    expect(kindsOf(effects)).toEqual(['refuse']);
    expect(sentBy(effects)).toEqual([]);
  });
});

describe('huge slot numbers', () => {
  it('take no longer to process than small ones', () => {
    const replica = new PaxosDriver({ options: { learning: 'everybody' } });
    replica.accept('n2', 102, [value(1, 102)], 2 ** 50);
    replica.receive('n3', 'Accepted', 102, { slots: [[1, 2 ** 50]], round: 1 });
    expect(replica.status).toMatchObject({ commitIndex: 1, lastIndex: 1 });
  });
});
