import { describe, expect, it } from 'vitest';
import {
  EMPTY_CONFIGURATION,
  createVoterConfiguration,
} from '../../../../src-main/consensus/configuration.ts';
import type {
  Configuration,
  ReplicaEffects,
  MembershipChange,
} from '../../../../src-main/consensus/replica.ts';
import {
  appendReplyIn,
  appendsIn,
  entriesAfter,
  entryOf,
  sentIn,
  sentOfType,
  SingleReplica,
  THREE,
  transitionsOf,
  voteReplyIn,
  type Setup,
} from './single-replica.ts';

type Transition = 'auto' | 'simple' | 'joint' | 'joint-explicit';

function change(
  replica: SingleReplica,
  changes: readonly MembershipChange[],
  transition: Transition = 'auto',
): ReplicaEffects {
  return replica.operator({ kind: 'change-membership', changes, transition });
}

/** Returns a leader whose first entry is committed. */
function leaderOf(setup: Setup = {}): SingleReplica {
  const replica = new SingleReplica(setup);
  replica.becomeLeader();
  replica.persistAll();
  for (const voter of replica.voters) {
    if (voter !== replica.id) replica.acknowledge(voter, replica.status.lastIndex);
  }
  return replica;
}

function inForce(replica: SingleReplica): Configuration {
  return replica.status.configuration.configuration;
}

const ADD_N4: MembershipChange = { kind: 'add-voter', node: 'n4' };
const REMOVE_N3: MembershipChange = { kind: 'remove', node: 'n3' };

describe('§6, dissertation §4.1 a configuration takes effect as soon as it is in the log', () => {
  it('§4.1 the leader adopts it on append, sends it to the new server and uses it for quorums', () => {
    const replica = leaderOf();
    const effects = change(replica, [ADD_N4]);
    expect(inForce(replica).voters).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(transitionsOf(effects, 'configuration')).toMatchObject([{ stage: 'adopted', index: 2 }]);
    expect(sentIn(effects).map(({ to }) => to)).toContain('n4');
    replica.persistAll();
    replica.acknowledge('n2', 2);
    expect(replica.status.commitIndex).toBe(1);
    const committed = replica.acknowledge('n4', 2);
    expect(replica.status.commitIndex).toBe(2);
    expect(transitionsOf(committed, 'configuration')).toMatchObject([{ stage: 'committed', index: 2 }]);
  });

  it('§4.1 a follower adopts it on append, before it is committed', () => {
    const follower = new SingleReplica({ term: 1 });
    const data = JSON.stringify(createVoterConfiguration(['n1', 'n2', 'n3', 'n4']));
    follower.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data }] });
    expect(follower.status).toMatchObject({ commitIndex: 0, configuration: { index: 1 } });
    expect(inForce(follower).voters).toHaveLength(4);
  });

  it('§4.1 a follower reverts to the previous configuration if the entry is truncated', () => {
    const follower = new SingleReplica({ term: 1 });
    const data = JSON.stringify(createVoterConfiguration(['n2', 'n3']));
    follower.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data }] });
    expect(follower.status.role).toBe('learner');
    const effects = follower.append('n3', 2, { entries: [entryOf(1, 2)] });
    expect(transitionsOf(effects, 'configuration')).toMatchObject([{ stage: 'rolled-back', index: 0 }]);
    expect(inForce(follower).voters).toEqual(THREE);
    expect(follower.status.role).toBe('follower');
    expect(follower.deadline).toBeGreaterThan(follower.now);
  });

  it('§4.2.2 a server whose removal may be uncommitted can start an election, but its own vote does not count', () => {
    const replica = new SingleReplica({ term: 1 });
    const data = JSON.stringify(createVoterConfiguration(['n2', 'n3']));
    replica.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data }] });
    expect(replica.deadline).toBeGreaterThan(replica.now);
    replica.timeout();
    replica.persistAll();
    replica.voteReply('n2', 2);
    expect(replica.status).toMatchObject({ role: 'candidate', term: 2 });
    replica.voteReply('n3', 2);
    expect(replica.status.role).toBe('leader');
  });

  it('§4.2.2 a server starts no elections once it knows that its removal is committed', () => {
    const replica = new SingleReplica({ term: 1 });
    const data = JSON.stringify(createVoterConfiguration(['n2', 'n3']));
    const entries = [{ index: 1, term: 1, kind: 'configuration', data }] as const;
    replica.append('n2', 1, { entries, leaderCommit: 1 });
    replica.operator({ kind: 'campaign' });
    expect(replica.status).toMatchObject({ role: 'learner', term: 1 });
    expect(replica.raft.deadline).toBeUndefined();
  });

  it('§4.1 a restarted server uses the latest configuration in its log', () => {
    const configuration = createVoterConfiguration(['n1', 'n2', 'n3', 'n4', 'n5']);
    const first = new SingleReplica({ term: 1 });
    const { persist } = first.append('n2', 1, {
      entries: [
        { index: 1, term: 1, kind: 'configuration', data: JSON.stringify(configuration) },
        ...entriesAfter(1, 1),
      ],
    });
    const meta = { space: 'meta', key: 0, value: { term: 1, votedFor: null } };
    const second = new SingleReplica({ rows: [meta, ...(persist?.puts ?? [])] });
    expect(second.status.configuration).toEqual({ index: 1, configuration });
  });
});

