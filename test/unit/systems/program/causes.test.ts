/** Each mistake must be named for the messages that show it, and not for similar ones of a correct program. */
import { describe, expect, it } from 'vitest';
import { findCauses } from '../../../../src-main/lab/programs/causes/find-causes.ts';
import { MessageHistory } from '../../../../src-main/lab/programs/causes/message-history.ts';
import { accept, Conversation } from './conversation.ts';
import { PAPER, renumber, type Dialect } from './dialects.ts';

function listCauses(run: Conversation): string[] {
  return findCauses(new MessageHistory(run.events, ['n0', 'n1', 'n2'], run.nowNs));
}

const only = (pattern: RegExp) => [expect.stringMatching(pattern)];

/** Calls `round` every `intervalMs` for 30 s, with terms that are 2 apart. */
function repeat(run: Conversation, round: (term: number) => unknown, intervalMs = 500): string[] {
  for (let at = 0; at < 30_000 / intervalMs; at++) {
    run.wait(intervalMs);
    round(10 + 2 * at);
  }
  return listCauses(run);
}

function refuse(run: Conversation, from: string, to: string, term: number, last = 0, lastTerm = 0): void {
  run.askVote(from, to, term, last, lastTerm).deliver().answer(false).deliver();
}

/** n0 has five entries of term 1, and n2 has two entries of which the last is of term 2. */
function diverge(dialect: Dialect = PAPER): Conversation {
  const run = new Conversation(dialect).elect('n0', 1, ['n1']);
  for (const follower of ['n1', 'n2']) accept(run.append('n0', follower, 1, [0, 0], [1]));
  run.append('n0', 'n1', 1, [1, 1], [1, 1, 1, 1], 1);
  accept(run.elect('n1', 2, ['n2'], 1, 1).append('n1', 'n2', 2, [1, 1], [2], 1));
  return run;
}

describe.each([
  ['the paper', PAPER],
  ['lengths in votes', renumber([1], [0], [0])],
  ['array positions', renumber([-1], [-1], [-1])],
])('an election without a winner, numbered like %s', (_name, dialect) => {
  it('is due to the timer if the node with the better log only refuses', () => {
    const run = diverge(dialect);
    expect(repeat(run, (term) => refuse(run, 'n0', 'n2', term, 5, 1))).toEqual(
      only(/^n2 has the more up-to-date log, .* rightly refused 60 vote requests of n0 .* election timer/),
    );
  });

  it('is due to the comparison if the better log is refused', () => {
    const run = diverge(dialect);
    const causes = repeat(run, (term) => {
      refuse(run, 'n0', 'n2', term, 5, 1);
      refuse(run, 'n2', 'n0', term + 1, 2, 2);
    });
    expect(causes).toEqual(only(/^n0 kept refusing to vote for n2.* A shorter log is more up to date/));
  });

  it('is due to the requests if they name only the committed entries', () => {
    const run = new Conversation(dialect).elect('n0', 1, ['n1']);
    for (const follower of ['n1', 'n2']) accept(run.append('n0', follower, 1, [0, 0], [1, 1, 1]));
    const causes = repeat(run, (term) => {
      refuse(run, 'n1', 'n2', term, 1, 1);
      refuse(run, 'n2', 'n1', term + 1, 1, 1);
    });
    expect(causes).toEqual(only(/^The log of n1 had reached entry 3 .* ends at entry 1 of term 1/));
  });
});

describe('an election without a winner', () => {
  it('is not due to the comparison if the candidates split the vote', () => {
    const run = diverge();
    const causes = repeat(run, (term) => {
      const requests = [run.askVote('n0', 'n2', term, 5, 1), run.askVote('n2', 'n0', term, 2, 2)];
      for (const request of requests) request.deliver().answer(false).deliver();
    });
    expect(causes).toEqual([]);
  });

  it('is not due to refusals if the timer does not expire in a long pause either', () => {
    const run = diverge();
    expect(repeat(run, (term) => refuse(run, 'n0', 'n2', term, 5, 1), 10_000)).toEqual([]);
  });

  it('is not due to a follower that has a leader, or to a node that answers nothing', () => {
    const run = diverge();
    const causes = repeat(run, (term) => {
      accept(run.append('n1', 'n2', 2, [2, 2], [], 2));
      run.askVote('n0', 'n2', term, 5, 1).deliver().answer(false, 2);
      run.askVote('n0', 'n1', term, 5, 1).deliver();
    });
    expect(causes).toEqual([]);
  });

  it('has no cause that had ended before the failure', () => {
    const run = diverge();
    repeat(run, (term) => refuse(run, 'n0', 'n2', term, 5, 1));
    run.wait(10_000);
    expect(listCauses(run)).toEqual([]);
  });

  it('is due to a voter that refuses an equal log', () => {
    const run = new Conversation(PAPER);
    const causes = repeat(run, (term) => {
      refuse(run, 'n0', 'n1', term);
      refuse(run, 'n1', 'n0', term + 1);
    });
    expect(causes).toEqual(only(/^n0 kept refusing to vote for n1.* Their logs are equal/));
  });

  it('is due to a candidate that ignores its majority, unless the votes came late', () => {
    const run = new Conversation(PAPER);
    expect(repeat(run, (term) => run.elect('n0', term, ['n1']))).toEqual(
      only(/^n0 had the votes of a majority/),
    );
    const late = new Conversation(PAPER);
    const causes = repeat(late, (term) => {
      const vote = late.askVote('n0', 'n1', term).deliver().answer(true);
      late.askVote('n0', 'n1', term + 1);
      vote.deliver();
    });
    expect(causes).toEqual([]);
  });
});

