import { describe, expect, it } from 'vitest';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import type { ReplicaEffects } from '../../../../src-main/consensus/replica.ts';
import { sentOfType, SingleReplica, THREE, transitionsOf, type Setup } from './single-replica.ts';

function leaderOf(setup: Setup = {}): SingleReplica {
  const replica = new SingleReplica(setup);
  replica.becomeLeader();
  replica.persistAll();
  replica.acknowledge('n2', 1);
  return replica;
}

function transferTo(replica: SingleReplica, to: string): ReplicaEffects {
  return replica.operator({ kind: 'transfer-leadership', to });
}

function timeoutNowTargets(effects: ReplicaEffects): string[] {
  return sentOfType(effects, 'TimeoutNow').map(({ to }) => to);
}

describe('dissertation §3.10 leadership transfer', () => {
  it('§3.10 sends TimeoutNow immediately to an up-to-date target', () => {
    const leader = leaderOf();
    const effects = transferTo(leader, 'n2');
    expect(timeoutNowTargets(effects)).toEqual(['n2']);
    expect(transitionsOf(effects, 'transfer').map(({ stage }) => stage)).toEqual(['started', 'timeout-now']);
    expect(leader.status).toMatchObject({ role: 'leader', transferTo: 'n2' });
  });

  it('§3.10 brings a lagging target up to date first', () => {
    const leader = leaderOf();
    leader.propose('x');
    expect(timeoutNowTargets(transferTo(leader, 'n2'))).toEqual([]);
    expect(timeoutNowTargets(leader.acknowledge('n2', 2))).toEqual(['n2']);
    expect(timeoutNowTargets(leader.acknowledge('n2', 2))).toEqual([]);
  });

  it('§3.10 rejects proposals while the transfer is in progress', () => {
    const leader = leaderOf();
    transferTo(leader, 'n2');
    expect(leader.propose('x').replies).toEqual([
      { kind: 'refused', id: 'c1/x', reason: 'leadership is being transferred to n2' },
    ]);
    expect(leader.status.lastIndex).toBe(1);
  });

  it('§3.10 is abandoned if it does not complete within an election timeout', () => {
    const leader = leaderOf();
    transferTo(leader, 'n3');
    leader.timeout();
    leader.timeout();
    const effects = leader.timeout();
    expect(transitionsOf(effects, 'transfer')).toMatchObject([
      { stage: 'ended', to: 'n3', reason: 'n3 did not take over within 150 ms' },
    ]);
    leader.propose('x');
    expect(leader.status).toMatchObject({ transferTo: null, lastIndex: 2 });
  });

  it('§3.10 the old leader steps down when the target requests its vote, even with CheckQuorum', () => {
    const leader = leaderOf({ options: { checkQuorum: true } });
    transferTo(leader, 'n2');
    const effects = leader.requestVote('n2', 2, 1, 1, { transfer: true });
    expect(leader.status).toMatchObject({ role: 'follower', term: 2, votedFor: 'n2', transferTo: null });
    expect(transitionsOf(effects, 'transfer')).toMatchObject([
      { stage: 'ended', reason: 'n1 is no longer the leader' },
    ]);
  });

  it('a new target replaces the previous one', () => {
    const leader = leaderOf();
    transferTo(leader, 'n3');
    const effects = transferTo(leader, 'n2');
    expect(transitionsOf(effects, 'transfer').map(({ stage, to }) => [stage, to])).toEqual([
      ['ended', 'n3'],
      ['started', 'n2'],
      ['timeout-now', 'n2'],
    ]);
  });

  it.each([
    { to: 'n1', reason: 'n1 is already the leader' },
    { to: 'n4', reason: 'n4 is not a voter' },
    { to: 'n9', reason: 'n9 is not a voter' },
  ])('rejects $to as the target', ({ to, reason }) => {
    const leader = leaderOf({ configuration: { ...createVoterConfiguration(THREE), learners: ['n4'] } });
    expect(transitionsOf(transferTo(leader, to), 'refuse')).toMatchObject([
      { what: 'transfer-leadership', reason },
    ]);
    expect(leader.status.transferTo).toBe(null);
  });

  it('is rejected by a follower', () => {
    const follower = new SingleReplica({ term: 3 });
    expect(transitionsOf(transferTo(follower, 'n2'), 'refuse')).toMatchObject([
      { reason: 'no leader is known in term 3' },
    ]);
    follower.append('n2', 3);
    expect(transitionsOf(transferTo(follower, 'n3'), 'refuse')).toMatchObject([
      { reason: 'n2 is the leader of term 3' },
    ]);
  });

  it('rejects a target that has been removed', () => {
    const leader = leaderOf({ voters: ['n1', 'n2', 'n3', 'n4'] });
    leader.acknowledge('n3', 1);
    leader.operator({
      kind: 'change-membership',
      changes: [{ kind: 'remove', node: 'n4' }],
      transition: 'auto',
    });
    expect(transitionsOf(transferTo(leader, 'n4'), 'refuse')).toMatchObject([
      { reason: 'n4 is not a voter' },
    ]);
  });
});

describe('dissertation §3.10 TimeoutNow', () => {
  it('§3.10 makes the target start an election immediately', () => {
    const target = new SingleReplica({ term: 3 });
    target.append('n2', 3);
    target.receive({ type: 'TimeoutNow', from: 'n2', to: 'n1', term: 3, body: {} });
    expect(target.status).toMatchObject({ role: 'candidate', term: 4, votedFor: 'n1' });
  });

  it('is ignored if it has an earlier term or reaches a leader', () => {
    const target = new SingleReplica({ term: 3 });
    target.receive({ type: 'TimeoutNow', from: 'n2', to: 'n1', term: 2, body: {} });
    expect(target.status).toMatchObject({ role: 'follower', term: 3 });
    target.becomeLeader();
    target.receive({ type: 'TimeoutNow', from: 'n2', to: 'n1', term: 4, body: {} });
    expect(target.status).toMatchObject({ role: 'leader', term: 4 });
  });

  it('is rejected by a learner', () => {
    const learner = new SingleReplica({
      configuration: { ...createVoterConfiguration(['n2', 'n3']), learners: ['n1'] },
    });
    const effects = learner.receive({ type: 'TimeoutNow', from: 'n2', to: 'n1', term: 2, body: {} });
    expect(transitionsOf(effects, 'refuse')).toMatchObject([
      { what: 'TimeoutNow', reason: 'n1 is not a voter' },
    ]);
  });
});
