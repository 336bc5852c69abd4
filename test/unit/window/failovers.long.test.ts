/** Tests the list of failovers, the sentences above their chart, and their bars. */
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { shallowRef } from 'vue';
import { FULL_COVERAGE, RAFT_VOCABULARY } from '../../../src-main/api/index.ts';
import type {
  Coverage,
  ElectionRow,
  LeaderlessPeriodRow,
  TraceQueryFunction,
} from '../../../src-main/api/index.ts';
import {
  describeFailoverBar,
  describeFailoverChart,
  sumSegmentsMs,
} from '../../../src-main/explain/charts/failover-chart.ts';
import {
  formatFailoverHeadline,
  formatFailoverSubline,
} from '../../../src-main/explain/elections/failover-headline.ts';
import {
  chooseBars,
  findFailoverOfIncident,
  listFailovers,
} from '../../../src-main/explain/elections/failovers.ts';
import { loadFailovers } from '../../../src-main/explain/elections/load-failovers.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import { LIGHT_TOKENS } from '../../../src-main/report/light-tokens.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import type { LatencyData } from '../../../src-renderer/features/latency/latency-data.ts';
import { useLatencyHalf } from '../../../src-renderer/features/latency/latency-half.ts';
import { usePageParamsStore } from '../../../src-renderer/stores/place/page-params.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';
import { openWindow } from './fake-lab.ts';
import { election } from './timeline/timeline-rows.ts';

const LOGS: Coverage = { ...FULL_COVERAGE, roles: 'partial', faults: 'partial', times: 'approximate' };
const FIRST = election({ number: 1, previousLeader: null, startedNs: 0 });
const won = (second: number, ms: number): ElectionRow =>
  election({ number: second, startedNs: second * 1e9, detectionMs: ms, campaignMs: 0, firstCommitMs: 0 });
const OPEN: LeaderlessPeriodRow = { leader: 'n1', fromNs: 8e9, toNs: null, endedBy: null, election: null };
const list = (elections: ElectionRow[], leaderless: LeaderlessPeriodRow[] = [], coverage = FULL_COVERAGE) =>
  listFailovers({ elections, periods: leaderless, info: { coverage, durationNs: 10e9 } as never });

describe('the headline', () => {
  it.each<[string, ElectionRow[], LeaderlessPeriodRow[]?, Coverage?]>([
    ['No leader was elected', []],
    ['No failover is recorded', [], [], LOGS],
    ['This run had no failover', [FIRST]],
    ['Two failovers took 200 ms to 1.50 s', [FIRST, won(2, 1_500), won(5, 200)]],
    ['Two failovers took 200 ms each', [FIRST, won(2, 200), won(5, 200)]],
    ['One failover took 900 ms', [FIRST, won(2, 200), won(2, 900)]],
    ['One failover had not ended after 2.00 s', [FIRST, won(8, 200)], [{ ...OPEN, election: 8 }]],
    ['One failover had not ended after 2.00 s', [FIRST], [OPEN]],
    ['One failover took 200 ms, and another had not ended', [FIRST, won(2, 200)], [OPEN]],
    ['The slowest of two failovers took at least 1.99 s', [FIRST, won(2, 0), won(5, 1_999)], [], LOGS],
    ['One failover took an unknown time', [FIRST, won(2, 200)], [], { ...LOGS, times: 'none' }],
  ])('is "%s"', (headline, elections, periods = [], coverage = FULL_COVERAGE) => {
    expect(formatFailoverHeadline(list(elections, periods, coverage), coverage, false)).toBe(headline);
  });

  it('leaves the outcome of a live run open', () => {
    expect(
      [list([]), list([FIRST]), list([FIRST], [OPEN])].map((all) =>
        formatFailoverHeadline(all, FULL_COVERAGE, true),
      ),
    ).toEqual(['No leader has been elected yet', 'No failover yet', 'One failover has not ended yet']);
  });
});

