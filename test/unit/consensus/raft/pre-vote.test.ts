import { describe, expect, it } from 'vitest';
import type { RequestVoteReplyBody } from '../../../../src-main/consensus/raft/messages.ts';
import type { ReplicaEffects, Term } from '../../../../src-main/consensus/replica.ts';
import { FIVE, sentIn, sentOfType, SingleReplica, transitionsOf } from './single-replica.ts';

const PRE_VOTE = { preVote: true };

function answerIn(effects: ReplicaEffects): RequestVoteReplyBody & { term: Term } {
  const [reply] = sentOfType(effects, 'PreVoteReply');
  if (reply === undefined) throw new Error('the PreVote was not answered');
  return { term: reply.term, ...(reply.body as RequestVoteReplyBody) };
}

describe('dissertation §9.6 PreVote: the pre-candidate', () => {
  it('§9.6 requests pre-votes on an election timeout, without changing its term or writing to disk', () => {
    const replica = new SingleReplica({ voters: FIVE, terms: [1, 3], term: 4, options: PRE_VOTE });
    const effects = replica.timeout();
    expect(replica.status).toMatchObject({ role: 'pre-candidate', term: 4, votedFor: null });
    expect(effects.persist).toBeUndefined();
    expect(sentIn(effects).map(({ type, to, term, body }) => ({ type, to, term, body }))).toEqual(
      ['n2', 'n3', 'n4', 'n5'].map((to) => ({
        type: 'PreVote',
        to,
        term: 5,
        body: { lastLogIndex: 2, lastLogTerm: 3 },
      })),
    );
  });

  it('§9.6 increments its term and starts an election after a majority of pre-votes', () => {
    const replica = new SingleReplica({ voters: FIVE, term: 4, options: PRE_VOTE });
    replica.timeout();
    replica.preVoteReply('n2', 5);
    expect(replica.status.role).toBe('pre-candidate');
    const effects = replica.preVoteReply('n3', 5);
    expect(replica.status).toMatchObject({ role: 'candidate', term: 5, votedFor: 'n1' });
    expect(sentOfType(effects, 'RequestVote')).toHaveLength(4);
    expect(transitionsOf(effects, 'tally')).toMatchObject([{ pre: true, term: 5, votes: 3, needed: 3 }]);
  });

  it('§9.6 reverts to follower in the same term if it cannot win', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.timeout();
    replica.preVoteReply('n2', 4, false);
    expect(replica.status.role).toBe('pre-candidate');
    replica.preVoteReply('n3', 4, false);
    expect(replica.status).toMatchObject({ role: 'follower', term: 4 });
  });

  it('adopts the higher term of a rejection, but not of a grant, whose term has not started', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.timeout();
    replica.preVoteReply('n2', 9);
    expect(replica.status).toMatchObject({ role: 'pre-candidate', term: 4 });
    replica.preVoteReply('n2', 9, false);
    expect(replica.status).toMatchObject({ role: 'follower', term: 9 });
  });

  it('follows a leader in its own term', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.timeout();
    replica.append('n3', 4);
    expect(replica.status).toMatchObject({ role: 'follower', leader: 'n3', term: 4 });
    replica.preVoteReply('n2', 5);
    expect(replica.status.role).toBe('follower');
  });

  it('votes for a real candidate and reverts to follower', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.timeout();
    replica.requestVote('n2', 4, 0, 0);
    expect(replica.status).toMatchObject({ role: 'follower', votedFor: 'n2', term: 4 });
  });

  it('needs no pre-votes in a single-node cluster', () => {
    const replica = new SingleReplica({ voters: ['n1'], options: PRE_VOTE });
    replica.timeout();
    replica.persistAll();
    expect(replica.status).toMatchObject({ role: 'leader', term: 1 });
  });

  it('§3.10 is skipped during a leadership transfer', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.append('n2', 4);
    const timeoutNow = { type: 'TimeoutNow', from: 'n2', to: 'n1', term: 4, body: {} };
    expect(sentOfType(replica.receive(timeoutNow), 'RequestVote').map(({ body }) => body)).toMatchObject([
      { transfer: true },
      { transfer: true },
    ]);
  });
});

describe('dissertation §9.6 PreVote: the voter', () => {
  it('§9.6 replies without changing its vote, its term or its election timer', () => {
    const replica = new SingleReplica({ term: 4, options: PRE_VOTE });
    replica.now = 100;
    const { deadline } = replica;
    expect(answerIn(replica.preVote('n2', 5))).toEqual({ term: 5, granted: true });
    expect(answerIn(replica.preVote('n3', 5))).toEqual({ term: 5, granted: true });
    expect(replica.status).toMatchObject({ term: 4, votedFor: null });
    expect(replica.outstanding).toEqual([]);
    expect(replica.deadline).toBe(deadline);
  });

  it('§9.6, §5.4.1 rejects a pre-candidate whose log is behind its own', () => {
    const replica = new SingleReplica({ terms: [1, 4], options: PRE_VOTE });
    expect(answerIn(replica.preVote('n2', 5, { lastLogIndex: 9, lastLogTerm: 3 }))).toEqual({
      term: 4,
      granted: false,
      reason: "the candidate's log ends at 9@3, behind the voter's at 2@4",
    });
  });

  it('etcd-io/etcd #8501 replies to a PreVote for an old term with the current term', () => {
    const replica = new SingleReplica({ term: 9, options: PRE_VOTE });
    expect(answerIn(replica.preVote('n2', 5))).toEqual({
      term: 9,
      granted: false,
      reason: 'term 5 is older than the current term 9',
    });
  });

  it('rejects a PreVote for its current term if it has voted or knows a leader', () => {
    const replica = new SingleReplica({ term: 5, votedFor: 'n3', options: PRE_VOTE });
    expect(answerIn(replica.preVote('n2', 5)).reason).toBe('already voted for n3 in term 5');
    const follower = new SingleReplica({ term: 5, options: PRE_VOTE });
    follower.append('n3', 5);
    expect(answerIn(follower.preVote('n2', 5)).reason).toBe('n3 is the leader of term 5');
  });

  it('§9.6, §4.2.3 with CheckQuorum, rejects a PreVote if it has recently heard from a leader or is the leader', () => {
    const options = { preVote: true, checkQuorum: true };
    const follower = new SingleReplica({ term: 5, options });
    follower.append('n3', 5);
    follower.now += 149;
    expect(answerIn(follower.preVote('n2', 6)).reason).toBe(
      'heard from n3 only 149 ms ago (leader stickiness)',
    );
    follower.now += 1;
    expect(answerIn(follower.preVote('n2', 6)).granted).toBe(true);
    const leader = new SingleReplica({ options });
    leader.becomeLeader();
    expect(answerIn(leader.preVote('n2', 2)).reason).toBe('n1 is the leader of term 1');
  });
});
