import { describe, expect, it } from 'vitest';
import type { RuleId } from '../../../src-main/checks/model/rule-book.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import { PaxosHistory } from './paxos-history.ts';

/** Returns a run in which n1 leads ballot 1.n1, and n1 and n2 have chosen x for slot 1. */
function chosen(): PaxosHistory {
  const history = new PaxosHistory().promise(101, 'n2').lead(101);
  return history.accept('n1', 1, 101, 101, 'x').accept('n2', 1, 101).commit('n1', 1);
}

const texts = (history: PaxosHistory, rule: RuleId): string[] =>
  history.judge(rule).findings.map(({ text }) => text);

describe('the rules of Paxos', () => {
  it.each([
    'one-value-a-ballot',
    'promises-kept',
    'safe-value',
    'chosen-once',
    'learned-was-chosen',
  ] as const)('%s holds if the next leader adopts a value that may have been chosen', (rule) => {
    const history = chosen().promise(202, 'n1').lead(202);
    history.accept('n2', 1, 202, 101).accept('n3', 1, 202, 101).commit('n2', 1);
    expect(history.judge(rule)).toEqual({ verdict: 'holds', findings: [] });
  });
});

describe('One value per ballot', () => {
  it('is violated if a proposer reuses a ballot after a restart', () => {
    const history = new PaxosHistory().promise(101, 'n2').lead(101).accept('n1', 1, 101, 101, 'x');
    history.restart('n1').promise(101, 'n3').lead(101).accept('n1', 1, 101, 101, 'y');
    expect(texts(history, 'one-value-a-ballot')).toEqual([
      'Two values were proposed for slot 1 in ballot 1.n1: k = x and k = y (Voting.tla, OneValuePerBallot).',
    ]);
  });
});

describe('Promises kept', () => {
  it('is violated by accepting a ballot below a promise, even across a restart', () => {
    const history = new PaxosHistory().promise(202, 'n3').restart('n3').accept('n3', 1, 101);
    expect(texts(history, 'promises-kept')).toEqual([
      'n3 accepted the value from ballot 1.n1 for slot 1 in ballot 1.n1 after it had sent Promise for the higher ballot 2.n2 (Paxos Made Simple §2.2).',
    ]);
  });

  it('counts an acceptance only after its write completes', () => {
    const history = new PaxosHistory();
    history.record('n3', { kind: 'accept', first: 1, last: 1, term: 101, ballot: 101 });
    history.restart('n3').promise(202, 'n3').write('n3', 0, 202);
    expect(history.judge('promises-kept').findings).toEqual([]);
  });

  it('applies a promise to a single slot in basic Paxos', () => {
    const history = new PaxosHistory('basic-paxos').promise(202, 'n3').accept('n3', 2, 101);
    expect(history.judge('promises-kept')).toEqual({ verdict: 'holds', findings: [] });
    expect(texts(history.accept('n3', 1, 101), 'promises-kept')).toHaveLength(1);
  });

  it('does not count a value learned through catch-up as accepted', () => {
    const history = chosen().promise(202, 'n3');
    history.record('n3', { kind: 'choose', first: 1, last: 1, term: 101, ballot: 101, peer: 'n1' });
    expect(history.write('n3', 1, 202).judge('promises-kept').findings).toEqual([]);
  });
});

describe('Safe value', () => {
  it('is violated if a proposer ignores the highest-ballot value that its quorum has accepted', () => {
    const history = chosen().promise(303, 'n2').lead(303).accept('n3', 1, 303, 303, 'y');
    expect(texts(history, 'safe-value')).toEqual([
      'n3 proposed k = y for slot 1 in ballot 3.n3, but n2, a member of its quorum, had accepted k = x in ballot 1.n1 (Paxos Made Simple §2.2).',
    ]);
  });

  it('allows any value if no member of the quorum has accepted one', () => {
    const history = new PaxosHistory().promise(101, 'n2').lead(101).accept('n1', 1, 101, 101, 'x');
    history.promise(303, 'n2').lead(303).accept('n3', 1, 303, 303, 'y');
    expect(history.judge('safe-value')).toEqual({ verdict: 'holds', findings: [] });
  });

  it('checks the quorum of each ballot in basic Paxos', () => {
    const history = new PaxosHistory('basic-paxos').promise(101, 'n2');
    const proposed = { kind: 'ballot', stage: 'proposed', slot: 1, ballot: 101, reason: 'its own' } as const;
    history.record('n1', proposed);
    expect(history.accept('n1', 1, 101, 101, 'x').judge('safe-value').verdict).toBe('holds');
    history.record('n3', { ...proposed, ballot: 103 });
    expect(texts(history.accept('n3', 1, 103, 103, 'y'), 'safe-value')[0]).toContain(
      'with promises from only n3',
    );
  });

  it('is violated if a leader has fewer promises than the configured quorum', () => {
    const history = new PaxosHistory().lead(101).accept('n1', 1, 101, 101, 'x');
    expect(texts(history, 'safe-value')[0]).toContain('with promises from only n1, but a quorum is 2 nodes');
    expect(history.judge('safe-value', { prepare: 1, accept: 3 }).findings).toEqual([]);
  });
});