it('mentions an outage that ended without an election', () => {
  const periods = [{ ...OPEN, toNs: 9e9, endedBy: 'quorum' } as const];
  expect(formatFailoverSubline(list([FIRST], periods), [], periods, false)).toBe(
    'No election is recorded for one period without a working leader.',
  );
});

it('gives a bar only to the slowest of many failovers, and to the selected one', () => {
  const all = list([FIRST, ...Array.from({ length: 999 }, (_, at) => won(at + 2, at + 1))]);
  expect(chooseBars(all, all[7]).map(({ ms }) => ms)).toEqual([7, 995, 996, 997, 998, 999]);
  expect(formatFailoverSubline(all, [], [], false)).toBe('The median is 500 ms.');
});

it.each([
  ['writes', 'without a failover', [], {}],
  ['elections', 'with a failover that has no winner', [OPEN], {}],
  ['writes', 'for a link to the distribution of operations', [OPEN], { metric: 'operation' }],
  ['elections', 'for a link to that half', [], { half: 'elections' }],
])('Latency opens on %s %s, and stays there', (expected, _, periods, params) => {
  openWindow();
  usePageParamsStore().restore('latency', params);
  const kinds = { hasWrites: true };
  const data = shallowRef({ failovers: list([FIRST], periods), kinds } as unknown as LatencyData);
  const half = useLatencyHalf(() => data.value);
  data.value = { ...data.value, failovers: list([FIRST, won(2, 200)]) };
  expect(half.value).toBe(expected);
});

describe('in a simulated run', () => {
  const folder = new ExchangeFolder();
  afterAll(() => folder.remove());
  const KILL = [
    { after: '300ms', kill: 'leader' },
    { after: '600ms', heal: 'all' },
  ];

  async function load(...steps: object[]) {
    const trace = openTrace(await simulate(folder, { steps: [...steps, { after: '1s', end: 'run' }] }));
    onTestFinished(() => trace.close());
    const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
    const { run, incidents } = await loadIncidents(ask);
    const all = listFailovers(run);
    const loaded = await loadFailovers(ask, chooseBars(all, undefined));
    return {
      loaded,
      linked: incidents.flatMap((incident) => findFailoverOfIncident(incident, run)?.startedNs ?? []),
      subline: formatFailoverSubline(all, loaded, run.periods, false),
      bars: loaded.map((one) => describeFailoverBar(one, RAFT_VOCABULARY, String)),
    };
  }

  it('each bar adds up to its failover, and each incident leads to its own bar', async () => {
    const { loaded, bars, subline, linked } = await load(
      ...KILL,
      ...KILL,
      { after: '300ms', kill: 'follower' },
      { kill: 'leader' },
    );
    expect(subline).toBe(
      'Both needed one round, and spent nearly all their time waiting for an election timeout.',
    );
    expect(bars.map(({ segments }) => sumSegmentsMs(segments))).toEqual(
      loaded.map(({ ms }) => expect.closeTo(ms, 5)),
    );
    expect(linked).toEqual(bars.map(({ startedNs }) => startedNs));
    const chart = describeFailoverChart({ title: '', note: '' }, bars, RAFT_VOCABULARY, LIGHT_TOKENS);
    expect(chart.note).toMatch(/^(\d+: n\d[^:]* killed\. ){3}Duration at \d+: at least [^:]*$/);
    expect(chart.series[0]?.name).toBe(bars[0]?.segments[0]?.label);
    const failed = chart.series.find(({ name }) => name === 'failed rounds');
    expect(failed?.points.map(({ y }) => y > 0)).toEqual([false, false, true]);
  });

  it('neither a transfer nor the time in which all nodes were down counts as a timeout', async () => {
    const { loaded, subline } = await load(
      { after: '300ms', transfer: 'follower' },
      { after: '300ms', kill: 'n1' },
      { kill: 'n2' },
      { kill: 'n3' },
      { after: '2s', heal: 'all' },
    );
    expect(loaded.map(({ waitedForTimeout }) => waitedForTimeout)).toEqual([false, false]);
    expect(subline).not.toContain('timeout');
  });
});