describe('§6, dissertation §4.1 one change at a time', () => {
  it('§4.1 a leader rejects a change while another is uncommitted', () => {
    const replica = leaderOf();
    change(replica, [ADD_N4]);
    expect(transitionsOf(change(replica, [REMOVE_N3]), 'refuse')).toMatchObject([
      { what: 'change-membership', reason: 'the membership change in entry 2 is not committed yet' },
    ]);
  });

  it('raft-dev 2015-07-10: a leader rejects a change until it has committed an entry in its own term', () => {
    const replica = new SingleReplica({ terms: [1, 1], term: 1 });
    replica.becomeLeader();
    expect(transitionsOf(change(replica, [ADD_N4]), 'refuse')).toMatchObject([
      { reason: 'the leader has not yet committed an entry in term 2' },
    ]);
    replica.persistAll();
    replica.acknowledge('n2', 3);
    expect(transitionsOf(change(replica, [ADD_N4]), 'refuse')).toEqual([]);
  });

  it('a follower rejects a change, and so does a leader during a leadership transfer', () => {
    const follower = new SingleReplica({ term: 1 });
    expect(transitionsOf(change(follower, [ADD_N4]), 'refuse')).toMatchObject([
      { reason: 'no leader is known in term 1' },
    ]);
    const leader = leaderOf();
    leader.propose('x');
    leader.operator({ kind: 'transfer-leadership', to: 'n2' });
    expect(transitionsOf(change(leader, [ADD_N4]), 'refuse')).toMatchObject([
      { reason: 'leadership is being transferred to n2' },
    ]);
  });

  it('§4.1 changing two voters at once requires a joint configuration', () => {
    const both: MembershipChange[] = [ADD_N4, { kind: 'add-voter', node: 'n5' }];
    expect(transitionsOf(change(leaderOf(), both, 'simple'), 'refuse')[0]?.reason).toContain(
      '2 voters would change at once',
    );
    const replica = leaderOf();
    change(replica, both);
    expect(inForce(replica)).toMatchObject({
      voters: ['n1', 'n2', 'n3', 'n4', 'n5'],
      outgoing: THREE,
      autoLeave: true,
    });
  });
});