describe('leaders that do not last', () => {
  /** Each leader sends heartbeats 100 ms apart, and the next election starts `silenceMs` after the last. */
  function replaceLeaders(leaders: readonly string[], heartbeats: number, silenceMs: number): string[] {
    const run = new Conversation(PAPER);
    for (const [at, leader] of leaders.entries()) {
      const follower = leader === 'n0' ? 'n1' : 'n0';
      run.elect(leader, at + 1, [follower]);
      for (let sent = 1; sent <= heartbeats; sent++) {
        accept(run.append(leader, follower, at + 1, [0, 0], []));
        run.wait(sent < heartbeats ? 100 : silenceMs);
      }
    }
    return listCauses(run);
  }

  it.each([
    [['n0', 'n1', 'n0'], 1, 500, /^n1 sent n0 only one AppendEntries/],
    [['n0', 'n1', 'n0'], 5, 40, /^n0 started an election only 4\d ms after/],
    [['n0', 'n0', 'n0'], 5, 40, /A leader must stop its election timer/],
  ])('are explained if %j send %i heartbeats and pause for %i ms', (leaders, heartbeats, silenceMs, text) => {
    expect(replaceLeaders(leaders, heartbeats, silenceMs)).toEqual(only(text));
  });

  it('are not explained by a timer that expires after the heartbeats have stopped, or by one election', () => {
    expect(replaceLeaders(['n0', 'n1', 'n0'], 5, 500)).toEqual([]);
    expect(replaceLeaders(['n0', 'n0', 'n0'], 5, 500)).toEqual([]);
    expect(replaceLeaders(['n0', 'n1'], 5, 40)).toEqual([]);
  });
});

describe('a leader that commits nothing', () => {
  it.each([
    [true, only(/^n0 kept refusing the AppendEntries that follow entry 2, but n1 tried no earlier entry/)],
    [false, []],
  ])('must backtrack if the refusals are delivered (%s)', (isDelivered, expected) => {
    const run = diverge();
    const causes = repeat(run, () => {
      const refusal = run.append('n1', 'n0', 2, [2, 2], [], 2).deliver().answer(false);
      if (isDelivered) refusal.deliver();
    });
    expect(causes).toEqual(expected);
  });

  it('may announce less to a follower that lacks entries', () => {
    const run = diverge();
    const causes = repeat(run, () => {
      run.append('n1', 'n2', 2, [2, 2], [], 2);
      run.append('n1', 'n0', 2, [1, 1], [], 1);
    });
    expect(causes).toEqual([]);
  });

  it('must count a majority, but only for an entry of its own term', () => {
    const run = diverge();
    expect(repeat(run, () => run.append('n1', 'n2', 2, [2, 2], [], 1))).toEqual(
      only(/^n2 confirmed entry 2 of term 2 to its leader n1, .* 2 of 3 nodes have the entry/),
    );
    run.elect('n2', 3, ['n1'], 2, 2);
    expect(repeat(run, () => accept(run.append('n2', 'n1', 3, [1, 1], [2], 1)))).toEqual([]);
  });
});

it.each([
  ['in a loop', 'n0', 'write', 0, only(/^n0 kept forwarding client requests to itself/)],
  ['once each', 'n0', 'write', 20, []],
  ['to the leader', 'n1', 'write', 0, []],
  ['that are only ticks', 'n0', 'tick', 0, []],
])('names a node that forwards to itself, given messages %s', (_how, to, type, requests, expected) => {
  const run = new Conversation(PAPER);
  const body = { own: JSON.stringify({ body: { type } }) };
  const causes = repeat(run, () => {
    for (let at = 0; at < requests; at++)
      run.record('load', { kind: 'invoke', operation: 'c1/1', client: 'c1', call: 'get', key: '0' });
    for (let at = 0; at < 20; at++) run.record('n0', { kind: 'send', to, type, term: 0, bytes: 1, body });
  });
  expect(causes).toEqual(expected);
});
