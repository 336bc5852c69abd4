/** Compares the search with an enumeration of all logs that a few terms can produce. */
import { expect, it } from 'vitest';
import { findHistory } from '../../../../src-main/scenarios/given-logs/find-history.ts';
import { enumerateReachable, expectValidHistory, keyOf, listSmallCases } from './raft-model.ts';

it.each([
  { nodes: 2, entries: 3, terms: 4, cases: 630, possible: 119 },
  { nodes: 3, entries: 3, terms: 4, cases: 7_770, possible: 1_983 },
  { nodes: 4, entries: 2, terms: 3, cases: 715, possible: 319 },
  { nodes: 5, entries: 2, terms: 3, cases: 2_002, possible: 875 },
])(
  'the search equals brute force on all $cases cases of $nodes nodes',
  ({ nodes, entries, terms, ...counts }) => {
    const reachable = enumerateReachable(nodes, entries, terms + 3);
    const cases = listSmallCases(nodes, entries, terms);
    const wrong = cases.filter((logs) => {
      const found = findHistory(logs);
      if (found.verdict === 'possible') expectValidHistory(found.history, logs);
      return found.verdict === 'undecided' || (found.verdict === 'possible') !== reachable.has(keyOf(logs));
    });
    expect(wrong.map(keyOf)).toEqual([]);
    expect({
      cases: cases.length,
      possible: cases.filter((logs) => reachable.has(keyOf(logs))).length,
    }).toEqual(counts);
  },
);
