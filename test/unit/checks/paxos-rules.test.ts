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
  ] as const)('%s holds where the next leader takes over what may be chosen', (rule) => {
    const history = chosen().promise(202, 'n1').lead(202);
    history.accept('n2', 1, 202, 101).accept('n3', 1, 202, 101).commit('n2', 1);
    expect(history.judge(rule)).toEqual({ verdict: 'holds', findings: [] });
  });
});

describe('one value a ballot', () => {
  it('is broken by a proposer that uses a ballot again after a restart', () => {
    const history = new PaxosHistory().promise(101, 'n2').lead(101).accept('n1', 1, 101, 101, 'x');
    history.restart('n1').promise(101, 'n3').lead(101).accept('n1', 1, 101, 101, 'y');
    expect(texts(history, 'one-value-a-ballot')).toEqual([
      'slot 1 was proposed operation x and operation y in the same ballot 1.n1 (Voting.tla, OneValuePerBallot).',
    ]);
  });
});

describe('promises kept', () => {
  it('is broken by an acceptance below a promise, across a restart too', () => {
    const history = new PaxosHistory().promise(202, 'n3').restart('n3').accept('n3', 1, 101);
    expect(texts(history, 'promises-kept')).toEqual([
      'n3 accepted slot 1 in ballot 1.n1 after its Promise of ballot 2.n2 (Paxos Made Simple §2.2).',
    ]);
  });

  it('counts an acceptance once its write is complete', () => {
    const history = new PaxosHistory();
    history.record('n3', { kind: 'accept', first: 1, last: 1, term: 101, ballot: 101 });
    history.restart('n3').promise(202, 'n3').write('n3', 0, 202);
    expect(history.judge('promises-kept').findings).toEqual([]);
  });

  it('binds one slot alone where each is decided by itself', () => {
    const history = new PaxosHistory('basic-paxos').promise(202, 'n3').accept('n3', 2, 101);
    expect(history.judge('promises-kept')).toEqual({ verdict: 'holds', findings: [] });
    expect(texts(history.accept('n3', 1, 101), 'promises-kept')).toHaveLength(1);
  });

  it('does not take what was taught for an acceptance', () => {
    const history = chosen().promise(202, 'n3');
    history.record('n3', { kind: 'choose', first: 1, last: 1, term: 101, ballot: 101, peer: 'n1' });
    expect(history.write('n3', 1, 202).judge('promises-kept').findings).toEqual([]);
  });
});

describe('safe value', () => {
  it('is broken by another value than that of the highest ballot that the quorum had accepted', () => {
    const history = chosen().promise(303, 'n2').lead(303).accept('n3', 1, 303, 303, 'y');
    expect(texts(history, 'safe-value')).toEqual([
      'n3 proposed the value of ballot 3.n3 for slot 1 in ballot 3.n3, though n2, which had promised it, had accepted that of ballot 1.n1 in ballot 1.n1 (Paxos Made Simple §2.2).',
    ]);
  });

  it('leaves the choice where nobody of the quorum had accepted anything', () => {
    const history = new PaxosHistory().promise(101, 'n2').lead(101).accept('n1', 1, 101, 101, 'x');
    history.promise(303, 'n2').lead(303).accept('n3', 1, 303, 303, 'y');
    expect(history.judge('safe-value')).toEqual({ verdict: 'holds', findings: [] });
  });

  it('looks at the quorum of each ballot where nobody leads', () => {
    const history = new PaxosHistory('basic-paxos').promise(101, 'n2');
    const proposed = { kind: 'ballot', stage: 'proposed', slot: 1, ballot: 101, reason: 'its own' } as const;
    history.record('n1', proposed);
    expect(history.accept('n1', 1, 101, 101, 'x').judge('safe-value').verdict).toBe('holds');
    history.record('n3', { ...proposed, ballot: 103 });
    expect(texts(history.accept('n3', 1, 103, 103, 'y'), 'safe-value')[0]).toContain(
      'with the promises of n3 alone',
    );
  });

  it('is broken by a leader without a quorum of promises, as large as the run has it', () => {
    const history = new PaxosHistory().lead(101).accept('n1', 1, 101, 101, 'x');
    expect(texts(history, 'safe-value')[0]).toContain('with the promises of n1 alone, where 2 are needed');
    expect(history.judge('safe-value', { prepare: 1, accept: 3 }).findings).toEqual([]);
  });
});