describe('Single chosen value', () => {
  it('is violated if a quorum accepts a second value', () => {
    const history = chosen().accept('n3', 1, 303, 303, 'y').accept('n2', 1, 303);
    expect(texts(history, 'chosen-once')).toEqual([
      'Two values were chosen for slot 1: k = x in ballot 1.n1, and k = y in ballot 3.n3 (Paxos Made Simple §2.1).',
    ]);
  });

  it('counts a value found on disk at a restart, even if its write was never recorded', () => {
    const history = new PaxosHistory().accept('n1', 1, 101, 101, 'x');
    history.restart('n2', [{ first: 1, last: 1, term: 101, ballot: 101 }]).accept('n3', 1, 303, 303, 'y');
    expect(history.accept('n1', 1, 303).judge('chosen-once').findings).toHaveLength(1);
  });

  it('is violated by a value that was never proposed', () => {
    const history = new PaxosHistory().accept('n1', 1, 101).accept('n2', 1, 101);
    expect(texts(history, 'chosen-once')).toEqual([
      'The value chosen for slot 1 was never proposed (Paxos Made Simple §2.1).',
    ]);
  });
});

describe('Only chosen values learned', () => {
  it('is violated if a node learns a value that no quorum accepted in a single ballot', () => {
    const history = new PaxosHistory()
      .accept('n1', 1, 101, 101, 'x')
      .accept('n2', 1, 202, 101)
      .commit('n1', 1);
    expect(texts(history, 'learned-was-chosen')).toEqual([
      'n1 marked slot 1 as chosen with k = x, but no quorum had accepted a value for that slot (Paxos Made Simple §2.1).',
    ]);
  });

  it('is violated if a node learns a value other than the chosen one', () => {
    const history = new PaxosHistory().accept('n1', 1, 101, 101, 'x');
    history.accept('n3', 1, 303, 303, 'y').accept('n2', 1, 303).commit('n1', 1);
    expect(texts(history, 'learned-was-chosen')[0]).toContain('but k = y had been chosen');
  });

  it('trusts the chosen slots that a fork inherits, even if the disks no longer show a quorum in one ballot', () => {
    const history = new PaxosHistory();
    const inherited = { kind: 'inherited', term: 101, entries: [{ id: 'x', data: '' }] } as const;
    history.record('lab', { ...inherited, first: 1, last: 1, hash: 1 });
    history.record('lab', { ...inherited, first: 2, last: 2 });
    const inBoth = (ballot: number) => [{ first: 1, last: 2, term: 101, ballot }];
    history.restart('n1', inBoth(101)).restart('n2', inBoth(202)).commit('n1', 1);
    expect(history.judge('learned-was-chosen')).toEqual({ verdict: 'holds', findings: [] });
    expect(texts(history.commit('n1', 2), 'learned-was-chosen')).toHaveLength(1);
  });
});

const acknowledged = (index: number): EventPayload => ({
  kind: 'complete',
  operation: 'y',
  outcome: 'ok',
  index,
  attempts: 1,
});

