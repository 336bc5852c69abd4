import { describe, expect, it } from 'vitest';
import type { ReadIndexBody, ReadIndexReplyBody } from '../../../../src-main/consensus/raft/messages.ts';
import type { ReplicaEffects } from '../../../../src-main/consensus/replica.ts';
import { FIVE, sentOfType, SingleReplica, transitionsOf, type Setup } from './single-replica.ts';

const LEASE = { reads: 'lease', checkQuorum: true, clockDriftBound: 0.05 } as const;
/**
 * The lease duration on the leader's clock: the 150 ms election timeout, shortened to allow for drift on both
 * the leader's and a follower's clock.
 */
const LEASE_MS = (150 * 0.95) / 1.05;

/** Returns a leader whose first entry is committed. */
function leaderOf(setup: Setup = {}): SingleReplica {
  const replica = new SingleReplica(setup);
  replica.becomeLeader();
  replica.persistAll();
  const voters = replica.voters.filter((voter) => voter !== replica.id);
  for (const voter of voters) replica.acknowledge(voter, replica.status.lastIndex, 1);
  return replica;
}

function questionIn(effects: ReplicaEffects): number {
  const [message] = sentOfType(effects, 'ReadIndex');
  if (message === undefined) throw new Error('no ReadIndex was sent to the leader');
  return (message.body as ReadIndexBody).context;
}

function answersIn(effects: ReplicaEffects): ReadIndexReplyBody[] {
  return sentOfType(effects, 'ReadIndexReply').map(({ body }) => body as ReadIndexReplyBody);
}

describe('dissertation §6.4 ReadIndex', () => {
  it('§6.4 a read is served at the commit index recorded on arrival, once a quorum acknowledges a later heartbeat round', () => {
    const replica = leaderOf({ voters: FIVE });
    const asked = replica.read('read-index', 'r1');
    expect(asked.reads).toEqual([]);
    expect(sentOfType(asked, 'AppendEntries').map(({ to, body }) => [to, body])).toMatchObject(
      ['n2', 'n3', 'n4', 'n5'].map((to) => [to, { entries: [], round: 2 }]),
    );
    expect(replica.acknowledge('n2', 1, 2).reads).toEqual([]);
    replica.acknowledge('n3', 1, 1);
    const confirmed = replica.acknowledge('n4', 1, 2);
    expect(confirmed.reads).toEqual([{ id: 'r1', atIndex: 1 }]);
    expect(transitionsOf(confirmed, 'reads')).toMatchObject([
      { stage: 'confirmed', mode: 'read-index', ids: ['r1'], atIndex: 1, round: 2 },
    ]);
  });

  it('§6.4 a reply to an earlier round does not confirm a later read', () => {
    const replica = leaderOf();
    replica.timeout();
    replica.read('read-index', 'r1');
    expect(replica.acknowledge('n2', 1, 2).reads).toEqual([]);
    expect(replica.acknowledge('n2', 1, 3).reads).toHaveLength(1);
  });

  it('§6.4 a rejected AppendEntries in the current term also confirms leadership', () => {
    const replica = leaderOf();
    replica.read('read-index', 'r1');
    const effects = replica.appendReply('n2', 1, { success: false, prevLogIndex: 9, round: 2 });
    expect(effects.reads).toHaveLength(1);
  });

  it('reads that arrive while a round is in flight share the next round', () => {
    const replica = leaderOf();
    replica.read('read-index', 'r1');
    expect(sentOfType(replica.read('read-index', 'r2'), 'AppendEntries')).toEqual([]);
    replica.read('read-index', 'r3');
    const first = replica.acknowledge('n2', 1, 2);
    expect(first.reads.map(({ id }) => id)).toEqual(['r1']);
    expect(sentOfType(first, 'AppendEntries').map(({ body }) => body)).toMatchObject([
      { round: 3 },
      { round: 3 },
    ]);
    expect(replica.acknowledge('n3', 1, 3).reads.map(({ id }) => id)).toEqual(['r2', 'r3']);
  });

  it('§8 a new leader serves no reads until it has committed an entry in its own term', () => {
    const replica = new SingleReplica({ terms: [1, 1], term: 1 });
    replica.becomeLeader();
    expect(sentOfType(replica.read('read-index', 'r1'), 'AppendEntries')).toEqual([]);
    expect(replica.acknowledge('n2', 2, 1).reads).toEqual([]);
    replica.persistAll();
    const committed = replica.acknowledge('n2', 3, 1);
    expect(committed.reads).toEqual([]);
    expect(replica.acknowledge('n3', 3, 2).reads).toEqual([{ id: 'r1', atIndex: 3 }]);
  });

  it('a single-node cluster serves a read immediately', () => {
    const replica = leaderOf({ voters: ['n1'] });
    expect(replica.read('read-index', 'r1').reads).toEqual([{ id: 'r1', atIndex: 1 }]);
  });

  it('a leader that steps down redirects its pending reads', () => {
    const replica = leaderOf();
    replica.read('read-index', 'r1', 'r2');
    expect(replica.append('n3', 5).replies).toEqual(
      ['r1', 'r2'].map((id) => ({
        kind: 'redirect',
        id,
        leader: undefined,
        reason: 'no leader is known in term 5',
      })),
    );
  });
});

