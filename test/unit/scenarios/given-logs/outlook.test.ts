/** Tests the answers about winners and safe entries. `safe-entries.nightly.test.ts` compares them with brute force. */
import { expect, it } from 'vitest';
import { answerLogs } from '../../../../src-main/scenarios/given-logs/answer-logs.ts';
import {
  describeSafeEntries,
  describeVoters,
} from '../../../../src-main/scenarios/given-logs/describe-outlook.ts';
import { findOutlook } from '../../../../src-main/scenarios/given-logs/find-outlook.ts';
import { CLUSTER_LABELS } from '../../../../src-main/scenarios/given-logs/given-logs.ts';
import { getLastEntry } from '../../../../src-main/scenarios/given-logs/given-nodes.ts';
import { FIGURE_7, logsOf } from './raft-model.ts';

it('lets the top log, a, c and d of Figure 7 win, and calls indexes 1 to 9 safe', () => {
  const labels = {
    names: ['top', 'a', 'b', 'c', 'd', 'e', 'f'],
    firstIndex: 1,
    nodes: FIGURE_7.map((log) => ({ log, last: getLastEntry(log) })),
  };
  const outlook = findOutlook(FIGURE_7);
  expect(labels.names.filter((_, node) => outlook.candidates[node]!.canWin)).toEqual(['top', 'a', 'c', 'd']);
  expect([1, 2, 4, 6].map((node) => describeVoters(outlook.candidates[node]!, node, labels))).toEqual([
    'It can get the votes of b, e, f and its own.',
    'It can get only the votes of f and its own.',
    'It can get all seven votes.',
    'It can get only its own vote.',
  ]);
  expect(describeSafeEntries(outlook, labels)).toBe(
    'In a cluster of seven, indexes 1 to 9 are safe to apply. a can win, and overwrite index 10 of top, c and d with a new entry. The conflicting entries of e and f are not safe: any winner would overwrite them.',
  );
  expect(answerLogs(labels, { verdict: 'possible', history: [] }).assumptions).toMatch(
    /^A winner needs four of seven votes\. The answers assume/,
  );
});

it.each([
  [
    '1 2 2 4 / 1 3 / 1 2 2 / 1 / 1 2 2',
    'In a cluster of five, only index 1 is safe to apply. n2 can win, and overwrite index 2 of n1, n3 and n5.',
  ],
  [
    '1 1 4 / 1 3 / 1 3 / 2 / 1',
    'In a cluster of five, none of these entries is safe to apply. n4 cannot win now, but n1 can win first, and send its log only up to index 2 to n2. Then n4 can win, and overwrite index 1 of n1, n2, n3 and n5.',
  ],
  [
    '1 1 4 4 / 3 3 / 1 1 2 / 1 1 5 / 1 1 4 / 1 6 / 1 1 4 4',
    'In a cluster of seven, none of these entries is safe to apply. n2 cannot win now, but n1 and n6 can win first, and send only parts of their logs. Then n2 can win, and overwrite index 1 of n1, n3, n4, n5, n6 and n7.',
  ],
  [
    '5 6 7 / 5 8 / 5 8',
    'In a cluster of three, indexes 1 and 2 are safe to apply. Every future leader has those entries. The conflicting entries of n1 are not safe: n2 or n3 would overwrite them.',
  ],
  ['1 / 1 / -', 'In a cluster of three, index 1 is safe to apply. Every future leader has that entry.'],
  ['- / -', 'There are no entries to apply.'],
])('says what is safe in %s', (text, sentences) => {
  expect(describeSafeEntries(findOutlook(logsOf(text)), CLUSTER_LABELS)).toBe(sentences);
});

it('uses the indexes of a pasted table', () => {
  expect(
    describeSafeEntries(findOutlook(logsOf('1 1 1 4 / 1 1 3 / 1 1 3 / 1 2 / 1 1')), {
      names: [],
      firstIndex: 10,
    }),
  ).toBe(
    'In a cluster of five, only index 10 is safe to apply. n4 cannot win now, but n1 can win first, and send its log only up to index 12 to n2. Then n4 can win, and overwrite index 11 of n1, n2, n3 and n5.',
  );
});