describe('two values for one slot', () => {
  /** n1 proposes x, which reaches n2. After a restart with an empty log, it proposes y in the same ballot. */
  function reused(isFirstWritten: boolean): PaxosHistory {
    const history = new PaxosHistory().promise(101, 'n2').lead(101);
    const entries = [{ id: 'x', data: '{"op":"put","key":"k","value":"x"}' }];
    history.record('n1', { kind: 'accept', first: 1, last: 1, term: 101, ballot: 101, entries });
    if (isFirstWritten) history.write('n1', 1, 101);
    history.replicate('n2', 1, 101).restart('n1').promise(101, 'n3').lead(101);
    return history.accept('n1', 1, 101, 101, 'y');
  }

  it('do not form a quorum together, even in one ballot', () => {
    expect(texts(reused(false).commit('n1', 1), 'learned-was-chosen')).toEqual([
      expect.stringContaining('no quorum had accepted a value'),
    ]);
  });

  it('leave only the one chosen that a quorum accepted', () => {
    const history = reused(false).replicate('n3', 1, 101).commit('n1', 1).commit('n3', 1);
    expect(history.judge('chosen-once').verdict).toBe('holds');
    expect(history.judge('learned-was-chosen').verdict).toBe('holds');
    expect(texts(history.commit('n2', 1), 'learned-was-chosen')).toEqual([
      expect.stringMatching(/^n2 marked slot 1 as chosen with k = x, but k = y had been chosen/),
    ]);
  });

  it('can both be chosen in one ballot, and then both may be learned', () => {
    const history = reused(true).replicate('n3', 1, 101).commit('n2', 1).commit('n3', 1);
    expect(texts(history, 'chosen-once')).toEqual([
      expect.stringContaining('k = x in ballot 1.n1, and k = y in ballot 1.n1'),
    ]);
    expect(history.judge('learned-was-chosen').verdict).toBe('holds');
  });

  it('make the verdict unknown if a later proposer could have adopted either', () => {
    const history = reused(false).promise(202, 'n1').lead(202).accept('n2', 1, 202, 101);
    expect(history.judge('safe-value').verdict).toBe('holds');
    expect(history.judge('chosen-once').verdict).toBe('unknown');
  });

  it('are not both chosen because a node learned the second and restarted', () => {
    const history = chosen().accept('n3', 1, 303, 303, 'y');
    history.record('n2', { kind: 'choose', first: 1, last: 1, term: 303, ballot: 303, peer: 'n3' });
    history.write('n2', 1, 101).restart('n2', [{ first: 1, last: 1, term: 303, ballot: 303 }]);
    expect(history.judge('chosen-once').verdict).toBe('holds');
  });
});

describe('No lost writes', () => {
  it.each([
    [1, []],
    [2, ['Operation y (k = y) was acknowledged at slot 2, but n3 learned a different value there']],
  ])('judges a write in slot 2 by that slot alone, if nodes disagree about slot %i', (slot, expected) => {
    const history = new PaxosHistory().accept('n1', 1, 202, 202, 'x').accept('n1', 2, 202, 202, 'y');
    history.commit('n1', 2).record('load', acknowledged(2));
    for (const at of [1, 2]) history.accept('n3', at, at === slot ? 103 : 202);
    history.commit('n3', 2);
    expect(texts(history, 'acknowledged-never-lost')).toEqual(
      expected.map((text) => expect.stringContaining(text)),
    );
  });
});

describe('a rule shared by all protocols', () => {
  it.each([
    [
      'election-safety',
      (run: PaxosHistory) => run.record('n2', { kind: 'leader', term: 101, leader: 'n3' }),
      'n3 was recognised by n2 as the leader of ballot 1.n1, which already had n1 as its leader (Paxos Made Simple §2.5).',
    ],
    [
      'monotonic',
      (run: PaxosHistory) => run.write('n3', 1, 303).write('n3', 1, 202),
      'The persisted ballot of n3 decreased from 3.n3 to 2.n2 (Paxos Made Simple §2.5).',
    ],
    [
      'monotonic',
      (run: PaxosHistory) => run.commit('n1', 0),
      'The chosen prefix of n1 decreased from 1 to 0 without a restart (Paxos Made Simple §2.5).',
    ],
    [
      'state-machine-safety',
      (run: PaxosHistory) => run.accept('n3', 1, 303, 303, 'y').commit('n3', 1),
      'n3 learned slot 1 from ballot 3.n3 (k = y), but n1 learned slot 1 from ballot 1.n1 (k = x) (Paxos Made Simple §2.1).',
    ],
    [
      'acknowledged-never-lost',
      (run: PaxosHistory) => run.record('load', acknowledged(9)),
      'Operation y was acknowledged at slot 9, but no slot after 1 was ever chosen (Paxos Made Simple §2.1).',
    ],
    [
      'acknowledged-never-lost',
      (run: PaxosHistory) => run.record('load', acknowledged(1)),
      'Operation y was acknowledged at slot 1, but operation x (k = x) from ballot 1.n1 was chosen there (Paxos Made Simple §2.1).',
    ],
  ] as const)('describes a violation of %s in Paxos terms', (rule, breaks, text) => {
    const run = chosen();
    breaks(run);
    expect(texts(run, rule)).toEqual([text]);
  });
});