describe('dissertation §6.4 follower reads', () => {
  it('§6.4 a follower gets the read index from the leader and serves the read locally', () => {
    const follower = new SingleReplica({ term: 1 });
    follower.append('n2', 1);
    const context = questionIn(follower.read('read-index', 'r1'));
    const effects = follower.receive({
      type: 'ReadIndexReply',
      from: 'n2',
      to: 'n1',
      term: 1,
      body: { context, index: 7 },
    });
    expect(effects.reads).toEqual([{ id: 'r1', atIndex: 7 }]);
  });

  it('the leader replies to a ReadIndex request only after a later round is confirmed', () => {
    const leader = leaderOf();
    const question = { type: 'ReadIndex', from: 'n3', to: 'n1', term: 1, body: { context: 42 } };
    expect(answersIn(leader.receive(question))).toEqual([]);
    expect(answersIn(leader.acknowledge('n2', 1, 2))).toEqual([{ context: 42, index: 1 }]);
  });

  it('a non-leader rejects a ReadIndex request, and the follower then redirects its client', () => {
    const other = new SingleReplica({ term: 1 });
    const question = { type: 'ReadIndex', from: 'n3', to: 'n1', term: 1, body: { context: 42 } };
    expect(answersIn(other.receive(question))).toEqual([
      { context: 42, index: null, reason: 'n1 is not the leader of term 1' },
    ]);
    const follower = new SingleReplica({ term: 1 });
    follower.append('n2', 1);
    const context = questionIn(follower.read('read-index', 'r1'));
    const body = { context, index: null, reason: 'n2 is not the leader of term 1' };
    const refused = follower.receive({ type: 'ReadIndexReply', from: 'n2', to: 'n1', term: 1, body });
    expect(refused.replies).toEqual([
      { kind: 'redirect', id: 'r1', leader: 'n2', reason: 'n2 is not the leader of term 1' },
    ]);
  });

  it('a follower redirects a read if it knows no leader, or if the leader changes while the read is pending', () => {
    const follower = new SingleReplica({ term: 1 });
    expect(follower.read('read-index', 'r1').replies).toMatchObject([
      { kind: 'redirect', id: 'r1', reason: 'no leader is known in term 1' },
    ]);
    follower.append('n2', 1);
    follower.read('read-index', 'r2');
    expect(follower.append('n3', 2).replies).toMatchObject([{ kind: 'redirect', id: 'r2' }]);
  });

  it('a follower ignores a ReadIndexReply meant for its previous incarnation', () => {
    const incarnation = (draw: number): SingleReplica => {
      const follower = new SingleReplica({ term: 1, random: () => draw });
      follower.append('n2', 1);
      return follower;
    };
    const before = questionIn(incarnation(0.3).read('read-index', 'r1'));
    const after = incarnation(0.6);
    after.read('read-index', 'r2');
    const body = { context: before, index: 1 };
    const late = after.receive({ type: 'ReadIndexReply', from: 'n2', to: 'n1', term: 1, body });
    expect(late.reads).toEqual([]);
  });
});

