import { describe, expect, it } from 'vitest';
import {
  appendReplyIn,
  appendsIn,
  entriesAfter,
  entryOf,
  FIVE,
  SingleReplica,
  transitionsOf,
} from './single-replica.ts';

describe('§5.3 log replication: the leader', () => {
  it('§5.3 a leader appends proposals and sends them to all followers before its own write completes', () => {
    const replica = new SingleReplica({ options: { termStartNoOp: false } });
    replica.becomeLeader();
    const effects = replica.propose('a', 'b', 'c');
    expect(
      appendsIn(effects).map(({ to, body }) => [to, body.prevLogIndex, body.entries.map(({ data }) => data)]),
    ).toEqual([
      ['n2', 0, ['a', 'b', 'c']],
      ['n3', 0, ['a', 'b', 'c']],
    ]);
    expect(effects.sendAfterPersist).toEqual([]);
    expect(effects.persist?.puts.map(({ space, key }) => [space, key])).toEqual([
      ['log', 1],
      ['log', 2],
      ['log', 3],
    ]);
    expect(transitionsOf(effects, 'append')).toMatchObject([
      { first: 1, last: 3, term: 1, entries: [{ id: 'c1/a', data: 'a' }, { id: 'c1/b' }, { id: 'c1/c' }] },
    ]);
  });

  it('§5.3 each AppendEntries carries the index and term of the preceding entry', () => {
    const replica = new SingleReplica({ terms: [1, 1, 2], term: 2, options: { termStartNoOp: false } });
    replica.becomeLeader();
    expect(appendsIn(replica.propose('x'))[0]?.body).toMatchObject({ prevLogIndex: 3, prevLogTerm: 2 });
  });

  it('§5.3 nextIndex starts after the leader’s last entry, and matchIndex starts at 0', () => {
    const replica = new SingleReplica({ terms: [1, 1, 2], term: 2 });
    expect(transitionsOf(replica.becomeLeader(), 'progress')).toEqual([
      { kind: 'progress', peer: 'n2', match: 0, next: 4, state: 'probe', inFlight: 0 },
      { kind: 'progress', peer: 'n3', match: 0, next: 4, state: 'probe', inFlight: 0 },
    ]);
  });

  it('§5.3 Leader Append-Only: a leader rejects another leader in the same term and keeps its log', () => {
    const replica = new SingleReplica();
    replica.becomeLeader();
    replica.propose('mine');
    const effects = replica.append('n2', 1, { entries: [entryOf(1, 1)] });
    expect(replica.status).toMatchObject({ role: 'leader', lastIndex: 2 });
    expect(transitionsOf(effects, 'refuse')).toMatchObject([
      { peer: 'n2', reason: 'n1 is the leader of term 1' },
    ]);
  });

  it('a follower redirects proposals to the leader, or reports that no leader is known', () => {
    const replica = new SingleReplica({ term: 5 });
    expect(replica.propose('x').replies).toEqual([
      { kind: 'redirect', id: 'c1/x', leader: undefined, reason: 'no leader is known in term 5' },
    ]);
    replica.append('n3', 5);
    expect(replica.propose('x').replies).toEqual([
      {
        kind: 'redirect',
        id: 'c1/x',
        leader: 'n3',
        reason: 'n3 is the leader of term 5',
        reasonCode: 'other-leader',
      },
    ]);
    expect(replica.status.lastIndex).toBe(0);
  });

  it('a leader that steps down reports only its uncommitted proposals as uncertain', () => {
    const replica = new SingleReplica({ terms: [1], term: 1 });
    replica.becomeLeader();
    replica.propose('committed');
    replica.persistAll();
    replica.acknowledge('n2', 3);
    expect(replica.status.commitIndex).toBe(3);
    replica.propose('open', 'lost');
    const effects = replica.append('n3', 6);
    expect(effects.replies).toEqual(
      ['c1/open', 'c1/lost'].map((id) => ({
        kind: 'uncertain',
        id,
        reason: 'n1 is no longer the leader of term 2: AppendEntries for term 6 from n3',
      })),
    );
  });

  it('a leader that steps down sends no replies for entries from earlier terms', () => {
    const replica = new SingleReplica({ terms: [1, 1], term: 1, options: { termStartNoOp: false } });
    replica.becomeLeader();
    expect(replica.append('n3', 6).replies).toEqual([]);
  });
});