describe('dissertation §4.2.1 learners', () => {
  it('§4.2.1 a learner receives the log but does not count towards a quorum', () => {
    const configuration = { ...createVoterConfiguration(THREE), learners: ['n4'] };
    const replica = new SingleReplica({ configuration });
    const elected = replica.becomeLeader();
    expect(sentOfType(elected, 'AppendEntries').map(({ to }) => to)).toEqual(['n2', 'n3', 'n4']);
    replica.persistAll();
    replica.acknowledge('n4', 1);
    expect(replica.status.commitIndex).toBe(0);
    replica.acknowledge('n2', 1);
    expect(replica.status.commitIndex).toBe(1);
  });

  it('§4.2.1 a learner has no election timer and cannot start an election', () => {
    const configuration = { ...createVoterConfiguration(['n2', 'n3']), learners: ['n1'] };
    const learner = new SingleReplica({ configuration });
    expect(learner.status.role).toBe('learner');
    expect(learner.raft.deadline).toBeUndefined();
    expect(transitionsOf(learner.operator({ kind: 'campaign' }), 'refuse')).toMatchObject([
      { what: 'campaign', reason: 'n1 is not a voter' },
    ]);
  });

  it('a learner grants votes, because it may have been promoted without knowing it and the election may need its vote', () => {
    const configuration = { ...createVoterConfiguration(['n2', 'n3']), learners: ['n1'] };
    const learner = new SingleReplica({ configuration });
    expect(voteReplyIn(learner.requestVote('n2', 3, 5, 2)).granted).toBe(true);
    expect(learner.status).toMatchObject({ role: 'learner', votedFor: 'n2' });
  });

  it('a promoted learner starts its election timer as soon as it has the entry', () => {
    const configuration = { ...createVoterConfiguration(['n2', 'n3']), learners: ['n1'] };
    const learner = new SingleReplica({ configuration });
    const data = JSON.stringify(createVoterConfiguration(THREE));
    learner.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data }] });
    expect(learner.status.role).toBe('follower');
    expect(learner.deadline).toBe(225);
  });

  it('a server that joins with an empty configuration is a learner until it receives one', () => {
    const replica = new SingleReplica({ id: 'n4', configuration: EMPTY_CONFIGURATION });
    expect(replica.status.role).toBe('learner');
    replica.append('n1', 1, {
      entries: [
        {
          index: 1,
          term: 1,
          kind: 'configuration',
          data: JSON.stringify(createVoterConfiguration([...THREE, 'n4'])),
        },
      ],
    });
    expect(replica.status.role).toBe('follower');
  });
});

describe('dissertation §4.2.2 removing the leader', () => {
  it('§4.2.2 a removed leader keeps leading without counting itself, and steps down once the change is committed', () => {
    const replica = leaderOf();
    change(replica, [{ kind: 'remove', node: 'n1' }]);
    replica.persistAll();
    replica.acknowledge('n2', 2);
    expect(replica.status).toMatchObject({ role: 'leader', commitIndex: 1 });
    const effects = replica.acknowledge('n3', 2);
    expect(replica.status).toMatchObject({ role: 'learner', commitIndex: 2, leader: null });
    expect(replica.raft.deadline).toBeUndefined();
    expect(transitionsOf(effects, 'role')).toMatchObject([
      { reason: 'the configuration in entry 2 is committed, and n1 is no longer a voter' },
    ]);
  });

  it('without stepDownOnRemoval, a removed leader keeps leading as a non-voter', () => {
    const replica = leaderOf({ options: { stepDownOnRemoval: false } });
    change(replica, [{ kind: 'remove', node: 'n1' }]);
    replica.persistAll();
    replica.acknowledge('n2', 2);
    replica.acknowledge('n3', 2);
    replica.propose('x');
    replica.persistAll();
    replica.acknowledge('n2', 3);
    expect(replica.status).toMatchObject({ role: 'leader', commitIndex: 2 });
    replica.acknowledge('n3', 3);
    expect(replica.status.commitIndex).toBe(3);
  });

  it('the leader tells a removed follower once that its removal is committed, then stops sending to it', () => {
    const replica = leaderOf();
    change(replica, [REMOVE_N3]);
    replica.persistAll();
    const effects = replica.acknowledge('n2', 2);
    expect(appendsIn(effects).filter(({ to }) => to === 'n3')).toMatchObject([{ body: { leaderCommit: 2 } }]);
    expect(sentIn(replica.timeout()).map(({ to }) => to)).toEqual(['n2']);
  });
});

