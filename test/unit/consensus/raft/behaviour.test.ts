/** Tests the options that imitate real Raft libraries, on one replica. */
import { describe, expect, it } from 'vitest';
import { computeRaftLeaseMs } from '../../../../src-main/consensus/raft/behaviour-options.ts';
import { validateRaftOptionChanges } from '../../../../src-main/consensus/raft/change-options.ts';
import { resolveRaftOptions } from '../../../../src-main/consensus/raft/options.ts';
import { appendReplyIn, appendsIn, entriesAfter, SingleReplica, type Setup } from './single-replica.ts';

const TIMERS = { electionTimeoutMs: { min: 1_000, max: 2_000 }, heartbeatMs: 100, checkQuorum: true };

/** Returns a replica in term 1. With the default random numbers, ticks fall on 50, 150, 250 ms and so on. */
function createReplica(options: Setup['options'], random = () => 0.5): SingleReplica {
  return new SingleReplica({ term: 1, options: { ...TIMERS, ...options }, random });
}

/** Delivers a heartbeat from n2 at this time, and returns the election deadline. */
function hearLeaderAt(replica: SingleReplica, now: number, term = 1): number {
  replica.now = now;
  replica.append('n2', term);
  return replica.deadline;
}

function grantsPreVote(replica: SingleReplica, now: number, from = 'n3'): boolean {
  replica.now = now;
  const [reply] = replica.preVote(from, 2).sendAfterPersist;
  return (reply!.body as { granted: boolean }).granted;
}

/** Fires the heartbeat timer of a leader that gets no replies, and returns when it steps down. */
function findStepDownTime(replica: SingleReplica): number {
  const since = replica.now;
  while (replica.status.role === 'leader') replica.timeout();
  return replica.now - since;
}

describe('a timer that counts ticks', () => {
  const ticks = { electionTimer: 'ticks' } as const;

  it('fires on a tick, and keeps its timeout until the term changes', () => {
    let random = 0.5;
    const replica = createReplica(ticks, () => random);
    random = 0.999;
    expect([10, 40, 60].map((now) => hearLeaderAt(replica, now))).toEqual([1_450, 1_450, 1_550]);
    expect(hearLeaderAt(replica, 60, 2)).toBe(1_950);
    random = 0;
    expect(hearLeaderAt(replica, 60, 3)).toBe(1_050);
  });

  it('has shorter ticks with ticksPerHeartbeat', () => {
    expect(hearLeaderAt(createReplica({ ...ticks, ticksPerHeartbeat: 2 }), 10)).toBe(1_475);
  });

  it('ends stickiness up to one tick early, and the lease allows for that', () => {
    const replica = createReplica(ticks);
    hearLeaderAt(replica, 49);
    expect([949, 950].map((now) => grantsPreVote(replica, now))).toEqual([false, true]);
    const options = resolveRaftOptions({ ...TIMERS, ...ticks, reads: 'lease', clockDriftBound: 0 });
    expect(computeRaftLeaseMs(options)).toBe(900);
    expect(validateRaftOptionChanges(options, { heartbeatMs: 200 })).toMatch('the lease depends on them');
    expect(validateRaftOptionChanges({ ...options, reads: 'log' }, { heartbeatMs: 200 })).toBeUndefined();
  });

  it('makes a leader check its quorum only once per timeout', () => {
    const replica = createReplica(ticks);
    replica.becomeLeader();
    replica.now += 10;
    replica.acknowledge('n2', 1);
    expect(findStepDownTime(replica)).toBe(1_990);
  });
});

describe('a polling timer', () => {
  it('fires at the first poll that follows the minimum timeout of silence', () => {
    const replica = createReplica({ electionTimer: 'polling' });
    const deadlines = [100, 500, 501, 2_000, 2_001].map((now) => hearLeaderAt(replica, now));
    expect(deadlines).toEqual([1_500, 1_500, 3_000, 3_000, 4_500]);
  });
});

describe('stickyUntilTimeout', () => {
  it('refuses until the own timer fires, except to the leader itself', () => {
    const replica = createReplica({ stickyUntilTimeout: true, preVote: true });
    hearLeaderAt(replica, 0);
    expect([grantsPreVote(replica, 10, 'n2'), grantsPreVote(replica, 1_499)]).toEqual([true, false]);
    replica.timeout();
    expect(grantsPreVote(replica, 1_500)).toBe(true);
  });
});

