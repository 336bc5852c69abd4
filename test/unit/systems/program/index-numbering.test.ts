import { describe, expect, it } from 'vitest';
import { accept, Conversation } from './conversation.ts';
import { DIALECTS, NUMBERINGS, PAPER, renumber, type Dialect } from './dialects.ts';

const CASES = [
  ...NUMBERINGS.map((numbering) => [JSON.stringify(numbering), renumber(...numbering)] as const),
  ['that omits zeros', DIALECTS['mapped types without zero fields']] as const,
];

/** Returns the indexes that the lab has read from the requests. */
function listIndexes({ events }: Conversation): unknown[] {
  return events.flatMap((event) => {
    if (event.kind !== 'send' || event.type.endsWith('Reply')) return [];
    const { lastLogIndex, prevLogIndex, leaderCommit } = event.body as Record<string, unknown>;
    return [lastLogIndex ?? [prevLogIndex, leaderCommit]];
  });
}

/** n0 leads term 1, and has announced that the entry which n1 confirmed is committed. */
function commitOne(dialect: Dialect): Conversation {
  const run = new Conversation(dialect).elect('n0', 1, ['n1']);
  accept(run.append('n0', 'n1', 1, [0, 0], [1]));
  accept(run.append('n0', 'n1', 1, [1, 1], [], 1));
  return run;
}

describe.each(CASES)('the numbering %s', (_name, dialect) => {
  it('is read as the paper’s', () => {
    const run = commitOne(dialect).elect('n1', 2, ['n0'], 1, 1);
    accept(run.append('n1', 'n0', 2, [1, 1], [2, 2], 1));
    accept(run.append('n1', 'n0', 2, [3, 2], [], 3));
    run.askVote('n0', 'n1', 3, 3, 2);
    run.askVote('n2', 'n1', 4);
    expect(listIndexes(run)).toEqual([0, [0, 0], [1, 1], 1, [1, 1], [3, 3], 3, 0]);
    expect(run.findings).toEqual([]);
  });

  it('hides no log that is longer than the entries that were delivered', () => {
    const run = commitOne(dialect);
    run.askVote('n1', 'n2', 2, 9, 1);
    expect(run.findings).toEqual([expect.stringMatching(/^reports-own-log: .* twice/)]);
  });

  it('hides no mistake by one entry', () => {
    const run = commitOne(dialect);
    accept(run.append('n0', 'n1', 1, [1, 1], [1], 1));
    run.append('n0', 'n1', 1, [2, 1], [1], 3);
    expect(run.findings).toEqual([expect.stringMatching(/^committed-by-majority: .* entry 3 is/)]);
  });
});

describe('a commit index that starts at 0, if vote requests count a placeholder', () => {
  const POSITION = renumber([1], [0], [0]);
  const LENGTH = renumber([1], [0], [1, 0]);

  /** Returns the last commit index that was read, after a leader has repeated it with three confirmed entries. */
  function repeatCommit(dialect: Dialect, commit: number, times: number, intervalMs: number): unknown {
    const run = new Conversation(dialect).elect('n0', 1, ['n1']);
    accept(run.append('n0', 'n1', 1, [0, 0], [1, 1, 1]));
    for (let round = 0; round < times; round++) {
      run.wait(intervalMs);
      run.append('n0', 'n1', 1, [3, 1], [], commit);
    }
    expect(run.findings).toEqual([]);
    return (listIndexes(run).at(-1) as unknown[])[1];
  }

  it('is a position if the leader keeps announcing it for its confirmed entries', () => {
    expect(repeatCommit(POSITION, 3, 30, 50)).toBe(3);
    expect(repeatCommit(LENGTH, 3, 30, 50)).toBe(3);
  });

  it.each([
    ['a burst', 30, 1],
    ['a pause', 2, 5_000],
  ])('stays a length if the leader lags behind its confirmations during %s', (_when, times, intervalMs) => {
    expect(repeatCommit(LENGTH, 2, times, intervalMs)).toBe(2);
  });

  it('stays a length if the leader commits its placeholder', () => {
    const run = new Conversation(PAPER).elect('n0', 1, ['n1'], 1);
    run.append('n0', 'n1', 1, [0, 0], []);
    accept(run.append('n0', 'n1', 1, [0, 0], [1], 1));
    run.append('n0', 'n1', 1, [1, 1], [], 1);
    run.append('n0', 'n1', 1, [1, 1], [], 2);
    expect(listIndexes(run).slice(-2)).toEqual([
      [1, 0],
      [1, 1],
    ]);
  });
});

it.each([
  ['the paper', PAPER],
  ['lengths in votes', renumber([1], [0], [0])],
  ['lengths in appends', renumber([-1], [0], [-1])],
  ['lengths that count a placeholder in appends', renumber([0], [1], [1, 0])],
  ['positions in appends', renumber([0], [-1], [0])],
])('finds the first entry if the first AppendEntries follows a no-op, with %s', (_name, dialect) => {
  const run = new Conversation(dialect).elect('n0', 1, ['n1']);
  run.append('n0', 'n1', 1, [1, 1], []).deliver().answer(false).deliver();
  accept(run.append('n0', 'n1', 1, [0, 0], [1]));
  run.append('n0', 'n1', 1, [1, 1], [], 1);
  expect(listIndexes(run).slice(-2)).toEqual([
    [0, 0],
    [1, 1],
  ]);
  expect(run.findings).toEqual([]);
});

it.each([true, false])(
  'finds the first entry if the start of the log has the leader’s term (heartbeat first: %s)',
  (hasHeartbeat) => {
    const run = new Conversation(PAPER).elect('n0', 1, ['n1']);
    if (hasHeartbeat) accept(run.append('n0', 'n1', 1, [0, 1], []));
    accept(run.append('n0', 'n1', 1, [0, 1], [1]));
    run.append('n0', 'n1', 1, [1, 1], [], 1);
    run.askVote('n1', 'n2', 2, 1, 1);
    expect(listIndexes(run).slice(-2)).toEqual([[1, 1], 1]);
    expect(run.findings).toEqual([]);
  },
);
