import { describe, expect, it } from 'vitest';
import type {
  ReplicaEffects,
  StorageRow,
  ReplicaTransition,
} from '../../../../src-main/consensus/replica.ts';
import { sentBy, value } from '../replica-driver.ts';
import { BasicPaxosDriver } from './basic-paxos-driver.ts';

const NOTHING = { entries: [], chosenTo: 0 };

function ballots({ transitions }: ReplicaEffects): ReplicaTransition[] {
  return transitions.filter(({ kind }) => kind === 'ballot');
}

describe('a proposer', () => {
  it('sends Prepare for a single slot, and only after its ballot is on disk', () => {
    const { persist, send, sendAfterPersist } = new BasicPaxosDriver().propose('x');
    expect(send).toEqual([]);
    expect(persist?.puts).toContainEqual({ space: 'promise', key: 1, value: { ballot: 101 } });
    expect(sendAfterPersist).toMatchObject([
      { type: 'Prepare', to: 'n2', term: 101, body: { from: 1, to: 1 } },
      { type: 'Prepare', to: 'n3', term: 101, body: { from: 1, to: 1 } },
    ]);
  });

  it('sends Accept and no Prepare with the bug skips-prepare', () => {
    const proposer = new BasicPaxosDriver({ bug: 'skips-prepare' });
    expect(sentBy(proposer.propose('x'))).toEqual([]);
    expect(sentBy(proposer.persist())).toMatchObject([{ type: 'Accept' }, { type: 'Accept' }]);
  });

  it('does not claim that no value was reported with the bug ignores-reported-value', () => {
    const proposer = new BasicPaxosDriver({ bug: 'ignores-reported-value' });
    proposer.receive('n2', 'Prepare', 102, { from: 1, to: 1 });
    proposer.propose('x');
    proposer.persist();
    const entries = [{ ...value(1, 102), ballot: 102 }];
    const effects = proposer.receive('n2', 'Promise', 201, { from: 1, entries, chosenTo: 0 });
    expect(ballots(effects)).toMatchObject([{ reason: 'its own value', reasonCode: 'own-value' }]);
    expect(sentBy(effects)[0]).toMatchObject({ type: 'Accept', body: { entries: [{ data: 'x' }] } });
  });

  it('proposes commands one at a time', () => {
    const proposer = new BasicPaxosDriver();
    proposer.propose('x', 'y');
    proposer.persist();
    const accept = sentBy(proposer.receive('n2', 'Promise', 101, { from: 1, ...NOTHING }));
    expect(accept).toMatchObject([
      { type: 'Accept', body: { entries: [{ index: 1, data: 'x' }] } },
      { type: 'Accept', body: { entries: [{ index: 1, data: 'x' }] } },
    ]);
    proposer.persist();
    const chosen = proposer.receive('n2', 'Accepted', 101, { slots: [[1, 1]], round: 0 });
    expect(ballots(chosen)).toMatchObject([
      { stage: 'chosen', slot: 1, ballot: 101 },
      { stage: 'begun', slot: 2, ballot: 201 },
    ]);
  });

  it('backs off exponentially when preempted, unless backoff is disabled', () => {
    const pauses = (backOffMs: number): unknown[] => {
      const proposer = new BasicPaxosDriver({ options: { backOffMs } });
      proposer.propose('x');
      return Array.from({ length: 8 }, () => {
        const ballot = proposer.status.term;
        const outbid = proposer.receive('n2', 'Prepare', ballot + 1, { from: 1, to: 1 });
        const [defeat] = ballots(outbid);
        const { deadline = 0 } = proposer.replica;
        proposer.now = Math.max(proposer.now, deadline);
        while (proposer.status.term === ballot + 1) {
          proposer.now = Math.max(proposer.now, proposer.replica.deadline ?? 0);
          proposer.step({ kind: 'timeout' });
        }
        return defeat?.kind === 'ballot' ? defeat.pauseMs : undefined;
      });
    };
    // The test's random source always returns 0.5.
    expect(pauses(50)).toEqual([25, 50, 100, 200, 400, 800, 800, 800]);
    expect(pauses(0)).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
  });

  it('resends Prepare in the same ballot to nodes that have not replied within a heartbeat interval', () => {
    const proposer = new BasicPaxosDriver();
    proposer.propose('x');
    proposer.receive('n2', 'Promise', 101, { from: 1, ...NOTHING });
    expect(proposer.replica.timer).toBe('heartbeat');
    proposer.step({ kind: 'timeout' });
    proposer.now = 50;
    const asked = sentBy(proposer.step({ kind: 'timeout' }));
    expect(asked).toMatchObject([{ type: 'Prepare', to: 'n3', term: 101 }]);
  });

  it('reports a command as uncertain if a snapshot covers its slot', () => {
    const proposer = new BasicPaxosDriver();
    proposer.propose('x', 'y');
    proposer.persist();
    proposer.receive('n2', 'Promise', 101, { from: 1, ...NOTHING });
    const { configuration } = proposer.status.configuration;
    const mark = { lastIndex: 5, lastTerm: 202, hash: 7, ballot: 202, configuration };
    proposer.receive('n2', 'InstallSnapshot', 202, { ...mark, offset: 0, data: new Uint8Array(3), total: 3 });
    const { replies, transitions } = proposer.step({
      kind: 'machine',
      answer: { kind: 'snapshot-kept', index: 5 },
    });
    expect(replies).toMatchObject([{ kind: 'uncertain', id: 'x' }]);
    expect(transitions).toContainEqual(expect.objectContaining({ kind: 'ballot', stage: 'begun', slot: 6 }));
  });

  it.each([
    ['if its disk is not the one in the configuration', { disk: 'd2' }, 'n1 has lost its promises'],
    [
      'that exceed the size limit',
      { options: { maxUncommittedBytes: 40 } },
      'pending commands would exceed the limit of 40 characters',
    ],
  ])('rejects commands %s', (_when, setup, why) => {
    const { replies } = new BasicPaxosDriver(setup).propose('x', 'y'.repeat(40));
    expect(replies.at(-1)).toMatchObject({ kind: 'refused', reason: expect.stringContaining(why) as string });
  });
});