describe('dissertation §4.2.2 a server that is not in its own latest configuration', () => {
  const without = JSON.stringify(createVoterConfiguration(['n2', 'n3']));

  it('§4.2.2 can start an election while that configuration is uncommitted, but its own vote does not count', () => {
    const replica = new SingleReplica({ term: 1 });
    replica.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data: without }] });
    replica.persistAll();
    expect(sentIn(replica.timeout()).map(({ to }) => to)).toEqual(['n2', 'n3']);
    replica.persistAll();
    replica.voteReply('n2', 2);
    expect(replica.status.role).toBe('candidate');
    replica.voteReply('n3', 2);
    expect(replica.status.role).toBe('leader');
  });

  it('starts no election once that configuration is committed', () => {
    const replica = new SingleReplica({ term: 1 });
    const entries = [{ index: 1, term: 1, kind: 'configuration' as const, data: without }];
    replica.append('n2', 1, { entries, leaderCommit: 1 });
    expect(transitionsOf(replica.timeout(), 'refuse')).toMatchObject([{ reason: 'n1 is not a voter' }]);
    expect(replica.raft.deadline).toBeUndefined();
  });

  it('does not count its own pre-vote', () => {
    const replica = new SingleReplica({ term: 1, options: { preVote: true } });
    replica.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data: without }] });
    expect(transitionsOf(replica.timeout(), 'tally')).toEqual([]);
    replica.preVoteReply('n2', 2);
    expect(replica.status.role).toBe('pre-candidate');
    replica.preVoteReply('n3', 2);
    expect(replica.status.role).toBe('candidate');
  });
});

describe('§6, dissertation §4.3 joint consensus', () => {
  const SWAP: MembershipChange[] = [ADD_N4, REMOVE_N3];

  it('§6 in a joint configuration, an entry needs a majority of both the old and the new voters', () => {
    const replica = leaderOf();
    change(
      replica,
      [ADD_N4, { kind: 'add-voter', node: 'n5' }, { kind: 'remove', node: 'n2' }],
      'joint-explicit',
    );
    expect(inForce(replica)).toMatchObject({ voters: ['n1', 'n3', 'n4', 'n5'], outgoing: THREE });
    replica.persistAll();
    replica.acknowledge('n4', 2);
    replica.acknowledge('n5', 2);
    // Three of the four new voters have the entry, but only one of the three old voters does, so it is not
    // committed yet.
    expect(replica.status.commitIndex).toBe(1);
    replica.acknowledge('n2', 2);
    expect(replica.status.commitIndex).toBe(2);
  });

  it('§6 in a joint configuration, a candidate also needs both majorities', () => {
    const configuration = { ...createVoterConfiguration(['n1', 'n4', 'n5']), outgoing: THREE };
    const candidate = new SingleReplica({ configuration });
    expect(sentIn(candidate.timeout()).map(({ to }) => to)).toEqual(['n2', 'n3', 'n4', 'n5']);
    candidate.persistAll();
    candidate.voteReply('n4', 1);
    expect(transitionsOf(candidate.voteReply('n5', 1), 'tally')).toMatchObject([{ votes: 1, needed: 2 }]);
    expect(candidate.status.role).toBe('candidate');
    const effects = candidate.voteReply('n3', 1);
    expect(candidate.status.role).toBe('leader');
    expect(transitionsOf(effects, 'tally')).toMatchObject([{ voter: 'n3', votes: 2, needed: 2 }]);
  });

  it('§4.3 the leader leaves a joint configuration automatically once it is committed', () => {
    const replica = leaderOf();
    change(replica, SWAP);
    replica.persistAll();
    replica.acknowledge('n2', 2);
    expect(inForce(replica)).toMatchObject({ voters: ['n1', 'n2', 'n4'], outgoing: [], autoLeave: false });
    expect(replica.status).toMatchObject({ lastIndex: 3, commitIndex: 2 });
  });

  it('§4.3 an explicit joint configuration remains until an operator sends leave-joint', () => {
    const replica = leaderOf();
    change(replica, SWAP, 'joint-explicit');
    expect(transitionsOf(replica.operator({ kind: 'leave-joint' }), 'refuse')).toMatchObject([
      { what: 'leave-joint', reason: 'the membership change in entry 2 is not committed yet' },
    ]);
    replica.persistAll();
    replica.acknowledge('n2', 2);
    expect(inForce(replica).outgoing).toEqual(THREE);
    expect(transitionsOf(change(replica, [ADD_N4]), 'refuse')[0]?.reason).toContain(
      'leave it before making another change',
    );
    replica.operator({ kind: 'leave-joint' });
    expect(inForce(replica)).toMatchObject({ voters: ['n1', 'n2', 'n4'], outgoing: [] });
    expect(transitionsOf(replica.operator({ kind: 'leave-joint' }), 'refuse')[0]?.reason).toContain(
      'not committed yet',
    );
  });

  it('a new leader leaves an inherited joint configuration after committing an entry in its own term', () => {
    const joint = { ...createVoterConfiguration(['n1', 'n2', 'n4']), outgoing: THREE, autoLeave: true };
    const replica = new SingleReplica({ configuration: joint });
    replica.becomeLeader();
    replica.persistAll();
    expect(inForce(replica).outgoing).toEqual(THREE);
    replica.acknowledge('n2', 1);
    expect(inForce(replica).outgoing).toEqual([]);
  });

  it('§4.3 a demoted voter counts in the old half and then becomes a learner', () => {
    const replica = leaderOf();
    change(replica, [{ kind: 'add-learner', node: 'n3' }, ADD_N4], 'joint-explicit');
    expect(inForce(replica)).toMatchObject({ outgoing: THREE, learners: [], learnersNext: ['n3'] });
    replica.persistAll();
    replica.acknowledge('n2', 2);
    replica.operator({ kind: 'leave-joint' });
    expect(inForce(replica)).toMatchObject({ learners: ['n3'], learnersNext: [] });
  });
});

