/** Checks that the rounds of an election in server logs show what the lines prove, and no more. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { getVocabulary } from '../../../src-main/api/index.ts';
import { loadComparedRun } from '../../../src-main/explain/comparison/load-compared-run.ts';
import {
  buildMetricsTable,
  formatRunMetricValue,
} from '../../../src-main/explain/comparison/metrics-table.ts';
import { layOutRounds } from '../../../src-main/explain/elections/rounds-table.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { importLogs } from '../server-logs/short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Describes the last election of a stored run. Each row has the term, the candidate, its votes and the result. */
async function describeElection(name: string, members = ['alpha', 'beta', 'gamma']) {
  const logs = Object.entries(readRuns(path.join(KEPT_RUNS, name))[0]!.logs);
  const { out } = await importLogs(
    folder,
    Object.fromEntries(logs.filter(([member]) => members.includes(member))),
  );
  return withTrace(out, (trace) => {
    const { protocol, coverage } = trace.query('info', {});
    const election = trace.query('elections', {}).elections.at(-1)!.number;
    const words = getVocabulary(protocol, coverage);
    const { sentence, rows } = layOutRounds(trace.query('electionRounds', { election })!, {
      words,
      coverage,
    });
    const rounds = rows.filter((row) => row.kind === 'round');
    return {
      sentence,
      rounds,
      rows: rounds.flatMap(({ term, candidates, result }) =>
        candidates.map(({ node, cells }) =>
          [term, node, ...cells.map(({ text }) => text), result].join(' | '),
        ),
      ),
    };
  });
}

it('shows a vote, a request that was ignored, and a campaign that one log times', async () => {
  const { sentence, rows, rounds } = await describeElection('etcd-3.4-json-slow-disk-leader');
  expect(sentence).toBe('The detection took at least 1.03 s and the campaign took 6 ms');
  expect(rows).toEqual(['3 | beta | ignored | ✓ itself | ✓ | Won with 2 votes']);
  expect(rounds).toMatchObject([{ detail: 'alpha: “it still has a leader”', time: '6 ms' }]);
});

it.each([
  { name: 'etcd-3.4-json-slow-disk-leader', shown: /^6\.00$/, exported: /^6$/, isBound: false },
  { name: 'consul-1.7-text-full-disk', shown: /^≥ /, exported: /^\d/, isBound: true },
])('gives the campaign of $name the same certainty in a comparison and in CSV', async (expected) => {
  const { out } = await importLogs(folder, readRuns(path.join(KEPT_RUNS, expected.name))[0]!.logs);
  const trace = openTrace(out);
  const run = await loadComparedRun(async (name, params) => trace.query(name, params)).finally(() =>
    trace.close(),
  );
  const rows = buildMetricsTable({ ...run, costs: null }, { ...run, costs: null }).flatMap(
    ({ rows }) => rows,
  );
  for (const name of ['median campaign', 'campaign'])
    expect(
      formatRunMetricValue(
        rows.findLast((row) => row.name === name)!,
        'a',
      ),
    ).toMatch(expected.shown);
  const lines = folder.exported(out, 'csv', { table: 'election' }).trimEnd().split(/\r?\n/);
  const [names = [], cells = []] = [lines[0], lines.at(-1)].map((line) => line?.split(','));
  expect(cells[names.indexOf('campaign_ms')]).toMatch(expected.exported);
  expect(cells.at(-1)?.includes('campaign_ms')).toBe(expected.isBound);
});

it('leaves an answer unknown if the voter’s log is missing', async () => {
  const { rows } = await describeElection('etcd-3.4-json-slow-disk-leader', ['beta', 'gamma']);
  expect(rows).toHaveLength(1);
  expect(rows[0]).toContain('unknown');
  expect(rows[0]).not.toMatch(/ignored|no reply|lost|late|down/);
});

it('shows why a round failed, and a vote that the winner did not count', async () => {
  expect((await describeElection('etcd-3.4-json-disruptive-member')).rows).toEqual([
    '12 | alpha | ✓ itself | ✗ newer log | ✗ newer log | 1 vote',
    '13 | beta | voted | ✓ itself | ✓ | Won with 2 votes',
  ]);
});

it('counts no votes that hashicorp/raft does not log', async () => {
  const { rows } = await describeElection('consul-1.7-json-disruptive-member');
  expect(rows.at(-1)).toBe('12 | alpha | ✓ itself | unknown | unknown | Won by alpha');
});

it('shows no table if the logs have no vote', async () => {
  const { sentence, rows } = await describeElection('nomad-1.11-json-kill-leader');
  expect(sentence).toMatch(/the logs do not show the rounds$/);
  expect(rows).toEqual([]);
});

it('gives only a bound for a campaign whose lines have whole seconds', async () => {
  expect((await describeElection('etcd-3.4-text-kill-leader')).sentence).toContain('campaign took at least');
});
