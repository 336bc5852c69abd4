/** Compares the searches with an enumeration of all logs that a few terms can produce. */
import { expect, it } from 'vitest';
import { findBrokenRules } from '../../../../src-main/scenarios/given-logs/broken-rules.ts';
import { findHistory } from '../../../../src-main/scenarios/given-logs/find-history.ts';
import { LogTree } from '../../../../src-main/scenarios/given-logs/log-tree.ts';
import { searchMissingVotes } from '../../../../src-main/scenarios/given-logs/missing-votes.ts';
import { enumerateReachable, expectValidHistory, keyOf, listSmallCases } from './raft-model.ts';

/** The enumeration has three later terms, whose leaders may append entries or nothing. */
const LATER_TERMS = 3;

it.each([
  { nodes: 2, entries: 3, terms: 4, cases: 630, possible: 119 },
  { nodes: 3, entries: 3, terms: 5, cases: 30_856, possible: 5_578 },
  { nodes: 4, entries: 2, terms: 4, cases: 3_060, possible: 852 },
  { nodes: 5, entries: 2, terms: 3, cases: 2_002, possible: 875 },
])(
  'the verdict equals brute force on all $cases cases of $nodes nodes',
  ({ nodes, entries, terms, ...counts }) => {
    const reachable = enumerateReachable(nodes, entries, terms + LATER_TERMS);
    const cases = listSmallCases(nodes, entries, terms);
    const wrong = cases.filter((logs) => {
      const found = findHistory(logs);
      if (found.verdict === 'possible') expectValidHistory(found.history, logs);
      return found.verdict === 'not-found' || (found.verdict === 'possible') !== reachable.has(keyOf(logs));
    });
    expect(wrong.map(keyOf)).toEqual([]);
    expect({
      cases: cases.length,
      possible: cases.filter((logs) => reachable.has(keyOf(logs))).length,
    }).toEqual(counts);
  },
);

// The verdict asks for a proof only if it has found no history, which would hide a proof that accuses possible logs.
it.each([
  { nodes: 3, entries: 3, terms: 4 },
  { nodes: 4, entries: 2, terms: 4 },
])('the search for a proof alone equals brute force for $nodes nodes', ({ nodes, entries, terms }) => {
  const reachable = enumerateReachable(nodes, entries, terms + LATER_TERMS);
  const wrong = listSmallCases(nodes, entries, terms)
    .filter((logs) => findBrokenRules(logs).length === 0)
    .filter((logs) => {
      const search = searchMissingVotes(new LogTree(logs), Infinity);
      let step = search.next();
      while (!step.done) step = search.next();
      return (step.value === undefined) !== reachable.has(keyOf(logs));
    });
  expect(wrong.map(keyOf)).toEqual([]);
});