describe('an acceptor', () => {
  it('keeps a separate promise for each slot', () => {
    const acceptor = new BasicPaxosDriver();
    acceptor.receive('n3', 'Prepare', 503, { from: 1, to: 1 });
    expect(sentBy(acceptor.accept('n2', 102, [value(1, 102)]))).toMatchObject([
      { type: 'Reject', body: { promised: 503 } },
    ]);
    expect(sentBy(acceptor.accept('n2', 102, [value(2, 102)]))).toMatchObject([{ type: 'Accepted' }]);
  });

  it('records a promise that an Accept or a chosen value raises, once', () => {
    const acceptor = new BasicPaxosDriver();
    const votes = ({ transitions }: ReplicaEffects) => transitions.filter(({ kind }) => kind === 'vote');
    expect(votes(acceptor.accept('n2', 102, [value(1, 102)]))).toMatchObject([
      { slot: 1, term: 102, candidate: 'n2', reasonCode: 'no-prepare' },
    ]);
    expect(votes(acceptor.accept('n2', 102, [value(1, 102)]))).toEqual([]);
    const entries = [{ ...value(3, 203), ballot: 203 }];
    expect(votes(acceptor.receive('n2', 'Chosen', 203, { entries, chosenTo: 3 }))).toMatchObject([
      { slot: 3, term: 203, candidate: 'n3', reasonCode: 'no-prepare' },
    ]);
  });

  it('answers a Prepare for a chosen slot with the chosen value', () => {
    const acceptor = new BasicPaxosDriver();
    acceptor.receive('n2', 'Chosen', 102, { entries: [{ ...value(1, 102), ballot: 102 }], chosenTo: 1 });
    expect(sentBy(acceptor.receive('n3', 'Prepare', 203, { from: 1, to: 1 }))).toMatchObject([
      { type: 'Chosen', to: 'n3', body: { entries: [{ index: 1 }] } },
    ]);
  });

  it('deletes the promise for a slot in the same write that marks the slot as chosen', () => {
    const acceptor = new BasicPaxosDriver();
    acceptor.receive('n2', 'Prepare', 102, { from: 1, to: 1 });
    const { persist } = acceptor.receive('n2', 'Chosen', 102, {
      entries: [{ ...value(1, 102), ballot: 102 }],
      chosenTo: 1,
    });
    expect(persist?.deletes).toEqual([{ space: 'promise', from: 1, to: 1 }]);
    expect(persist?.puts).toContainEqual({ space: 'chosen', key: 0, value: 1 });
  });
});

describe('a restarted replica', () => {
  const rows: readonly StorageRow[] = [
    { space: 'meta', key: 0, value: { term: 503, votedFor: 'n3' } },
    { space: 'promise', key: 1, value: { ballot: 503 } },
  ];

  it('keeps its promises and never reuses a ballot', () => {
    const replica = new BasicPaxosDriver({ rows });
    expect(sentBy(replica.accept('n2', 102, [value(1, 102)]))).toMatchObject([{ type: 'Reject' }]);
    expect(sentBy(replica.propose('x'))[0]).toMatchObject({ type: 'Prepare', term: 601 });
  });

  it('rejects a malformed promise row', () => {
    const damaged = [{ space: 'promise', key: 1, value: { ballot: 'x' } }];
    expect(() => new BasicPaxosDriver({ rows: damaged })).toThrow('Row promise/1 is malformed');
  });

  it('rejects requests that need a leader', () => {
    const replica = new BasicPaxosDriver();
    const { transitions } = replica.step({ kind: 'operator', command: { kind: 'campaign' } });
    expect(transitions.at(-1)).toMatchObject({ kind: 'refuse', what: 'campaign' });
    const { replies } = replica.step({ kind: 'read', reads: [{ id: 'r1', mode: 'read-index' }] });
    expect(replies).toMatchObject([{ kind: 'unsupported', id: 'r1' }]);
  });
});