describe('dissertation §6.4.1 leases', () => {
  it('§6.4.1 a lease starts when its round was sent, and lasts an election timeout minus the allowance for clock drift', () => {
    const replica = new SingleReplica({ options: LEASE });
    replica.becomeLeader();
    replica.persistAll();
    replica.now += 30;
    const gained = replica.acknowledge('n2', 1, 1);
    const [lease] = transitionsOf(gained, 'lease');
    expect(lease).toMatchObject({ held: true });
    expect(lease?.forMs).toBeCloseTo(LEASE_MS - 30);
    expect(replica.read('lease', 'r1').reads).toEqual([{ id: 'r1', atIndex: 1 }]);
    replica.now += LEASE_MS - 31;
    expect(replica.read('lease', 'r2').reads).toHaveLength(1);
    replica.now += 1;
    expect(replica.read('lease', 'r3').reads).toEqual([]);
  });

  it('a read without a valid lease falls back to ReadIndex', () => {
    const replica = leaderOf({ options: LEASE });
    replica.now += 149;
    const asked = replica.read('lease', 'r1');
    expect([asked.reads, sentOfType(asked, 'AppendEntries').length]).toEqual([[], 2]);
    const confirmed = replica.acknowledge('n3', 1, 2);
    expect(confirmed.reads).toEqual([{ id: 'r1', atIndex: 1 }]);
  });

  it('§6.4.1 a larger drift bound shortens the lease', () => {
    const drifting = leaderOf({ options: { ...LEASE, clockDriftBound: 0.4 } });
    drifting.now += (150 * 0.6) / 1.4 - 1;
    expect(drifting.read('lease', 'r1').reads).toHaveLength(1);
    drifting.now += 1;
    expect(drifting.read('lease', 'r2').reads).toEqual([]);
  });

  it('§6.4.1 a leadership transfer first ends the lease, which is not renewed in that term', () => {
    const replica = leaderOf({ options: LEASE });
    const effects = replica.operator({ kind: 'transfer-leadership', to: 'n2' });
    const kinds = effects.transitions.map(({ kind }) => kind);
    expect(kinds.indexOf('lease')).toBeLessThan(
      effects.transitions.findIndex((each) => each.kind === 'transfer' && each.stage === 'timeout-now'),
    );
    expect(transitionsOf(effects, 'lease')).toMatchObject([
      { held: false, reason: 'transferring leadership to n2' },
    ]);
    replica.timeout();
    replica.acknowledge('n3', 1, 2);
    expect(replica.status.leaseHeld).toBe(false);
    expect(replica.read('lease', 'r1').reads).toEqual([]);
  });

  it('§6.4.1 a restarted voter rejects votes and pre-votes for the maximum lease duration on its own clock', () => {
    const replica = new SingleReplica({ terms: [1], term: 1, options: { ...LEASE, preVote: true } });
    replica.now = 149;
    expect(transitionsOf(replica.requestVote('n2', 2, 1, 1), 'refuse')).toMatchObject([
      { reason: 'heard from a leader only 149 ms ago (leader stickiness)' },
    ]);
    expect(
      sentOfType(replica.preVote('n2', 2, { lastLogIndex: 1, lastLogTerm: 1 }), 'PreVoteReply'),
    ).toMatchObject([{ body: { granted: false } }]);
    expect(replica.status.term).toBe(1);
    replica.now = 150;
    expect(sentOfType(replica.requestVote('n2', 2, 1, 1), 'RequestVoteReply')).toMatchObject([
      { body: { granted: true } },
    ]);
  });

  it('a new voter votes immediately, because no lease can depend on it', () => {
    const replica = new SingleReplica({ options: LEASE });
    expect(sentOfType(replica.requestVote('n2', 1, 0, 0), 'RequestVoteReply')).toMatchObject([
      { body: { granted: true } },
    ]);
  });

  it('§6.4.1 a voter rejects campaign and forget-leader while a lease may depend on it', () => {
    const replica = new SingleReplica({ term: 1, options: LEASE });
    replica.append('n2', 1);
    replica.now += 10;
    for (const kind of ['campaign', 'forget-leader'] as const) {
      expect(transitionsOf(replica.operator({ kind }), 'refuse')).toMatchObject([
        {
          what: kind,
          reason:
            "the leader's lease may depend on n1, which heard from it 10 ms ago; wait 150 ms or transfer leadership instead",
        },
      ]);
    }
    expect(replica.status).toMatchObject({ role: 'follower', leader: 'n2', term: 1 });
  });

  it('a lease read is rejected if leases are disabled', () => {
    const replica = leaderOf();
    expect(replica.read('lease', 'r1').replies).toMatchObject([
      {
        kind: 'unsupported',
        id: 'r1',
        reason: 'lease reads require the options reads: lease and checkQuorum',
      },
    ]);
  });

  it('§6.4.1 lease reads require CheckQuorum and a valid drift bound', () => {
    expect(() => new SingleReplica({ options: { reads: 'lease' } })).toThrow(
      'reads is set to lease, but checkQuorum is off',
    );
    expect(() => new SingleReplica({ options: { ...LEASE, clockDriftBound: 0.5 } })).toThrow(
      'clockDriftBound',
    );
  });
});