describe('an invalid membership is rejected with a reason', () => {
  it.each<{ changes: MembershipChange[]; reason: string; voters?: string[] }>([
    { changes: [], reason: 'the request contains no changes' },
    { changes: [{ kind: 'add-voter', node: 'n2' }], reason: 'n2 is already a voter' },
    { changes: [{ kind: 'remove', node: 'n9' }], reason: 'n9 is not a member' },
    {
      changes: [ADD_N4, { kind: 'add-learner', node: 'n4' }],
      reason: 'n4 appears in more than one change',
    },
    {
      voters: ['n1'],
      changes: [{ kind: 'remove', node: 'n1' }],
      reason: 'the change would leave the cluster without any voters',
    },
    {
      voters: ['n1'],
      changes: [{ kind: 'add-learner', node: 'n1' }],
      reason: 'the change would leave the cluster without any voters',
    },
  ])('$reason', ({ changes, reason, voters }) => {
    for (const transition of ['auto', 'simple', 'joint', 'joint-explicit'] as const) {
      const replica = leaderOf(voters === undefined ? {} : { voters });
      expect(transitionsOf(change(replica, changes, transition), 'refuse')).toMatchObject([{ reason }]);
    }
  });

  it.each([
    {
      given: { ...EMPTY_CONFIGURATION, outgoing: THREE },
      reason: 'the joint configuration has no incoming voters',
    },
    {
      given: { ...createVoterConfiguration(THREE), learners: ['n2'] },
      reason: 'n2 is both a voter and a learner',
    },
    {
      given: { ...createVoterConfiguration(['n1']), outgoing: THREE, learners: ['n3'] },
      reason: 'n3 is both a voter and a learner',
    },
    {
      given: { ...createVoterConfiguration(THREE), learnersNext: ['n2'] },
      reason: 'n2 is in learnersNext but is not an outgoing voter',
    },
    {
      given: { ...createVoterConfiguration(THREE), voters: ['n1', 'n1'] },
      reason: 'must be lists of nodes without duplicates',
    },
  ])('a replica does not start with it: $reason', ({ given, reason }) => {
    expect(() => new SingleReplica({ configuration: given })).toThrow(reason);
  });
});

