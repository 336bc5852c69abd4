import { describe, expect, it } from 'vitest';
import * as basicPaxos from '../../../src-main/consensus/basic-paxos/planted-bugs.ts';
import { BUG_FREE_BASIC_PAXOS_DECISION_LOGIC as SOUND_BASIC_PAXOS } from '../../../src-main/consensus/basic-paxos/rules.ts';
import * as paxos from '../../../src-main/consensus/paxos/planted-bugs.ts';
import { BUG_FREE_PAXOS_DECISION_LOGIC as SOUND_PAXOS } from '../../../src-main/consensus/paxos/rules.ts';
import * as raft from '../../../src-main/consensus/raft/planted-bugs.ts';
import { BUG_FREE_RAFT_DECISION_LOGIC as SOUND_RAFT } from '../../../src-main/consensus/raft/rules.ts';

interface Planted {
  readonly bugs: readonly string[];
  readonly sound: object;
  rulesWith(bug: string | undefined): object;
  /**
   * Maps each planted bug to the one protocol rule that it replaces with a faulty version. Two bugs may
   * replace the same rule.
   */
  readonly broken: Readonly<Record<string, string>>;
}

const PLANTED: Readonly<Record<string, Planted>> = {
  raft: {
    bugs: raft.RAFT_BUGS,
    sound: SOUND_RAFT,
    rulesWith: raft.createDecisionLogicWithBug as Planted['rulesWith'],
    broken: {
      'commit-old-term': 'findCommittable',
      'vote-not-durable': 'sendVoteReply',
      'step-down-clears-vote': 'stepDownInTerm',
      'append-truncates-match': 'firstNew',
      'change-without-own-commit': 'checkMembershipChange',
      'config-at-apply': 'adoptsOnAppend',
      'prevote-deadlock': 'answersOldPreVote',
      'no-check-quorum': 'checksQuorum',
      'snapshot-drops-log': 'lastKeptBySnapshot',
      'stale-read': 'readNeedsRound',
      'ack-before-durable': 'sendAppendReply',
      'wiped-node-rejoins': 'isOwnDisk',
      'longest-log-wins': 'checkElectionRestriction',
      'no-log-check': 'checkPrevious',
      'term-not-durable': 'restoreTerm',
      'skips-joint-consensus': 'firstConfiguration',
      'denied-vote-resets-timer': 'voteResetsTimer',
    },
  },
  paxos: {
    bugs: paxos.PAXOS_BUGS,
    sound: SOUND_PAXOS,
    rulesWith: paxos.createDecisionLogicWithBug as Planted['rulesWith'],
    broken: {
      'accept-below-promise': 'allowsBallot',
      'accept-keeps-promise': 'raisePromise',
      'promise-not-durable': 'sendPromise',
      'ballot-reused': 'persistOwnBallot',
      'adopts-any-value': 'safeValue',
      'stale-promise': 'countsPromise',
      'promise-omits-chosen': 'report',
      'compaction-forgets': 'report',
      'learns-by-index': 'isChosenValue',
      'gap-applied-over': 'fillGap',
      'snapshot-drops-log': 'lastKeptBySnapshot',
      'stale-read': 'readNeedsRound',
      'ack-before-durable': 'sendAccepted',
      'wiped-node-rejoins': 'isOwnDisk',
      'skips-prepare': 'sendsPrepare',
      'ignores-reported-value': 'safeValue',
    },
  },
  'basic-paxos': {
    bugs: basicPaxos.BASIC_PAXOS_BUGS,
    sound: SOUND_BASIC_PAXOS,
    rulesWith: basicPaxos.createDecisionLogicWithBug as Planted['rulesWith'],
    broken: {
      'accept-below-promise': 'allowsBallot',
      'accept-keeps-promise': 'raisePromise',
      'promise-not-durable': 'sendPromise',
      'ballot-reused': 'persistOwnBallot',
      'adopts-any-value': 'safeValue',
      'stale-promise': 'countsPromise',
      'compaction-forgets': 'knowsChosen',
      'snapshot-drops-log': 'lastKeptBySnapshot',
      'ack-before-durable': 'sendAccepted',
      'wiped-node-rejoins': 'isOwnDisk',
      'skips-prepare': 'sendsPrepare',
      'ignores-reported-value': 'safeValue',
    },
  },
};

describe.each(Object.entries(PLANTED))(
  'planted bugs of %s',
  (_protocol, { bugs, sound, rulesWith, broken }) => {
    it('are all disabled by default', () => {
      expect(rulesWith(undefined)).toBe(sound);
      expect([...bugs].sort()).toEqual(Object.keys(broken).sort());
    });

    it.each(bugs)('%s replaces exactly one rule', (bug) => {
      const rules = rulesWith(bug) as Record<string, unknown>;
      const names = Object.keys(sound);
      const known = sound as Record<string, unknown>;
      expect(names.filter((name) => rules[name] !== known[name])).toEqual([broken[bug]]);
      expect(Object.keys(rules)).toEqual(names);
    });
  },
);
