import { describe, expect, it } from 'vitest';
import { InvariantViolationError } from '../../../../src-main/consensus/invariant.ts';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import type { RaftBug } from '../../../../src-main/consensus/raft/planted-bugs.ts';
import fc from '../../../support/fast-check.ts';
import { Network, SafetyViolated } from './network.ts';
import { performAction, extendedSetup, ACTIONS_WITH_WIPES } from './schedule.ts';
import {
  entriesAfter,
  FIVE,
  sentIn,
  SingleReplica,
  THREE,
  transitionsOf,
  voteReplyIn,
  type Setup,
} from './single-replica.ts';

/**
 * A test case that exposes a planted bug. `see` returns an observation, which should equal `sound` without
 * the bug and `broken` with it.
 */
interface Symptom {
  readonly bug: RaftBug;
  readonly rule: string;
  readonly sound: unknown;
  readonly broken: unknown;
  see(setup: Setup): unknown;
}

const SYMPTOMS: readonly Symptom[] = [
  {
    bug: 'commit-old-term',
    rule: '§5.4.2 an entry from an earlier term is not committed by counting replicas',
    sound: 0,
    broken: 2,
    see(setup) {
      const leader = new SingleReplica({
        ...setup,
        voters: FIVE,
        terms: [1, 2],
        term: 3,
        options: { termStartNoOp: false },
      });
      leader.becomeLeader();
      leader.acknowledge('n2', 2);
      leader.acknowledge('n3', 2);
      return leader.status.commitIndex;
    },
  },
  {
    bug: 'vote-not-durable',
    rule: 'Figure 2: a vote is on disk before the reply is sent',
    sound: 0,
    broken: 1,
    see: (setup) => new SingleReplica(setup).requestVote('n2', 1, 0, 0).send.length,
  },
  {
    bug: 'step-down-clears-vote',
    rule: '§5.2 a candidate that reverts to follower in the same term keeps its vote',
    sound: 'n1',
    broken: null,
    see(setup) {
      const candidate = new SingleReplica(setup);
      candidate.timeout();
      candidate.append('n2', 1);
      return candidate.status.votedFor;
    },
  },
  {
    bug: 'append-truncates-match',
    rule: '§5.3 a delayed AppendEntries does not remove matching entries',
    sound: 3,
    broken: 2,
    see(setup) {
      const follower = new SingleReplica({ ...setup, terms: [1, 1, 1] });
      follower.append('n2', 1, { prevLogIndex: 1, prevLogTerm: 1, entries: entriesAfter(1, 1) });
      return follower.status.lastIndex;
    },
  },
  {
    bug: 'change-without-own-commit',
    rule: 'a leader commits an entry in its own term before it changes the membership',
    sound: 3,
    broken: 4,
    see(setup) {
      const leader = new SingleReplica({ ...setup, terms: [1, 1] });
      leader.becomeLeader();
      leader.operator({
        kind: 'change-membership',
        changes: [{ kind: 'remove', node: 'n3' }],
        transition: 'auto',
      });
      return leader.status.lastIndex;
    },
  },
  {
    bug: 'config-at-apply',
    rule: '§6 a configuration takes effect as soon as it is in the log',
    sound: 1,
    broken: 0,
    see(setup) {
      const follower = new SingleReplica({ ...setup, term: 1 });
      const data = JSON.stringify(createVoterConfiguration(['n1', 'n2', 'n3', 'n4']));
      follower.append('n2', 1, { entries: [{ index: 1, term: 1, kind: 'configuration', data }] });
      return follower.status.configuration.index;
    },
  },
  {
    bug: 'prevote-deadlock',
    rule: 'a PreVote for an old term gets a reply',
    sound: [{ type: 'PreVoteReply', term: 9 }],
    broken: [],
    see(setup) {
      const replica = new SingleReplica({ ...setup, term: 9, options: { preVote: true } });
      return sentIn(replica.preVote('n2', 5)).map(({ type, term }) => ({ type, term }));
    },
  },
  {
    bug: 'no-check-quorum',
    rule: 'dissertation §6.2 a leader that gets no replies steps down',
    sound: 'follower',
    broken: 'leader',
    see(setup) {
      const leader = new SingleReplica({ ...setup, options: { checkQuorum: true } });
      leader.becomeLeader();
      for (let round = 0; round < 3; round++) leader.timeout();
      return leader.status.role;
    },
  },
  {
    bug: 'snapshot-drops-log',
    rule: '§7 a snapshot does not remove later entries',
    sound: 3,
    broken: 1,
    see(setup) {
      const follower = new SingleReplica({ ...setup, terms: [1, 1, 1], applied: 1 });
      follower.operator({ kind: 'snapshot' });
      follower.machine({ kind: 'snapshot-saved', index: 1, bytes: 10 });
      return follower.status.lastIndex;
    },
  },
  {
    bug: 'stale-read',
    rule: 'dissertation §6.4 a read needs a heartbeat round that starts after it',
    sound: 0,
    broken: 1,
    see(setup) {
      const leader = new SingleReplica(setup);
      leader.becomeLeader();
      leader.persistAll();
      leader.acknowledge('n2', 1);
      return leader.read('read-index', 'r1').reads.length;
    },
  },
  {
    bug: 'ack-before-durable',
    rule: 'Figure 2: entries are on disk before they are acknowledged',
    sound: 0,
    broken: 1,
    see: (setup) => new SingleReplica(setup).append('n2', 1, { entries: entriesAfter(0, 1) }).send.length,
  },
  {
    bug: 'wiped-node-rejoins',
    rule: 'a node with a replaced disk does not vote',
    sound: false,
    broken: true,
    see(setup) {
      const configuration = createVoterConfiguration(THREE, { n1: 'd1' });
      const wiped = new SingleReplica({ ...setup, configuration, storageId: 'd9' });
      return voteReplyIn(wiped.requestVote('n2', 1, 0, 0)).granted;
    },
  },
  {
    bug: 'longest-log-wins',
    rule: '§5.4.1 a longer log with an older last term gets no vote',
    sound: false,
    broken: true,
    see: (setup) =>
      voteReplyIn(new SingleReplica({ ...setup, terms: [1, 2] }).requestVote('n2', 3, 3, 1)).granted,
  },
  {
    bug: 'longest-log-wins',
    rule: '§5.4.1 a shorter log with a newer last term gets the vote',
    sound: true,
    broken: false,
    see: (setup) =>
      voteReplyIn(new SingleReplica({ ...setup, terms: [1, 1, 1] }).requestVote('n2', 3, 2, 2)).granted,
  },
  {
    bug: 'no-log-check',
    rule: '§5.3 a follower does not append after an entry that differs from the leader’s',
    sound: [1],
    broken: [1, 2],
    see(setup) {
      const follower = new SingleReplica({ ...setup, terms: [1] });
      follower.append('n2', 2, { prevLogIndex: 1, prevLogTerm: 2, entries: entriesAfter(1, 2) });
      return follower.terms;
    },
  },
  {
    bug: 'term-not-durable',
    rule: 'Figure 2: the term and its vote survive a restart',
    sound: [3, 'n2'],
    broken: [1, null],
    see(setup) {
      const { status } = new SingleReplica({ ...setup, terms: [1], term: 3, votedFor: 'n2' });
      return [status.term, status.votedFor];
    },
  },
  {
    bug: 'skips-joint-consensus',
    rule: '§6 the old voters still count while several voters are removed',
    sound: FIVE,
    broken: [],
    see(setup) {
      const leader = new SingleReplica({ ...setup, voters: FIVE });
      leader.becomeLeader();
      leader.persistAll();
      leader.acknowledge('n2', 1);
      leader.acknowledge('n3', 1);
      const changes = ['n4', 'n5'].map((node) => ({ kind: 'remove', node }) as const);
      const effects = leader.operator({ kind: 'change-membership', changes, transition: 'auto' });
      return transitionsOf(effects, 'configuration')[0]?.configuration.outgoing;
    },
  },
  {
    bug: 'denied-vote-resets-timer',
    rule: 'Figure 2: a denied vote does not restart the election timer',
    sound: 0,
    broken: 100,
    see(setup) {
      const voter = new SingleReplica({ ...setup, terms: [1] });
      const before = voter.deadline;
      voter.now = 100;
      voter.requestVote('n2', 2, 0, 0);
      return voter.deadline - before;
    },
  },
];