describe('§5.3 log replication: flow control', () => {
  it('probes with one message, and sends the queued entries once the follower replies', () => {
    const replica = new SingleReplica({ options: { termStartNoOp: false } });
    replica.becomeLeader();
    expect(appendsIn(replica.propose('a')).map(({ body }) => body.entries.length)).toEqual([1, 1]);
    expect(appendsIn(replica.propose('b'))).toEqual([]);
    expect(appendsIn(replica.propose('c', 'd'))).toEqual([]);
    const effects = replica.acknowledge('n2', 1);
    expect(appendsIn(effects).map(({ to, body }) => [to, body.prevLogIndex, body.entries.length])).toEqual([
      ['n2', 1, 3],
    ]);
    expect(transitionsOf(effects, 'progress')).toEqual([
      { kind: 'progress', peer: 'n2', match: 1, next: 2, state: 'replicate', inFlight: 0 },
    ]);
  });

  it('limits the number and size of entries per message, but always sends at least one', () => {
    const few = new SingleReplica({ options: { termStartNoOp: false, maxEntriesPerMessage: 2 } });
    few.becomeLeader();
    expect(appendsIn(few.propose('a', 'b', 'c'))[0]?.body.entries).toHaveLength(2);
    expect(appendsIn(few.acknowledge('n2', 2))[0]?.body.entries).toHaveLength(1);
    const small = new SingleReplica({ options: { termStartNoOp: false, maxBytesPerMessage: 100 } });
    small.becomeLeader();
    expect(appendsIn(small.propose('x'.repeat(500), 'y'))[0]?.body.entries).toHaveLength(1);
    const fit = new SingleReplica({ options: { termStartNoOp: false, maxBytesPerMessage: 100 } });
    fit.becomeLeader();
    expect(appendsIn(fit.propose('x', 'y', 'z'))[0]?.body.entries).toHaveLength(2);
  });

  it('sends only heartbeats to an unresponsive follower, and sends the entries once it replies', () => {
    const replica = new SingleReplica({ options: { termStartNoOp: false } });
    replica.becomeLeader();
    replica.propose('a');
    for (let round = 0; round < 3; round++)
      expect(appendsIn(replica.timeout()).map(({ body }) => body.entries.length)).toEqual([0, 0]);
    expect(appendsIn(replica.propose('b'))).toEqual([]);
    const answered = appendsIn(replica.acknowledge('n2', 0));
    expect(answered.map(({ to, body }) => [to, body.entries.length])).toEqual([['n2', 2]]);
  });

  it('does not resend in-flight entries after a duplicate rejection', () => {
    const replica = new SingleReplica({ terms: [1, 1, 1], term: 1 });
    replica.becomeLeader();
    const refusal = {
      success: false,
      prevLogIndex: 3,
      conflictIndex: 1,
      reason: 'entry 3 is missing: the log ends at 0@0',
    };
    expect(appendsIn(replica.appendReply('n2', 2, refusal))).toHaveLength(1);
    expect(appendsIn(replica.appendReply('n2', 2, refusal))).toEqual([]);
  });

  it('ignores a delayed rejection of entries that the follower has acknowledged', () => {
    const replica = new SingleReplica({ terms: [1, 1, 1], term: 1, options: { termStartNoOp: false } });
    replica.becomeLeader();
    replica.acknowledge('n2', 3);
    replica.appendReply('n2', 2, { success: false, prevLogIndex: 3, conflictIndex: 1 });
    expect(appendsIn(replica.propose('x')).find(({ to }) => to === 'n2')?.body.prevLogIndex).toBe(3);
  });

  it('does not lower matchIndex after a delayed acknowledgement', () => {
    const replica = new SingleReplica({ terms: [1, 1, 1], term: 1, options: { termStartNoOp: false } });
    replica.becomeLeader();
    replica.acknowledge('n2', 3);
    const effects = replica.acknowledge('n2', 1);
    expect(transitionsOf(effects, 'progress')).toEqual([]);
    expect(appendsIn(replica.propose('x')).find(({ to }) => to === 'n2')?.body.prevLogIndex).toBe(3);
  });
});

