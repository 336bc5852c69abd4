import { expect, it } from 'vitest';
import { formatExperimentTable } from '../../../../src-main/cli/experiments/format-experiment-table.ts';
import { readRow } from '../../../../src-main/experiments/conclusion/rows.ts';
import { LATENCY_MEASURES } from '../../../../src-main/experiments/measures/latency-measures.ts';
import { isCensoredMeasure } from '../../../../src-main/experiments/model/lower-bounds.ts';
import { summarizeGridPoint } from '../../../../src-main/experiments/trials/summary.ts';
import { tableToCsv } from '../../../../src-renderer/components/charts/chart-table.ts';
import { conclude } from '../conclusion/conclude.ts';

const toTrials = (all) =>
  all.map((readings) => ({ readings, failure: null, unmet: [], noise: null, trace: null }));
const summarize = (measures, all) =>
  summarizeGridPoint(
    { measures, quantiles: [50], trials: all.length },
    { labels: {}, values: {}, text: '' },
    toTrials(all),
    null,
  ).figures;
const repeat = (length, reading) => Array.from({ length }, () => reading);
const OUTAGES = { id: 'unavailable', title: 'Time in outages' };

it.each([
  [59_999.999_999, '≥ 60,000'],
  [59_999.9, '≥ 59,999'],
])('rounds the bound %s down, unless it lacks only nanoseconds', (atLeast, shown) => {
  const rows = [readRow({}, toTrials(repeat(3, { election: { atLeast } })), 'election')];
  const measure = { id: 'election', title: 'Election', unit: 'ms' };
  expect(formatExperimentTable(rows, measure, { others: [], names: {}, quantiles: [50] })).toContain(shown);
});

it('marks each measure of a trial on its own', () => {
  const all = repeat(3, { leaderless: { atLeast: 182 }, election: 181, termsWithoutLeader: { atLeast: 4 } });
  const [first, ...others] = Object.keys(all[0]).map((id) => ({
    measure: { id, title: id, unit: 'count' },
    rows: [readRow({}, toTrials(all), id)],
  }));
  const table = formatExperimentTable(first.rows, first.measure, { others, names: {}, quantiles: [50] });
  expect(table).toMatch(/≥ 182 +- +3 +181 +≥ 4$/);
  const { election, termsWithoutLeader } = summarize(Object.keys(all[0]), all);
  expect([election.censored, election.atLeast, election.median]).toEqual([0, undefined, 181]);
  expect(termsWithoutLeader).toMatchObject({
    censored: 3,
    median: null,
    mean: null,
    atLeast: { p50: 4, max: 4, mean: 4 },
  });
});

it('uses the Kaplan-Meier estimate for no open wait, outage or latency', () => {
  expect([...LATENCY_MEASURES.keys()].filter(isCensoredMeasure)).toEqual([]);
  const findMedian = (id) =>
    summarize(
      [id],
      [{ atLeast: 5 }, { atLeast: 5 }, 100].map((value) => ({ [id]: value })),
    )[id].median;
  expect(['election', 'downtime', 'unavailable'].map(findMedian)).toEqual([100, null, null]);
});

it.each([
  [180, 'The median time in outages was 180 ms with a.'],
  [0, 'Otherwise, none of 10 trials had an outage.'],
])('gives no ratio between an outage that never ends and one of %i ms', (ms, ending) => {
  const rows = [
    [{ profile: 'a' }, repeat(10, ms)],
    [{ profile: 'b' }, repeat(10, { atLeast: 3_000 })],
  ];
  expect(conclude(rows, OUTAGES)).toBe(
    `With b, 10 of 10 trials ended during an outage, so that configuration is not compared. The median time in outages was at least 3.00 s with b. ${ending}`,
  );
});

it('exports a lower bound of a table in a column of its own', () => {
  const rows = [{ cells: ['a', 1] }, { cells: ['b', { atLeast: 2 }] }];
  expect(tableToCsv({ columns: [{ name: 'row' }, { name: 'p50' }], rows })).toBe(
    'row,p50,p50 at least\r\na,1,\r\nb,,2\r\n',
  );
});
