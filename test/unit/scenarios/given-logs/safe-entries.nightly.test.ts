/** Compares the rule for safe entries with a search of all futures. */
import { expect, it } from 'vitest';
import { findBrokenRules } from '../../../../src-main/scenarios/given-logs/broken-rules.ts';
import { findOutlook } from '../../../../src-main/scenarios/given-logs/find-outlook.ts';
import { sized } from '../../../support/full-size.ts';
import { listEntriesOfAllWinners, listFutureWinners, searchSafeEntries } from './futures.ts';
import {
  generateBranchingLogs,
  generatePossibleLogs,
  keyOf,
  listElectable,
  listSmallCases,
  receive,
} from './raft-model.ts';

type Logs = readonly (readonly number[])[];
const SEED = sized(1, 2) * 10_000;

const listLawful = (nodes: number, entries: number, terms: number) =>
  listSmallCases(nodes, entries, terms).filter((logs) => findBrokenRules(logs).length === 0);

/** Returns the number of cases, and the number that the rule of the present winners gets wrong. */
function compare(cases: readonly Logs[], appends = 0) {
  let tooSimple = 0;
  for (const logs of cases) {
    const truth = searchSafeEntries(logs, { appends });
    expect(findOutlook(logs).safe, keyOf(logs)).toEqual(truth);
    expectTrueThreat(logs);
    if (listEntriesOfAllWinners(logs).length !== truth.length) tooSimple++;
  }
  return { cases: cases.length, tooSimple };
}

/** Asserts that the named node lacks the first unsafe entry, and wins after the named elections and deliveries. */
function expectTrueThreat(logs: Logs) {
  const { safe, threat } = findOutlook(logs);
  if (threat === undefined) return;
  const { leader, holders, earlier, parts } = threat;
  const own = logs[leader]!;
  expect(holders.length).toBeGreaterThan(0);
  for (const node of holders) expect(logs[node]![safe.length]).not.toBe(own[safe.length]);
  const canWinAfter = (winners: readonly number[]) =>
    listFutureWinners(logs, { leaders: [...winners, leader] }).some(
      ({ node, log }) => node === leader && log.join() === own.join(),
    );
  expect(canWinAfter(earlier), keyOf(logs)).toBe(true);
  for (const node of earlier)
    expect(canWinAfter(earlier.filter((one) => one !== node)), keyOf(logs)).toBe(false);
  if (earlier.length !== 1) return;
  const sent = logs[earlier[0]!]!;
  const after = parts.reduce(
    (all, { node, length }) => all.with(node, receive(all[node]!, sent.slice(0, length))),
    logs,
  );
  expect(listElectable(after), keyOf(logs)).toContain(leader);
}

it('equals the search for all sets of five logs with up to three entries and terms up to 4', () => {
  expect(compare(listLawful(5, 3, 4))).toEqual({ cases: 44_348, tooSimple: 216 });
});

it('equals the search for 300 generated sets of seven logs', () => {
  const cases = Array.from({ length: 300 }, (_, at) => generatePossibleLogs(SEED + at, 7, 3 + (at % 6)));
  expect(compare(cases).cases).toBe(300);
});

it('equals the search for sets of seven logs in which a node can win only after others', () => {
  const cases = Array.from({ length: 5_000 }, (_, at) => generateBranchingLogs(SEED + at, 7));
  const countEarlier = (logs: Logs) => findOutlook(logs).threat?.earlier.length ?? 0;
  const hard = cases.filter((logs, at) => at < 100 || countEarlier(logs) > 0);
  expect(compare(hard).tooSimple).toBeGreaterThan(50);
  expect(hard.some((logs) => countEarlier(logs) > 1)).toBe(true);
});

it.each([2, 3, 4])('equals a search in which leaders also append entries, for %i nodes', (nodes) => {
  expect(compare(listLawful(nodes, 2, 3), 2).cases).toBeGreaterThan(20);
});