describe('chosen once', () => {
  it('is broken by a second value with a quorum', () => {
    const history = chosen().accept('n3', 1, 303, 303, 'y').accept('n2', 1, 303);
    expect(texts(history, 'chosen-once')).toEqual([
      'in slot 1 the value of ballot 1.n1 was chosen in ballot 1.n1, and that of ballot 3.n3 in ballot 3.n3 (Paxos Made Simple §2.1).',
    ]);
  });

  it('counts what an incarnation finds on its disk, though nobody lived to say that it was written', () => {
    const history = new PaxosHistory().accept('n1', 1, 101, 101, 'x');
    history.restart('n2', [{ first: 1, last: 1, term: 101, ballot: 101 }]).accept('n3', 1, 303, 303, 'y');
    expect(history.accept('n1', 1, 303).judge('chosen-once').findings).toHaveLength(1);
  });

  it('is broken by a value that nobody proposed', () => {
    const history = new PaxosHistory().accept('n1', 1, 101).accept('n2', 1, 101);
    expect(texts(history, 'chosen-once')).toEqual([
      'nobody ever proposed the value that was chosen in slot 1 (Paxos Made Simple §2.1).',
    ]);
  });
});

describe('learned was chosen', () => {
  it('is broken by a node that takes for chosen what no quorum had accepted in one ballot', () => {
    const history = new PaxosHistory()
      .accept('n1', 1, 101, 101, 'x')
      .accept('n2', 1, 202, 101)
      .commit('n1', 1);
    expect(texts(history, 'learned-was-chosen')).toEqual([
      'n1 took the value of ballot 1.n1 for chosen in slot 1, which no quorum had accepted (Paxos Made Simple §2.1).',
    ]);
  });

  it('is broken by a node that takes a value for chosen that lost', () => {
    const history = new PaxosHistory().accept('n1', 1, 101, 101, 'x');
    history.accept('n3', 1, 303, 303, 'y').accept('n2', 1, 303).commit('n1', 1);
    expect(texts(history, 'learned-was-chosen')[0]).toContain('where that of ballot 3.n3 was chosen');
  });

  it('believes a fork what the first run had chosen, though no ballot shows a quorum on the disks any more', () => {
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

describe('a rule that all protocols keep', () => {
  it.each([
    [
      'election-safety',
      (run: PaxosHistory) => run.record('n2', { kind: 'leader', term: 101, leader: 'n3' }),
      'n3 is taken by n2 for the leader of ballot 1.n1, which n1 led (Paxos Made Simple §2.5).',
    ],
    [
      'monotonic',
      (run: PaxosHistory) => run.write('n3', 1, 303).write('n3', 1, 202),
      'the persisted ballot of n3 fell from 3.n3 to 2.n2 (Paxos Made Simple §2.5).',
    ],
    [
      'monotonic',
      (run: PaxosHistory) => run.commit('n1', 0),
      'the chosen prefix of n1 fell from 1 to 0 within incarnation 1 (Paxos Made Simple §2.5).',
    ],
    [
      'state-machine-safety',
      (run: PaxosHistory) => run.accept('n3', 1, 303, 303, 'y').commit('n3', 1),
      'n3 learned slot 1 of ballot 3.n3, n1 the one of ballot 1.n1 (Paxos Made Simple §2.1).',
    ],
    [
      'acknowledged-never-lost',
      (run: PaxosHistory) => run.record('load', acknowledged(9)),
      'operation y was acknowledged as slot 9, but no slot after 1 was ever chosen (Paxos Made Simple §2.1).',
    ],
    [
      'acknowledged-never-lost',
      (run: PaxosHistory) => run.record('load', acknowledged(1)),
      'operation y was acknowledged as slot 1, where operation x of ballot 1.n1 is chosen (Paxos Made Simple §2.1).',
    ],
  ] as const)('says in the words of Paxos how %s was broken', (rule, breaks, text) => {
    const run = chosen();
    breaks(run);
    expect(texts(run, rule)).toEqual([text]);
  });
});