describe('a server with a replaced disk', () => {
  const known = createVoterConfiguration(THREE, { n1: 'd1', n2: 'd2', n3: 'd3' });

  it('neither votes nor starts an election, and gives the reason', () => {
    const wiped = new SingleReplica({ configuration: known, storageId: 'd9' });
    expect(wiped.status.role).toBe('learner');
    expect(voteReplyIn(wiped.requestVote('n2', 5, 9, 4)).reason).toBe(
      'the configuration expects n1 to have disk d1, but it has disk d9',
    );
    expect(transitionsOf(wiped.operator({ kind: 'campaign' }), 'refuse')).toMatchObject([
      { reason: 'the configuration expects n1 to have disk d1, but it has disk d9' },
    ]);
    const timeoutNow = { type: 'TimeoutNow', from: 'n2', to: 'n1', term: 5, body: {} };
    expect(transitionsOf(wiped.receive(timeoutNow), 'refuse')).toMatchObject([
      { reason: 'n1 is not a voter' },
    ]);
  });

  it('checks the disk id that the candidate expects, because its own configuration may be stale', () => {
    const wiped = new SingleReplica({ configuration: EMPTY_CONFIGURATION, storageId: 'd9' });
    expect(voteReplyIn(wiped.requestVote('n2', 5, 9, 4, { disk: 'd1' })).granted).toBe(false);
    expect(voteReplyIn(wiped.requestVote('n3', 5, 9, 4, { disk: 'd9' })).granted).toBe(true);
  });

  it('does not count towards a majority, because it has forgotten its term and could let a stale leader commit', () => {
    const leader = new SingleReplica({ configuration: known, storageId: 'd1' });
    leader.becomeLeader();
    leader.persistAll();
    leader.read('read-index', 'r1');
    const effects = leader.appendReply('n2', 1, { matchIndex: 1, disk: 'd9' });
    expect(transitionsOf(effects, 'refuse')).toMatchObject([
      {
        what: 'AppendEntriesReply',
        reason: 'the configuration expects n2 to have disk d2, but it has disk d9',
      },
    ]);
    expect(leader.status.commitIndex).toBe(0);
    leader.appendReply('n2', 1, { matchIndex: 1, disk: 'd2' });
    expect(leader.status.commitIndex).toBe(1);
    leader.snapshotReply('n2', 1, { lastIndex: 1, next: 1, installed: true, round: 2, disk: 'd9' });
    expect(leader.status.progress.find(({ peer }) => peer === 'n2')).toMatchObject({ answeredRound: 1 });
  });

  it('includes its disk id in its replies', () => {
    const follower = new SingleReplica({ configuration: known, storageId: 'd9' });
    expect(appendReplyIn(follower.append('n2', 1))).toMatchObject({ success: true, disk: 'd9' });
  });

  it('can rejoin as a learner after it has been removed', () => {
    const leader = leaderOf({ configuration: known, storageId: 'd1' });
    const again: MembershipChange = { kind: 'add-learner', node: 'n3', storage: 'd9' };
    expect(transitionsOf(change(leader, [again]), 'refuse')[0]?.reason).toContain(
      'n3 is a voter with disk d3: remove it first',
    );
    change(leader, [REMOVE_N3]);
    leader.persistAll();
    leader.acknowledge('n2', 2);
    change(leader, [again]);
    expect(inForce(leader)).toMatchObject({ learners: ['n3'], storage: { n1: 'd1', n2: 'd2', n3: 'd9' } });
  });

  it('is not credited with a delayed acknowledgement after being removed and added again in the same term', () => {
    const leader = leaderOf({ configuration: known, storageId: 'd1' });
    leader.propose('x', 'y');
    leader.persistAll();
    change(leader, [REMOVE_N3]);
    leader.persistAll();
    leader.acknowledge('n2', 4);
    change(leader, [{ kind: 'add-learner', node: 'n3', storage: 'd9' }]);
    leader.appendReply('n3', 1, { success: true, matchIndex: 3, round: 1 });
    const n3 = () => leader.status.progress.find(({ peer }) => peer === 'n3');
    expect(n3()).toMatchObject({ match: 0 });
    leader.appendReply('n3', 1, { success: true, matchIndex: 3, round: 2 });
    expect(n3()).toMatchObject({ match: 3 });
  });

  it('has its progress reset if it was a learner', () => {
    const configuration = {
      ...createVoterConfiguration(['n1', 'n2']),
      learners: ['n3'],
      storage: { n3: 'd3' },
    };
    const leader = leaderOf({ configuration });
    leader.acknowledge('n3', 1);
    const effects = change(leader, [{ kind: 'add-learner', node: 'n3', storage: 'd9' }]);
    expect(transitionsOf(effects, 'progress')).toMatchObject([{ peer: 'n3', match: 0, state: 'probe' }]);
    leader.appendReply('n3', 1, { success: false, prevLogIndex: 1, conflictIndex: 1, round: 2 });
    expect(leader.status.progress.find(({ peer }) => peer === 'n3')).toMatchObject({ match: 0, next: 1 });
  });
});
