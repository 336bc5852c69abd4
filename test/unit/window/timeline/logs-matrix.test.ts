import { describe, expect, it } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import type { NodeLogsSlice } from '../../../../src-main/api/index.ts';
import {
  findAdjacentCell,
  buildLogMatrixRows,
} from '../../../../src-renderer/features/timeline/matrix-rows.ts';
import type { LogMatrixCell } from '../../../../src-renderer/features/timeline/matrix-rows.ts';
import { getChosenValue, describeSlots } from '../../../../src-renderer/features/timeline/describe-slots.ts';

const WINDOW: NodeLogsSlice = {
  firstIndex: 4,
  lastIndex: 7,
  nodes: [
    { node: 'n1', commit: 6, applied: 5, durable: 7, compacted: 0, snapshot: null, cells: [1, 1, 2, 2] },
    {
      node: 'n2',
      commit: 5,
      applied: 5,
      durable: 6,
      compacted: 5,
      snapshot: 5,
      cells: [null, null, 2, null],
    },
  ],
  commands: [null, 'put lamp on', null, null],
};
const INDEXES = [4, 5, 6, 7];

describe('the log matrix', () => {
  it('marks the entries that each node knows to be committed, and its last applied entry', () => {
    const [first] = buildLogMatrixRows(WINDOW, INDEXES);
    expect(first?.cells.map(({ committed }) => committed)).toEqual([true, true, true, false]);
    expect(first?.cells.find(({ commitMark }) => commitMark)?.index).toBe(6);
    expect(first?.cells.find(({ appliedMark }) => appliedMark)?.index).toBe(5);
  });

  it('shows the term, command and state of each entry', () => {
    const [first, second] = buildLogMatrixRows(WINDOW, INDEXES);
    expect(first?.cells.map(({ title }) => title)).toEqual([
      'n1, entry 4 of term 1 (committed, applied)',
      'n1, entry 5 of term 1: put lamp on (committed, applied)',
      'n1, entry 6 of term 2 (committed)',
      'n1, entry 7 of term 2 (on disk, not committed)',
    ]);
    expect(second?.cells.map(({ index, term }) => [index, term])).toEqual([
      [6, 2],
      [7, null],
    ]);
    expect(second?.snapshot?.columns).toBe(2);
  });

  it('can be navigated with the arrow keys, skipping empty cells', () => {
    const logs = buildLogMatrixRows(WINDOW, INDEXES);
    expect(findAdjacentCell('ArrowRight', logs, 'n1', 5)).toEqual({ node: 'n1', index: 6 });
    expect(findAdjacentCell('ArrowDown', logs, 'n1', 6)).toEqual({ node: 'n2', index: 6 });
    expect(findAdjacentCell('ArrowDown', logs, 'n1', 7)).toBeNull();
    expect(findAdjacentCell('ArrowUp', logs, 'n1', 5)).toBeNull();
    expect(findAdjacentCell('Enter', logs, 'n1', 5)).toBeUndefined();
    const slots = buildLogMatrixRows(SLOTS, [1, 2, 3, 4], getVocabulary('paxos'));
    expect(findAdjacentCell('ArrowRight', slots, 'n2', 1)).toEqual({ node: 'n2', index: 3 });
    expect(findAdjacentCell('ArrowRight', slots, 'n2', 3)).toBeNull();
  });
});

/** Slots 1 to 4. n1 is the leader in ballot 2.n1, which n3 has not seen. */
const SLOTS: NodeLogsSlice = {
  firstIndex: 1,
  lastIndex: 4,
  nodes: [
    {
      node: 'n1',
      commit: 2,
      applied: 2,
      durable: 4,
      compacted: 0,
      snapshot: null,
      cells: [103, 103, 103, 201],
      ballots: [103, 103, 201, 201],
      promise: 201,
      last: 4,
      known: [true, true, false, false],
    },
    {
      node: 'n2',
      commit: 1,
      applied: 1,
      durable: 3,
      compacted: 0,
      snapshot: null,
      cells: [103, null, 103, null],
      ballots: [103, null, 103, null],
      promise: 201,
      last: 3,
      known: [true, false, true, false],
    },
    {
      node: 'n3',
      commit: 0,
      applied: 0,
      durable: 1,
      compacted: 0,
      snapshot: null,
      cells: [103, null, null, null],
      ballots: [103, null, null, null],
      promise: 103,
      last: 1,
      known: [false, false, false, false],
    },
  ],
  chosen: [103, 103, 103, null],
  commands: ['put lamp on', 'delete lamp', 'no-op', 'put door shut'],
};