it.each([
  { options: { stepDownAfter: 0.5 }, afterMs: 500 },
  { options: { stepDownAfter: 0.5, electionTimeoutMs: { min: 4_000, max: 8_000 } }, afterMs: 2_000 },
  { options: { stepDownAfter: 0.1 }, afterMs: 200 },
])('a leader with $options steps down after $afterMs ms', ({ options, afterMs }) => {
  const replica = createReplica(options);
  replica.becomeLeader();
  expect(findStepDownTime(replica)).toBe(afterMs);
});

describe('blockingDisk', () => {
  const blocking = { electionTimer: 'ticks', blockingDisk: true } as const;

  it('lets a leader send an entry, but holds one heartbeat until the write completes', () => {
    const replica = createReplica(blocking);
    expect(replica.becomeLeader().send).toHaveLength(2);
    expect(replica.timeout().send).toEqual([]);
    replica.now += 5_000;
    expect(replica.timeout().send).toEqual([]);
    expect(appendsIn(replica.persistOne()).map(({ to }) => to)).toEqual(['n2', 'n3']);
    expect(replica.status.role).toBe('leader');
  });

  it.each([
    { writeMs: 120, deadline: 1_450 },
    { writeMs: 3_000, deadline: 4_350 },
  ])('counts one tick for a write of $writeMs ms', ({ writeMs, deadline }) => {
    const replica = createReplica(blocking);
    replica.append('n2', 1, { entries: entriesAfter(0, 1) });
    replica.now = writeMs;
    replica.step({ kind: 'timeout' });
    replica.persistOne();
    expect([replica.status.role, replica.deadline]).toEqual(['follower', deadline]);
  });
});

describe('heartbeatsBypassDisk', () => {
  it('answers a heartbeat during a write, but acknowledges only durable entries', () => {
    const replica = createReplica({ heartbeatsBypassDisk: true });
    expect(replica.append('n2', 1, { entries: entriesAfter(0, 1) }).send).toEqual([]);
    const effects = replica.append('n2', 1, { prevLogIndex: 1, prevLogTerm: 1 });
    expect(effects.send).toHaveLength(1);
    expect(appendReplyIn(effects)).toMatchObject({ success: true, matchIndex: 0 });
  });

  it('still waits for a new term to become durable', () => {
    const replica = createReplica({ heartbeatsBypassDisk: true });
    expect([replica.append('n2', 2).send, replica.append('n2', 2).send]).toEqual([[], []]);
    replica.persistAll();
    expect(replica.append('n2', 2).send).toHaveLength(1);
  });

  it('without overlapPersistence sends heartbeats during a write, and the entries after it', () => {
    const replica = createReplica({ heartbeatsBypassDisk: true, overlapPersistence: false });
    replica.becomeLeader();
    const heartbeats = replica.timeout();
    expect(heartbeats.sendAfterPersist).toEqual([]);
    expect(appendsIn(heartbeats).map(({ body }) => body.entries.length)).toEqual([0, 0]);
    expect(appendsIn(replica.persistOne()).map(({ body }) => body.entries.length)).toEqual([1, 1]);
  });
});

describe('diskStallTimeoutMs', () => {
  /** Returns a leader whose first entry is still being written. */
  function createWritingLeader(diskStallTimeoutMs: number): SingleReplica {
    const replica = createReplica({ diskStallTimeoutMs, checkQuorum: false });
    replica.becomeLeader();
    return replica;
  }

  it('makes a leader step down, and start no election until the write completes', () => {
    const replica = createWritingLeader(250);
    replica.timeout();
    replica.timeout();
    expect(replica.status.role).toBe('leader');
    expect(replica.timeout().transitions).toContainEqual(
      expect.objectContaining({ kind: 'role', to: 'follower', reasonCode: 'disk-stalled' }),
    );
    replica.timeout();
    expect(replica.status.role).toBe('follower');
    replica.persistAll();
    replica.timeout();
    expect(replica.status.role).toBe('candidate');
  });

  it('does not count the time that a write waits for an earlier write', () => {
    const replica = createWritingLeader(250);
    replica.propose('a');
    replica.timeout();
    replica.timeout();
    replica.persistOne();
    replica.timeout();
    replica.timeout();
    expect(replica.status.role).toBe('leader');
  });

  it('ignores an idle disk, and does nothing if it is 0', () => {
    const [idle, off] = [createWritingLeader(250), createWritingLeader(0)] as const;
    idle.persistAll();
    for (const replica of [idle, off]) {
      for (let beat = 0; beat < 10; beat++) replica.timeout();
      expect(replica.status.role).toBe('leader');
    }
  });
});
