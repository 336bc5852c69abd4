import { describe, expect, it } from 'vitest';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import { createRaft } from '../../../../src-main/consensus/raft/replica.ts';
import type { StorageRow } from '../../../../src-main/consensus/replica.ts';
import { entriesAfter, rowsOf, SingleReplica, THREE, voteReplyIn } from './single-replica.ts';

function createFrom(rows: readonly StorageRow[], applied = 0): ReturnType<typeof createRaft> {
  const options = { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 };
  return createRaft({
    id: 'n1',
    configuration: createVoterConfiguration(THREE),
    options,
    rows,
    applied,
    random: () => 0,
    now: 1000,
  });
}

describe('§5.1 restart from persistent state', () => {
  it('§5.1 a server restarts as a follower with its term, vote and log, and starts its election timer', () => {
    const rows = rowsOf([1, 1, 3], 4, 'n2');
    const raft = createFrom([...rows].reverse());
    expect(raft.status).toMatchObject({
      role: 'follower',
      term: 4,
      votedFor: 'n2',
      leader: null,
      lastIndex: 3,
      commitIndex: 0,
      durableIndex: 3,
      runs: [
        { first: 1, last: 2, term: 1 },
        { first: 3, last: 3, term: 3 },
      ],
    });
    expect(raft.deadline).toBe(1150);
  });

  it('§5.1 a vote survives a crash', () => {
    const replica = new SingleReplica({ term: 4, votedFor: 'n2' });
    expect(voteReplyIn(replica.requestVote('n3', 4, 9, 4)).reason).toBe('already voted for n2 in term 4');
    expect(voteReplyIn(replica.requestVote('n2', 4, 0, 0)).granted).toBe(true);
  });

  it('§5.1 a candidate that crashed starts its next election in a new term', () => {
    const replica = new SingleReplica({ term: 4, votedFor: 'n1' });
    replica.timeout();
    expect(replica.status.term).toBe(5);
  });

  it('applied entries count as committed and are not applied again', () => {
    const replica = new SingleReplica({ terms: [1, 1, 1], applied: 2 });
    expect(replica.status).toMatchObject({ commitIndex: 2, appliedIndex: 2 });
    const effects = replica.append('n2', 1, { prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 3 });
    expect(effects.apply.map(({ index }) => index)).toEqual([3]);
  });

  it('the persisted rows restore an identical log', () => {
    const replica = new SingleReplica();
    const disk = new Map<string, StorageRow>();
    const steps = [
      replica.append('n2', 1, { entries: entriesAfter(0, 1, 1, 1) }),
      replica.append('n3', 3, { prevLogIndex: 1, prevLogTerm: 1, entries: entriesAfter(1, 2, 3) }),
      replica.requestVote('n2', 5, 9, 4),
    ];
    for (const { persist } of steps) {
      for (const range of persist?.deletes ?? []) {
        for (let key = range.from; key <= range.to; key++) disk.delete(`${range.space}/${key}`);
      }
      for (const row of persist?.puts ?? []) disk.set(`${row.space}/${row.key}`, row);
    }
    const { term, votedFor, lastIndex, lastHash, runs } = replica.status;
    expect(createFrom([...disk.values()]).status).toMatchObject({
      term,
      votedFor,
      lastIndex,
      lastHash,
      runs,
    });
    expect({ term, votedFor, lastIndex }).toEqual({ term: 5, votedFor: 'n2', lastIndex: 3 });
  });

  it.each([
    {
      damage: 'a missing row',
      change: (rows: StorageRow[]) => rows.filter(({ key }) => key !== 2),
      error: 'Row log/2 is missing: the next row is log/3',
    },
    {
      damage: 'a changed command',
      change: (rows: StorageRow[]) =>
        rows.map((row) =>
          row.key === 2 ? { ...row, value: { ...(row.value as object), data: 'something else' } } : row,
        ),
      error: 'Row log/2 does not follow from the earlier entries',
    },
    {
      damage: 'a current term older than the log',
      change: (rows: StorageRow[]) =>
        rows.map((row) => (row.space === 'meta' ? { ...row, value: { term: 1, votedFor: null } } : row)),
      error: 'Row meta/0 holds term 1, but the log has an entry from term 3',
    },
    {
      damage: 'a malformed entry',
      change: (rows: StorageRow[]) =>
        rows.map((row) => (row.key === 2 ? { ...row, value: { term: 'x' } } : row)),
      error: 'Row log/2 is malformed',
    },
    {
      damage: 'a malformed vote',
      change: (rows: StorageRow[]) =>
        rows.map((row) => (row.space === 'meta' ? { ...row, value: null } : row)),
      error: 'Row meta/0 is malformed',
    },
    {
      damage: 'an unknown row',
      change: (rows: StorageRow[]) => [...rows, { space: 'snapshot', key: 1, value: {} }],
      error: 'Row snapshot/1 is not a Raft row',
    },
  ])('throws an error that names the row if it finds $damage', ({ change, error }) => {
    expect(() => createFrom(change(rowsOf([1, 1, 3], 4, 'n2')))).toThrow(error);
  });

  it('throws if the state machine has applied more entries than the log holds', () => {
    expect(() => createFrom(rowsOf([1, 1], 1, null), 3)).toThrow(
      'the log ends at 2: entries are missing from the disk',
    );
  });

  it('rejects invalid options', () => {
    expect(() => new SingleReplica({ options: { electionTimeoutMs: { min: 300, max: 150 } } })).toThrow(
      'electionTimeoutMs.max',
    );
    expect(() => new SingleReplica({ options: { heartbeatMs: 0 } })).toThrow('heartbeatMs');
    expect(() => new SingleReplica({ options: { maxEntriesPerMessage: 0.5 } })).toThrow(
      'maxEntriesPerMessage',
    );
  });

  it('throws if the host reports an unrequested write or apply, or its clock goes backwards', () => {
    const replica = new SingleReplica();
    expect(() => replica.step({ kind: 'persisted', id: 1 })).toThrow('only requested writes');
    expect(() => replica.step({ kind: 'applied', index: 1 })).toThrow(
      'applies only entries that the replica returned',
    );
    replica.now = -1;
    expect(() => replica.step({ kind: 'timeout' })).toThrow('clock never goes backwards');
  });
});