describe('Paxos slots', () => {
  const words = getVocabulary('paxos');
  const rows = buildLogMatrixRows(
    SLOTS,
    INDEXES.map((index) => index - 3),
    words,
  );
  const marked = (of: (cell: LogMatrixCell) => boolean): number[][] =>
    rows.map(({ cells }) => cells.filter(of).map(({ index }) => index));

  it('are solid if the node knows that they are chosen, even after a hole', () => {
    expect(marked(({ committed }) => committed)).toEqual([[1, 2], [1, 3], []]);
    expect(marked(({ hole }) => hole)).toEqual([[], [2], []]);
  });

  it('have a ring if the node does not know that a value is chosen, and a tick if it has since promised a higher ballot', () => {
    expect(marked(({ unknownHere }) => unknownHere)).toEqual([[3], [2], [1, 2, 3]]);
    expect(marked(({ outbid }) => outbid)).toEqual([[], [], []]);
    const older = SLOTS.nodes.map((node) => ({ ...node, promise: 302 }));
    const outbid = buildLogMatrixRows({ ...SLOTS, nodes: older }, [1, 2, 3, 4], words);
    expect(outbid.map(({ cells }) => cells.filter((cell) => cell.outbid).length)).toEqual([2, 0, 1]);
    expect(outbid[0]?.cells[3]?.title).toBe(
      'n1, slot 4 of ballot 2.n1: put door shut (accepted, not known to be chosen, has since promised 3.n2)',
    );
  });

  it('describe the same states in their tooltips', () => {
    expect(rows.map(({ cells }) => cells.map(({ title }) => title))).toEqual([
      [
        'n1, slot 1 of ballot 1.n3: put lamp on (chosen, applied)',
        'n1, slot 2 of ballot 1.n3: delete lamp (chosen, applied)',
        'n1, slot 3 of ballot 2.n1, first proposed in 1.n3: no-op (accepted, not known to be chosen, although a value has been chosen)',
        'n1, slot 4 of ballot 2.n1: put door shut (accepted, not known to be chosen)',
      ],
      [
        'n2, slot 1 of ballot 1.n3: put lamp on (chosen, applied)',
        'n2, slot 2: a hole, still empty, although a value is already chosen',
        'n2, slot 3 of ballot 1.n3: no-op (chosen)',
        '',
      ],
      [
        'n3, slot 1 of ballot 1.n3: put lamp on (accepted, not known to be chosen, although a value has been chosen)',
        'n3, slot 2: still empty, although a value is already chosen',
        'n3, slot 3: still empty, although a value is already chosen',
        '',
      ],
    ]);
  });

  it('show the chosen value in the footer, shortened to fit the column', () => {
    expect([0, 1, 2, 3].map((at) => getChosenValue(SLOTS, at)?.short)).toEqual([
      'on',
      'delete',
      'no-op',
      undefined,
    ]);
    const filled = { ...SLOTS, commands: ['put k1 c1/34.......................…'] };
    expect(getChosenValue(filled, 0)?.short).toBe('c1/34');
  });

  it('are described in text, newest first', () => {
    const told = describeSlots(SLOTS, rows, [1, 2, 3, 4, 5], words);
    expect(told.map(({ index, value, term }) => [index, value, term])).toEqual([
      [4, 'none yet', 201],
      [3, 'no-op', 103],
      [2, 'delete lamp', 103],
      [1, 'put lamp on', 103],
    ]);
    expect(told[1]?.nodes).toEqual([
      { node: 'n1', text: 'accepted in 2.n1; does not know that a value is chosen' },
      { node: 'n2', text: 'chosen in 1.n3' },
      { node: 'n3', text: 'nothing; does not know that a value is chosen' },
    ]);
  });
});