describe('§5.3 log replication: the follower', () => {
  it('§5.3 consistency check: a follower rejects entries if it lacks the preceding entry', () => {
    const replica = new SingleReplica({ terms: [1, 1] });
    const effects = replica.append('n2', 1, { prevLogIndex: 5, prevLogTerm: 1, entries: entriesAfter(5, 1) });
    expect(appendReplyIn(effects)).toEqual({
      success: false,
      prevLogIndex: 5,
      matchIndex: 0,
      conflictIndex: 3,
      reason: 'entry 5 is missing: the log ends at 2@1',
      round: 1,
    });
    expect(replica.status.lastIndex).toBe(2);
  });

  it('§5.3 consistency check: a follower rejects a term mismatch and returns the first index of the conflicting term', () => {
    const replica = new SingleReplica({ terms: [1, 2, 2, 2] });
    const effects = replica.append('n2', 3, { prevLogIndex: 4, prevLogTerm: 3, entries: entriesAfter(4, 3) });
    expect(appendReplyIn(effects)).toEqual({
      success: false,
      prevLogIndex: 4,
      matchIndex: 0,
      conflictIndex: 2,
      conflictTerm: 2,
      reason: 'entry 4 has term 2, but the leader expects term 3',
      round: 1,
    });
    expect(replica.terms).toEqual([1, 2, 2, 2]);
  });

  it('§5.3 a conflicting entry is removed along with all that follow it', () => {
    const replica = new SingleReplica({ terms: [1, 2, 2, 2] });
    const effects = replica.append('n2', 3, { prevLogIndex: 2, prevLogTerm: 2, entries: entriesAfter(2, 3) });
    expect(replica.terms).toEqual([1, 2, 3]);
    expect(effects.persist?.deletes).toEqual([{ space: 'log', from: 3, to: 4 }]);
    expect(effects.persist?.puts.map(({ space, key }) => `${space}/${key}`)).toEqual(['log/3', 'meta/0']);
    expect(transitionsOf(effects, 'truncate')).toEqual([
      { kind: 'truncate', first: 3, last: 4, reason: 'entry 3 has term 2 here, but term 3 on n2' },
    ]);
    expect(appendReplyIn(effects)).toEqual({ success: true, prevLogIndex: 2, matchIndex: 3, round: 1 });
  });

  it('§5.3 a delayed AppendEntries with matching entries does not truncate the log', () => {
    const replica = new SingleReplica({ terms: [1, 1, 1, 1] });
    const effects = replica.append('n2', 1, { prevLogIndex: 1, prevLogTerm: 1, entries: entriesAfter(1, 1) });
    expect(replica.status.lastIndex).toBe(4);
    expect(effects.persist).toBeUndefined();
    expect(appendReplyIn(effects)).toEqual({ success: true, prevLogIndex: 1, matchIndex: 2, round: 1 });
  });

  it('§5.3 a heartbeat is acknowledged only up to prevLogIndex', () => {
    const replica = new SingleReplica({ terms: [1, 1, 2, 2] });
    expect(appendReplyIn(replica.append('n2', 3, { prevLogIndex: 2, prevLogTerm: 1 })).matchIndex).toBe(2);
    expect(replica.status.lastIndex).toBe(4);
  });

  it('§5.3 entries from several terms are stored in one write and reported as one transition per term', () => {
    const replica = new SingleReplica({ terms: [1] });
    const effects = replica.append('n2', 5, {
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: entriesAfter(1, 1, 2, 2, 4),
    });
    expect(transitionsOf(effects, 'append').map(({ first, last, term }) => [first, last, term])).toEqual([
      [2, 2, 1],
      [3, 4, 2],
      [5, 5, 4],
    ]);
    expect(transitionsOf(effects, 'append').every(({ entries }) => entries === undefined)).toBe(true);
    expect(effects.persist?.puts).toHaveLength(5);
    expect(replica.terms).toEqual([1, 1, 2, 2, 4]);
  });

  it('§5.3 an acknowledgement waits for the disk, even if an earlier step started the write', () => {
    const replica = new SingleReplica();
    const first = replica.append('n2', 1, { entries: entriesAfter(0, 1) });
    expect([first.send.length, first.sendAfterPersist.length]).toEqual([0, 1]);
    const again = replica.append('n2', 1, { entries: entriesAfter(0, 1) });
    expect([again.send.length, again.sendAfterPersist.length, again.persist]).toEqual([0, 1, undefined]);
  });

  it('§5.3 AppendEntries is idempotent', () => {
    const replica = new SingleReplica();
    replica.append('n2', 1, { entries: entriesAfter(0, 1, 1) });
    const { lastHash } = replica.status;
    replica.append('n2', 1, { entries: entriesAfter(0, 1, 1) });
    expect(replica.status).toMatchObject({ lastIndex: 2, lastHash });
  });

  it('rejects malformed or misaddressed messages with a reason', () => {
    const replica = new SingleReplica({ voters: FIVE });
    const gap = replica.append('n2', 1, { entries: [entryOf(2, 1)] });
    expect(transitionsOf(gap, 'refuse')).toMatchObject([{ reason: 'expected entry 1, but its index is 2' }]);
    const backwards = replica.append('n2', 3, { entries: entriesAfter(0, 2, 1) });
    expect(transitionsOf(backwards, 'refuse')).toMatchObject([
      { reason: 'entry 2 has the invalid term 1 after term 2' },
    ]);
    const future = replica.append('n2', 3, { entries: entriesAfter(0, 4) });
    expect(transitionsOf(future, 'refuse')).toMatchObject([
      { reason: 'entry 1 has the invalid term 4 after term 0' },
    ]);
    const nowhere = replica.append('n2', 3, { prevLogTerm: 2 });
    expect(transitionsOf(nowhere, 'refuse')).toMatchObject([
      { reason: 'the previous entry 0 cannot have term 2' },
    ]);
    const misdirected = { type: 'TimeoutNow', from: 'n2', to: 'n3', term: 9, body: {} };
    const itself = { type: 'TimeoutNow', from: 'n1', to: 'n1', term: 9, body: {} };
    for (const message of [misdirected, itself]) {
      expect(transitionsOf(replica.receive(message), 'refuse')).toMatchObject([
        { what: 'TimeoutNow', reason: 'the message is not addressed to n1 by another node' },
      ]);
    }
    const termless = { type: 'TimeoutNow', from: 'n2', to: 'n1', term: 0, body: {} };
    expect(transitionsOf(replica.receive(termless), 'refuse')).toMatchObject([
      { reason: '0 is not a valid term' },
    ]);
    for (const type of [
      'RequestVote',
      'RequestVoteReply',
      'PreVote',
      'PreVoteReply',
      'AppendEntries',
      'AppendEntriesReply',
      'InstallSnapshot',
      'InstallSnapshotReply',
      'ReadIndex',
      'ReadIndexReply',
      'Hello',
    ]) {
      const effects = replica.receive({ type, from: 'n2', to: 'n1', term: 9, body: {} });
      expect(transitionsOf(effects, 'refuse')).toHaveLength(1);
    }
    expect(replica.status).toMatchObject({ term: 0, lastIndex: 0, leader: null });
  });

  it('a leader rejects an acknowledgement beyond the end of its log', () => {
    const replica = new SingleReplica();
    replica.becomeLeader();
    const effects = replica.acknowledge('n2', 99);
    expect(transitionsOf(effects, 'refuse')).toMatchObject([
      { reason: "match index 99 is beyond the leader's log, which ends at 1" },
    ]);
    expect(replica.status.commitIndex).toBe(0);
  });

  it('§7 a follower gets the snapshot if its unacknowledged entries have been compacted', () => {
    const options = { termStartNoOp: false, snapshotEveryEntries: 2, snapshotKeepEntries: 0 };
    const replica = new SingleReplica({ options });
    replica.becomeLeader();
    replica.propose('a', 'b');
    replica.persistAll();
    replica.applied(replica.acknowledge('n2', 2));
    replica.machine({ kind: 'snapshot-saved', index: 2, bytes: 10 });
    expect(replica.timeout().machine).toMatchObject([{ kind: 'read-chunk', index: 2, peer: 'n3' }]);
  });
});
