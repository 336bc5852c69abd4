import { describe, expect, it } from 'vitest';
import type { PaxosBug } from '../../../../src-main/consensus/paxos/planted-bugs.ts';
import { sentBy, value } from '../replica-driver.ts';
import { PaxosDriver, type Setup } from './paxos-driver.ts';

/**
 * A test case that exposes a planted bug. `see` returns an observation, which should equal `sound` without
 * the bug and `broken` with it.
 */
interface Symptom {
  readonly bug: PaxosBug;
  readonly rule: string;
  readonly sound: unknown;
  readonly broken: unknown;
  see(setup: Setup): unknown;
}

const SYMPTOMS: readonly Symptom[] = [
  {
    bug: 'accept-below-promise',
    rule: '§2.2 an acceptor rejects ballots below its promise',
    sound: 0,
    broken: 1,
    see(setup) {
      const acceptor = new PaxosDriver(setup);
      acceptor.receive('n3', 'Prepare', 203, { from: 1 });
      acceptor.accept('n2', 102, [value(1, 102)]);
      return acceptor.status.lastIndex;
    },
  },
  {
    bug: 'accept-keeps-promise',
    rule: '§2.2 accepting a value also raises the promise',
    sound: 203,
    broken: 0,
    see(setup) {
      const acceptor = new PaxosDriver(setup);
      acceptor.accept('n3', 203, [value(1, 203)]);
      return acceptor.status.term;
    },
  },
  {
    bug: 'promise-not-durable',
    rule: '§2.5 a promise is on disk before it is sent',
    sound: 0,
    broken: 1,
    see: (setup) => new PaxosDriver(setup).receive('n3', 'Prepare', 103, { from: 1 }).send.length,
  },
  {
    bug: 'ballot-reused',
    rule: '§2.5 a proposer’s ballot is on disk before it is sent',
    sound: ['meta'],
    broken: undefined,
    see: (setup) =>
      new PaxosDriver(setup)
        .step({ kind: 'operator', command: { kind: 'campaign' } })
        .persist?.puts.map(({ space }) => space),
  },
  {
    bug: 'adopts-any-value',
    rule: '§2.2 a proposer adopts the value with the highest ballot',
    sound: 203,
    broken: 102,
    see(setup) {
      const candidate = new PaxosDriver({ ...setup, voters: 5 });
      const ballot = candidate.stand();
      candidate.receive('n3', 'Reject', ballot, { what: 'Prepare', promised: 203, reason: 'lower' });
      const next = candidate.stand();
      candidate.receive('n2', 'Promise', next, {
        from: 1,
        entries: [{ ...value(1, 102), ballot: 102 }],
        chosenTo: 0,
      });
      candidate.receive('n3', 'Promise', next, {
        from: 1,
        entries: [{ ...value(1, 203), ballot: 203 }],
        chosenTo: 0,
      });
      return candidate.replica.log.termAt(1);
    },
  },
  {
    bug: 'stale-promise',
    rule: '§2.2 only promises for the current ballot count',
    sound: 'candidate',
    broken: 'leader',
    see(setup) {
      const candidate = new PaxosDriver(setup);
      const before = candidate.stand();
      candidate.stand();
      candidate.receive('n2', 'Promise', before, { from: 1, entries: [], chosenTo: 0 });
      return candidate.status.role;
    },
  },
  {
    bug: 'promise-omits-chosen',
    rule: '§3 a promise also reports chosen values',
    sound: { entries: [1], chosenTo: 1 },
    broken: { entries: [], chosenTo: 0 },
    see: (setup) => reportOf(withChosen(setup)),
  },
  {
    bug: 'compaction-forgets',
    rule: '§3 a promise reports compacted slots as chosen',
    sound: { entries: [], chosenTo: 1 },
    broken: { entries: [], chosenTo: 0 },
    see(setup) {
      const acceptor = withChosen(setup);
      acceptor.step({ kind: 'operator', command: { kind: 'snapshot' } });
      acceptor.step({ kind: 'machine', answer: { kind: 'snapshot-saved', index: 1, bytes: 1 } });
      return reportOf(acceptor);
    },
  },
  {
    bug: 'learns-by-index',
    rule: '§2.3 a leader’s chosen index confirms only values accepted in its own ballot',
    sound: 0,
    broken: 1,
    see(setup) {
      const learner = new PaxosDriver(setup);
      learner.accept('n2', 102, [value(1, 102)]);
      learner.receive('n3', 'Heartbeat', 203, { chosenTo: 1, round: 1 });
      return learner.status.commitIndex;
    },
  },
  {
    bug: 'gap-applied-over',
    rule: '§3 a chosen slot that is missing is learned, not skipped',
    sound: 0,
    broken: 1,
    see(setup) {
      const learner = new PaxosDriver(setup);
      learner.receive('n3', 'Heartbeat', 203, { chosenTo: 1, round: 1 });
      return learner.status.commitIndex;
    },
  },
  {
    bug: 'snapshot-drops-log',
    rule: '§2.5 values accepted after the snapshot index are kept',
    sound: 3,
    broken: 1,
    see(setup) {
      const acceptor = withChosen(setup);
      acceptor.accept('n2', 102, [value(3, 102)], 1);
      acceptor.step({ kind: 'operator', command: { kind: 'snapshot' } });
      acceptor.step({ kind: 'machine', answer: { kind: 'snapshot-saved', index: 1, bytes: 1 } });
      return acceptor.status.lastIndex;
    },
  },
  {
    bug: 'stale-read',
    rule: 'Raft dissertation §6.4 a read needs a heartbeat round that starts after it',
    sound: 0,
    broken: 1,
    see(setup) {
      const leader = new PaxosDriver(setup);
      const ballot = leader.lead('n2');
      leader.receive('n2', 'HeartbeatReply', ballot, { round: 1 });
      return leader.step({ kind: 'read', reads: [{ id: 'r1', mode: 'read-index' }] }).reads.length;
    },
  },
  {
    bug: 'ack-before-durable',
    rule: '§2.5 an accepted value is on disk before it is acknowledged',
    sound: 0,
    broken: 1,
    see: (setup) => new PaxosDriver(setup).accept('n2', 102, [value(1, 102)]).send.length,
  },
  {
    bug: 'wiped-node-rejoins',
    rule: '§2.5 a node with a wiped disk makes no promises',
    sound: ['Reject'],
    broken: ['Promise'],
    see: (setup) =>
      sentBy(new PaxosDriver({ ...setup, disk: 'd9' }).receive('n2', 'Prepare', 102, { from: 1 })).map(
        ({ type }) => type,
      ),
  },
  {
    bug: 'skips-prepare',
    rule: '§2.2 a proposer needs the promises of a quorum',
    sound: 'candidate',
    broken: 'leader',
    see(setup) {
      const candidate = new PaxosDriver(setup);
      candidate.stand();
      return candidate.status.role;
    },
  },
  {
    bug: 'ignores-reported-value',
    rule: '§2.2 a proposer adopts a reported value',
    sound: 'command',
    broken: 'no-op',
    see(setup) {
      const candidate = new PaxosDriver(setup);
      candidate.receive('n2', 'Prepare', 102, { from: 1 });
      const entries = [{ ...value(1, 102), ballot: 102 }];
      candidate.receive('n2', 'Promise', candidate.stand(), { from: 1, entries, chosenTo: 0 });
      return candidate.replica.log.entryAt(1).kind;
    },
  },
];

/** Returns an acceptor that has accepted slot 1 in ballot 102 and applied it. */
function withChosen(setup: Setup): PaxosDriver {
  const acceptor = new PaxosDriver({ ...setup, options: { snapshotKeepEntries: 0 } });
  acceptor.accept('n2', 102, [value(1, 102)]);
  acceptor.persist();
  acceptor.receive('n2', 'Heartbeat', 102, { chosenTo: 1, round: 2 });
  acceptor.step({ kind: 'applied', index: 1 });
  return acceptor;
}

function reportOf(acceptor: PaxosDriver): unknown {
  const [promise] = sentBy(acceptor.receive('n3', 'Prepare', 303, { from: 1 }));
  const { entries, chosenTo } = promise!.body as { entries: { index: number }[]; chosenTo: number };
  return { entries: entries.map(({ index }) => index), chosenTo };
}

describe.each(SYMPTOMS)('$bug', ({ bug, rule, sound, broken, see }) => {
  it(`violates the rule: ${rule}`, () => {
    expect(see({})).toEqual(sound);
    expect(see({ bug })).toEqual(broken);
  });
});