describe.each(SYMPTOMS)('$bug', ({ bug, rule, sound, broken, see }) => {
  it(`violates the rule: ${rule}`, () => {
    expect(see({})).toEqual(sound);
    expect(see({ bug })).toEqual(broken);
  });
});

describe('the randomised safety test', async () => {
  const SCHEDULES = 1500;
  const shapes = await fc.sample(extendedSetup, { numRuns: SCHEDULES, seed: 7 });

  /**
   * Returns true if a random schedule violates a safety property with this bug. Every bug gets the same
   * schedules, which are generated lazily until the first violation.
   *
   * @param first The schedule to start with. One that is known to expose the bug saves the search.
   */
  async function findsViolation(bug: RaftBug, first: number): Promise<boolean> {
    const actions = fc.array(fc.oneof(...ACTIONS_WITH_WIPES), { minLength: 60, maxLength: 400, size: 'max' });
    for (let tried = 0; tried < SCHEDULES; tried++) {
      const at = (first + tried) % SCHEDULES;
      const { size, seed, ...options } = shapes[at]!;
      const network = new Network(size, { ...options, heartbeatMs: 50 }, seed, 2, bug);
      const [schedule = []] = await fc.sample(actions, { numRuns: 1, seed: at });
      try {
        for (const step of schedule) performAction(network, step);
      } catch (error) {
        if (error instanceof SafetyViolated || error instanceof InvariantViolationError) return true;
        throw error;
      }
    }
    return false;
  }

  it.each([
    ['vote-not-durable', 353],
    ['snapshot-drops-log', 31],
    ['ack-before-durable', 82],
    ['wiped-node-rejoins', 19],
  ] as const)('detects %s', async (bug, first) => {
    expect(await findsViolation(bug, first)).toBe(true);
  });
});

describe('the scope of a planted bug', () => {
  it('term-not-durable keeps a vote in the term of the last entry', () => {
    const { status } = new SingleReplica({ bug: 'term-not-durable', terms: [2], votedFor: 'n2' });
    expect(status).toMatchObject({ term: 2, votedFor: 'n2' });
  });

  it('denied-vote-resets-timer does not delay the heartbeats of a leader', () => {
    const leader = new SingleReplica({ bug: 'denied-vote-resets-timer' });
    leader.becomeLeader();
    const { deadline } = leader;
    leader.requestVote('n2', leader.status.term, 0, 0);
    expect(leader.deadline).toBe(deadline);
  });

  it('change-without-own-commit still rejects a second change while the first is uncommitted', () => {
    const leader = new SingleReplica({ bug: 'change-without-own-commit' });
    leader.becomeLeader();
    const remove = {
      kind: 'change-membership',
      changes: [{ kind: 'remove', node: 'n3' }],
      transition: 'auto',
    } as const;
    leader.operator(remove);
    expect(transitionsOf(leader.operator(remove), 'refuse')).toMatchObject([
      { reason: 'the membership change in entry 2 is not committed yet' },
    ]);
  });
});
