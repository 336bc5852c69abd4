import { describe, expect, it } from 'vitest';
import { omitMessagesToDeadNodes } from '../../../src-renderer/features/compare/compared-messages.ts';
import { effectScope, nextTick, reactive, ref, shallowRef } from 'vue';
import type {
  ElectionRow,
  FaultRow,
  LeaderlessPeriodRow,
  ConsensusCosts,
  RunMetrics,
} from '../../../src-main/api/index.ts';
import { formatLink, parseLink } from '../../../src-main/api/links.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import {
  getAlignmentTimeNs,
  listAlignmentChoices,
  formatAlignmentChoice,
  chooseDefaultAlignment,
} from '../../../src-renderer/features/compare/alignment.ts';
import type { AlignableRun } from '../../../src-renderer/features/compare/alignment.ts';
import { useCompareStore } from '../../../src-renderer/features/compare/compare-store.ts';
import { useComparedRuns } from '../../../src-renderer/features/compare/compared-runs.ts';
import {
  formatDifference,
  buildMetricsTable,
  formatMetricValue,
  formatRatio,
  formatMetricRowLabel,
  formatRunMetricValue,
} from '../../../src-main/explain/comparison/metrics-table.ts';
import type { MetricRow, RunMetricsInput } from '../../../src-main/explain/comparison/metrics-table.ts';
import { describeDifferences } from '../../../src-main/explain/comparison/describe-differences.ts';
import { selectResults } from '../../../src-main/explain/comparison/main-results.ts';
import { getIncidentRange, getWholeRange } from '../../../src-renderer/features/compare/opening-range.ts';
import { syncComparedTimelines } from '../../../src-renderer/features/compare/linked-sides.ts';
import type { ComparisonSide } from '../../../src-renderer/features/compare/linked-sides.ts';
import { getSetupMismatchWarning } from '../../../src-renderer/features/compare/setup-warning.ts';
import {
  parseLocationQuery,
  useLocationStore,
  formatLocationQuery,
} from '../../../src-renderer/features/places/location-store.ts';
import { useComparisonRunStore } from '../../../src-renderer/stores/other-run.ts';
import { createUnreadableRunSummary } from '../../../src-main/api/run-summary.ts';
import { useRunsStore } from '../../../src-renderer/stores/runs.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { useViewStore } from '../../../src-renderer/stores/view.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from './fake-lab.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { measureCalls } from '../../support/create-client-log.ts';

function election(number: number, changes: Partial<ElectionRow> = {}): ElectionRow {
  return {
    number,
    term: number,
    leader: 'n1',
    previousLeader: null,
    lostNs: null,
    startedNs: number * 1e9,
    firstCandidacyNs: number * 1e9,
    electedNs: number * 1e9 + 2e8,
    firstCommitNs: null,
    detectionMs: 100,
    campaignMs: 20,
    firstCommitMs: null,
    downtimeMs: null,
    splitVotes: 0,
    candidates: ['n1'],
    voters: ['n1', 'n2'],
    event: 'n1/1/9',
    ...changes,
  };
}
function fault(id: string, type: string, target: string, fromNs: number): FaultRow {
  return { id, type, targets: [target], fromNs, toNs: null, parameters: {}, event: 'lab/1/3' };
}

describe('the alignment of two runs', () => {
  const killed = {
    elections: [election(1), election(2, { leader: 'n2', previousLeader: 'n1', lostNs: 2.05e9 })],
    faults: [fault('f1', 'kill', 'n3', 1.5e9), fault('f2', 'kill', 'n1', 2e9)],
    bookmarks: [],
    info: { protocol: 'raft' },
  };

  it('defaults to the first fault in each run that removed the leader', () => {
    const a = listAlignmentChoices(killed);
    const b = listAlignmentChoices({ ...killed, faults: [fault('f1', 'kill', 'n1', 2e9)] });
    expect(chooseDefaultAlignment(a, b)).toEqual({ a: 'fault:f2', b: 'fault:f1' });
    expect(a.map((choice) => formatAlignmentChoice(choice, null))).toContain('kill n1, the leader – 2.00 s');
  });

  it('uses the same kind of event in both runs: a fault, otherwise the first leader, otherwise the start', () => {
    const quiet = { ...killed, faults: [] };
    const follower = { ...killed, faults: [fault('f1', 'kill', 'n3', 1.5e9)] };
    const none = { ...killed, elections: [], faults: [], bookmarks: [] };
    const usual = (a: AlignableRun, b: AlignableRun) =>
      chooseDefaultAlignment(listAlignmentChoices(a), listAlignmentChoices(b));
    expect(usual(killed, follower)).toEqual({ a: 'fault:f1', b: 'fault:f1' });
    expect(usual(killed, quiet)).toEqual({ a: 'leader', b: 'leader' });
    expect(usual(killed, none)).toEqual({ a: 'start', b: 'start' });
  });

  it('uses the same fault in two runs of one scenario that lost their leaders at different faults', () => {
    const early = { ...killed, elections: [election(2, { previousLeader: 'n3', lostNs: 1.5e9 })] };
    expect(chooseDefaultAlignment(listAlignmentChoices(killed), listAlignmentChoices(early))).toEqual({
      a: 'fault:f1',
      b: 'fault:f1',
    });
  });

  it('prefers the fork point to every other event', () => {
    const run = { elections: [], faults: [], bookmarks: [], info: { protocol: 'raft' } };
    const [original, fork] = [90e9, 2e9].map((forkNs) => listAlignmentChoices({ ...run, forkNs }));
    expect(chooseDefaultAlignment(original, fork)).toEqual({ a: 'fork', b: 'fork' });
    const side = { ...run, outages: [], info: { durationNs: 100e9, options: {} } };
    const runs = { a: { ...side, forkNs: 90e9 }, b: { ...side, forkNs: 2e9 } };
    const alignNs = { a: getAlignmentTimeNs(original, 'fork'), b: getAlignmentTimeNs(fork, 'fork') };
    expect(getIncidentRange(runs, alignNs).fromNs).toBe(89.4e9);
  });

  it('is looked up by key, accepts an arbitrary time, and falls back to the start for an unknown key', () => {
    const choices = listAlignmentChoices(killed);
    expect(getAlignmentTimeNs(choices, 'election:2')).toBe(2e9);
    expect(getAlignmentTimeNs(choices, 'at:1234')).toBe(1_234);
    expect(getAlignmentTimeNs(choices, 'bookmark:gone')).toBe(0);
  });
});

describe('the range with which a comparison opens', () => {
  /** Returns a run with one fault that never ends. All times are in seconds. */
  const run = (duration: number, faultAt: number, ...outages: { from: number; to?: number }[]) => ({
    info: { durationNs: duration * 1e9, options: {} },
    faults: [fault('f1', 'kill', 'n1', faultAt * 1e9)],
    outages: outages.map(({ from, to }) => ({
      kind: 'leaderless' as const,
      fromNs: from * 1e9,
      toNs: to === undefined ? null : to * 1e9,
    })),
  });
  const alignNs = { a: 5e9, b: 8e9 };

  it.each([
    ['the outage of A if B has none', run(60, 5, { from: 6, to: 15 }), run(60, 8), 4, 16],
    [
      'an outage of B that outlasts run A',
      run(10, 5, { from: 5, to: 6 }),
      run(60, 8, { from: 8, to: 28 }),
      3,
      27,
    ],
    ['every outage', run(60, 5, { from: 5, to: 6 }, { from: 24, to: 25 }), run(60, 8), 3, 27],
    ['an outage that never ends', run(25, 5, { from: 5 }), run(60, 8), 3, 27],
    ['no outage of the setup', run(60, 5, { from: 1, to: 2 }, { from: 5, to: 15 }), run(60, 8), 4, 16],
    ['the faults if they caused no outage', run(15, 5, { from: 1, to: 2 }), run(18, 8), 4, 16],
  ])('covers %s', (_, a, b, from, to) => {
    expect(getIncidentRange({ a, b }, alignNs)).toEqual({ fromNs: from * 1e9, toNs: to * 1e9 });
  });

  it('covers both runs if nothing went wrong', () => {
    const runs = { a: { ...run(10, 0), faults: [] }, b: { ...run(53, 0), faults: [] } };
    expect(getWholeRange(runs, alignNs)).toEqual({ fromNs: -3e9, toNs: 50e9 });
    expect(getIncidentRange(runs, alignNs)).toEqual(getWholeRange(runs, alignNs));
  });
});

describe('the table of metrics', () => {
  const run = (
    elections: ElectionRow[],
    figures: Partial<RunMetrics> = {},
    leaderless: LeaderlessPeriodRow[] = [],
  ): RunMetricsInput => ({
    info: {
      protocol: 'raft',
      coverage: FULL_COVERAGE,
      durationNs: 4e9,
      nodes: ['n1', 'n2'],
      faults: 1,
      findings: 0,
      gaps: 0,
      forgotten: [],
    } as unknown as RunMetricsInput['info'],
    elections,
    leaderless,
    setup: [],
    faults: [],
    outages: [],
    figures: { termMax: 3, messages: [], operations: [], ...figures },
    clients: measureCalls(),
    costs: null,
  });
  const rows = (a: RunMetricsInput, b: RunMetricsInput, title: RegExp): Record<string, MetricRow> =>
    Object.fromEntries(
      buildMetricsTable(a, b)
        .filter((group) => title.test(group.title))
        .flatMap((group) => group.rows.map((row) => [row.name, row])),
    );

  it('shows bounds and unknown values, and computes no difference from them', () => {
    const own = run([election(1, { detectionMs: 150 })]);
    const logs = { ...own, info: { ...own.info, coverage: getImportFormatCoverage('server-logs', true) } };
    const shown = (title: RegExp, name: string): string[] => {
      const row = rows(own, logs, title)[name];
      return row
        ? [formatRunMetricValue(row, 'a'), formatRunMetricValue(row, 'b'), formatDifference(row)]
        : [];
    };
    expect(shown(/^Election 1/, 'detection')).toEqual(['150', '≥ 150', '–']);
    expect(shown(/^Run$/, 'faults')).toEqual(['1', '≥ 1', '–']);
    expect(shown(/^Operations$/, 'acknowledged')).toEqual(['0', 'unknown', '–']);
  });

  it('shows the longest wait of the measured time, not that of an election, and marks a lower bound', () => {
    const a = {
      ...run([election(1, { downtimeMs: 400 })]),
      clients: measureCalls([{ dueMs: 0, tookMs: 1_498 }]),
    };
    const b = { ...a, clients: measureCalls([{ dueMs: 9_000, tookMs: Infinity }]) };
    expect(rows(a, b, /./)['longest wait of a client']).toMatchObject({
      a: 1_498,
      b: 1_000,
      certainty: { a: 'exact', b: 'at-least' },
    });
  });

  it('leads with the main results, and stresses only large differences', () => {
    const acknowledged = (count: number) => ({
      operations: [{ outcome: 'ok', count } as const],
    });
    const a = run([election(1), election(2, { previousLeader: 'n1' })], acknowledged(100));
    const b = run([election(1)], acknowledged(110));
    expect(selectResults(buildMetricsTable(a, b))).toMatchObject([
      { label: 'New elections', a: '1', b: '0', isNotable: true },
      { label: 'Acknowledged operations', a: '100', b: '110', isNotable: false },
    ]);
    const longer = { ...b, info: { ...b.info, durationNs: 8e9 } };
    expect(selectResults(buildMetricsTable(a, longer))).toMatchObject([{ label: 'New elections' }]);
    const broken = { ...a, info: { ...a.info, findings: 1 }, snapshotsInstalled: 4 };
    expect(selectResults(buildMetricsTable(broken, b)).slice(-2)).toMatchObject([
      { label: 'Snapshots installed', a: '4', b: '–', isNotable: false },
      { a: '1', b: '0', isNotable: true },
    ]);
  });

  it('leads with an outage, and adds the wait of clients only if it differs much', () => {
    const calm = run([], { operations: [{ outcome: 'ok', count: 344 }] });
    const outages = [{ fromNs: 0, toNs: 291e6 }] as unknown as RunMetricsInput['outages'];
    const compare = (waitNs: number): string[] => {
      const crashed = {
        ...calm,
        outages,
        clients: measureCalls([{ dueMs: 0, tookMs: waitNs / 1e6 }]),
      };
      return selectResults(buildMetricsTable(crashed, calm)).map(({ label, a, b }) => `${label}: ${a}, ${b}`);
    };
    expect(compare(336e6)).toEqual(['Longest outage: 291 ms, 0 ms', 'New elections: 0, 0']);
    expect(compare(3e9).at(-1)).toBe('Longest wait: 3.00 s, –');
  });

  it('tells a re-election from a new leader, and does not lead with an election of the setup', () => {
    const faults = [fault('f1', 'kill', 'n2', 2.5e9)];
    const reElected = { ...run([election(1), election(3, { previousLeader: 'n1' })]), faults };
    const transferred = {
      ...run([election(1), election(2, { previousLeader: 'n1', leader: 'n3' })]),
      faults,
    };
    expect(rows(reElected, transferred, /^Elections$/)).toMatchObject({
      'new elections': { a: 1, b: 1 },
      'new elections won by another node': { a: 0, b: 1 },
    });
    expect(selectResults(buildMetricsTable(reElected, transferred))[0]).toMatchObject({
      label: 'Elections since the fault',
      a: '1',
      b: '0',
    });
  });

  it('pairs elections in order, and shows no values for a missing one', () => {
    const a = run([election(1), election(2, { detectionMs: 150, downtimeMs: 400, previousLeader: 'n1' })]);
    const b = run([election(1, { detectionMs: 80 })]);
    expect(rows(a, b, /^Election 1/)['detection']).toMatchObject({ a: 100, b: 80 });
    expect(rows(a, b, /^Election 2: n1 in term 2 \/ none/)['longest wait']).toMatchObject({
      a: 400,
      b: null,
    });
    expect(rows(a, b, /^Elections$/)['median detection']).toMatchObject({ a: 150, b: null });
  });

  it('shows the leaderless time of each run, with and without an election', () => {
    const period = { leader: 'n1', fromNs: 1e9, toNs: 1.8e9, endedBy: 'commit', election: null } as const;
    const found = rows(run([], {}, [period, { ...period, fromNs: 3e9, toNs: null }]), run([]), /^Elections$/);
    const certainty = { a: 'at-least', b: 'exact' };
    expect(found['median time without a working leader']).toMatchObject({ a: 900, b: null, certainty });
    expect(found['longest time without a working leader']).toMatchObject({ a: 1_000, b: null, certainty });
    const one = run([election(1, { detectionMs: 150, campaignMs: 10, firstCommitMs: 5 })]);
    expect(rows(one, one, /^Election 1/)['total']).toMatchObject({ a: 165 });
  });

  it('starts with the cost metrics, and does not compare Raft terms with Paxos ballots', () => {
    const costs: ConsensusCosts = {
      messages: 4,
      bytes: 379.7,
      syncs: 3,
      roundTrips: 1,
      changeMessages: 3,
      changeBytes: 192,
      slotsRecovered: 0,
      noOps: 2,
    };
    const raft = { ...run([election(1)]), costs };
    const paxos: RunMetricsInput = {
      ...run([election(1, { leader: 'n3', term: 103 })], { termMax: 503 }),
      info: { ...raft.info, protocol: 'paxos' },
      costs: { ...costs, messages: 3.987, slotsRecovered: 2, noOps: 0 },
    };
    const [first] = buildMetricsTable(raft, paxos);
    expect(first?.title).toBe('Cost');
    const texts = first?.rows.map((row) => [
      formatMetricRowLabel(row),
      formatMetricValue(row.a, row.unit),
      formatMetricValue(row.b, row.unit),
    ]);
    expect(texts).toContainEqual(['messages per command', '4', '3.99']);
    expect(texts).toContainEqual(['bytes per command', '380', '380']);
    expect(texts).toContainEqual(['slots recovered', '0', '2']);
    expect(Object.keys(rows(raft, paxos, /^Run$/))).not.toContain('highest term');
    expect(rows(paxos, paxos, /^Run$/)['highest round']).toMatchObject({ a: 5 });
    expect(Object.keys(rows(raft, paxos, /^Election 1: n1 in term 1 \/ n3 in ballot 1\.n3$/))).toContain(
      'detection',
    );
  });

  it('lists the message types of both runs', () => {
    const message = (type: string, sent: number) => ({ type, sent, delivered: sent, bytes: 1 });
    const found = rows(
      run([], { messages: [message('AppendEntries', 10)] }),
      run([], { messages: [message('AppendEntries', 4), message('PreVote', 2)] }),
      /^Messages/,
    );
    expect(Object.keys(found)).toEqual(['all', 'AppendEntries', 'PreVote']);
    expect(found['all']).toMatchObject({ a: 10, b: 6 });
    expect(found['PreVote']).toMatchObject({ a: 0, b: 2 });
  });

  it('shows a difference and a ratio only if they are defined', () => {
    const row = (a: number | null, b: number | null, unit: MetricRow['unit'] = 'ms'): MetricRow => ({
      name: '',
      a,
      b,
      unit,
    });
    const texts = (given: MetricRow) => [formatDifference(given), formatRatio(given)];
    expect(texts(row(100, 125))).toEqual(['+25.0', '×1.25']);
    expect(texts(row(100, 50, 'count'))).toEqual(['−50', '×0.5']);
    expect(formatRatio(row(2_765, 3.02))).toBe('÷916');
    expect(texts(row(0, 5, 'count'))).toEqual(['+5', '']);
    expect(texts(row(7, 7))).toEqual(['same', '']);
    expect(texts(row(null, 7))).toEqual(['–', '']);
    expect([
      formatMetricValue(0.163, 'ms'),
      formatMetricValue(1_204.4, 'ms'),
      formatMetricValue(9.1384, 's'),
    ]).toEqual(['0.163', '1,204', '9.14']);
  });
});

it('names the settings that differ, but not one that only one trace records', () => {
  const nodes = ['n1', 'n2', 'n3'];
  const info = { protocol: 'raft', nodes, coverage: { faults: 'full' }, forgotten: [] };
  const run = (fields: object) => ({
    info: { ...info, ...fields },
    actions: { commands: [], refused: [], faults: [] },
  });
  const options = { preVote: false, electionTimeoutMs: { min: 150, max: 300 } };
  const nameChanges = (fields: object) =>
    describeDifferences(run({ options }), run({ options, ...fields })).differences;
  expect(nameChanges({ options: { electionTimeoutMs: { min: 150, max: 900 }, bug: 'stale-read' } })).toEqual([
    'B changes bug from none to stale-read and electionTimeoutMs from 150–300 to 150–900.',
  ]);
  expect(nameChanges({ nodes: [...nodes, 'n4', 'n5'] })).toEqual([
    'B changes the number of nodes from 3 to 5.',
  ]);
  expect(nameChanges({ protocol: 'paxos' })).toEqual(['B changes the protocol from Raft to Paxos.']);
  expect(nameChanges({ options: { preVote: true, electionTimeoutMs: { min: 1000, max: 2000 } } })).toEqual([
    'B changes electionTimeoutMs from 150–300 to 1000–2000.',
    'B turns on preVote.',
  ]);
  expect(nameChanges({ options: { ...options, rules: { commit: 'true' } } })).toEqual([
    'B changes rules.commit from the standard rule to true.',
  ]);
  expect(nameChanges({})).toEqual([]);
});

describe('two linked timelines', () => {
  function sides() {
    const side = (endNs: number) => {
      const view = shallowRef<Viewport>({ fromNs: 0, toNs: 100 });
      const atNs = ref(0);
      return {
        timeline: reactive({ view, follow: 'none' }) as { view: Viewport; follow: string },
        cursor: reactive({ atNs, seek: (ns: number) => (atNs.value = Math.min(Math.max(ns, 0), endNs)) }),
      };
    };
    return { a: side(1_000), b: side(500) };
  }

  it('keep their views and cursors at the same offset from their alignment points', async () => {
    const both = sides();
    const active = ref<ComparisonSide>('a');
    const alignNs = shallowRef({ a: 300, b: 100 });
    const scope = effectScope();
    scope.run(() =>
      syncComparedTimelines(both, { now: () => ({ active: active.value, alignNs: alignNs.value }) }),
    );
    both.a.timeline.view = { fromNs: 250, toNs: 350 };
    both.a.cursor.seek(310);
    expect(both.b.timeline.view).toEqual({ fromNs: 50, toNs: 150 });
    expect(both.b.cursor.atNs).toBe(110);

    // When the cursor of the inactive run reaches the end of that run, it must not pull back the cursor of
    // the active run.
    both.a.cursor.seek(900);
    both.b.timeline.view = { fromNs: 0, toNs: 100 };
    expect(both.b.cursor.atNs).toBe(500);
    expect(both.a.cursor.atNs).toBe(900);
    expect(both.b.timeline.view).toEqual({ fromNs: 50, toNs: 150 });

    active.value = 'b';
    both.b.cursor.seek(120);
    both.b.timeline.view = { fromNs: 100, toNs: 200 };
    expect(both.a.cursor.atNs).toBe(320);
    expect(both.a.timeline.view).toEqual({ fromNs: 300, toNs: 400 });

    alignNs.value = { a: 400, b: 100 };
    expect(both.a.timeline.view).toEqual({ fromNs: 400, toNs: 500 });
    scope.stop();
    both.b.cursor.seek(0);
    await nextTick();
    expect(both.a.cursor.atNs).toBe(420);
  });
});

describe('the warning about different setups', () => {
  const here = { machine: { os: 'Linux', cpu: 'Small', cores: 2 }, options: {}, profile: 'workshop' };
  const there = { ...here, machine: { os: 'Linux', cpu: 'Large', cores: 16 } };

  it('names both machines', () => {
    expect(getSetupMismatchWarning(here, there)).toMatch(
      /different machines.* A: 2 × Small, Linux\. B: 16 × Large, Linux\.$/,
    );
  });

  it('names both engines', () => {
    expect(getSetupMismatchWarning({ ...here, simulated: {} }, here)).toMatch(
      /\bA\b.*simulation.*\bB\b.*processes/,
    );
    expect(
      getSetupMismatchWarning(here, { ...here, options: { imported: { format: 'server-logs' } } }),
    ).toContain('B was imported');
  });

  it('is absent for the same machine, and for two simulations on any machines', () => {
    expect(getSetupMismatchWarning(here, here)).toBeNull();
    expect(getSetupMismatchWarning({ ...here, simulated: {} }, { ...there, simulated: {} })).toBeNull();
  });
});

describe('a link to a comparison', () => {
  it('contains both runs and their alignment points', () => {
    const link = {
      runId: RUN,
      view: 'compare',
      with: OTHER_RUN,
      alignA: 'fault:f1',
      alignB: 'at:12',
    } as const;
    expect(parseLink(formatLink(link))).toEqual(link);
    expect(parseLocationQuery(formatLocationQuery(link))).toEqual(link);
    expect(parseLink(formatLink({ ...link, with: 'no run' }))).not.toHaveProperty('with');
  });

  it('opens the comparison, and is generated from the state of the window', async () => {
    const { lab } = openWindow();
    lab.setRuns(summary(), summary({ runId: OTHER_RUN, title: 'Another' }));
    lab.onQuery('bookmarks', () => ({ bookmarks: [] }));
    const [place, other, view] = [useLocationStore(), useComparisonRunStore(), useViewStore()];
    await place.goToLink(formatLink({ runId: RUN, view: 'compare', with: OTHER_RUN, alignB: 'at:12' }));
    await settle();
    expect(view.name).toBe('compare');
    expect(other.runId).toBe(OTHER_RUN);
    expect(other.wanted).toEqual({ a: null, b: 'at:12' });
    expect(place.here).toMatchObject({ runId: RUN, view: 'compare', with: OTHER_RUN, alignB: 'at:12' });

    // Opening another run ends the comparison, which belonged to the previous run.
    await useRunStore().open(OTHER_RUN);
    expect(other.runId).toBeNull();
  });

  it('requires two different runs', async () => {
    openWindow().lab.setRuns(summary());
    const compare = useCompareStore();
    await expect(compare.start(RUN, RUN)).rejects.toThrow('with itself');
    const runs = useRunsStore();
    for (const id of ['one', 'two', 'three']) {
      runs.put({ ...createUnreadableRunSummary(id, ''), status: 'complete' });
      compare.choose(id, true);
    }
    expect(compare.chosen).toEqual(['two', 'three']);
    compare.choose('two', false);
    expect(compare.chosen).toEqual(['three']);
    runs.drop('three');
    expect(compare.chosen).toEqual([]);
  });
});

describe('a run whose cost metrics cannot be computed', () => {
  it('is still compared, and the reason is shown', async () => {
    const { lab } = openWindow();
    lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
    lab.onQuery('bookmarks', () => ({ bookmarks: [] }));
    lab.onQuery('figures', () => ({ termMax: 1, messages: [], operations: [] }));
    lab.onQuery('events', () => ({ events: [], total: 0 }));
    lab.onQuery('outline', () => ({ count: 0, digest: '', last: null, more: false, steps: [] }));
    lab.onQuery('costs', () => {
      throw new Error('its reader took too long.');
    });
    const scope = effectScope();
    const asked = scope.run(() => useComparedRuns(() => ({ a: RUN, b: OTHER_RUN }), useCompareStore()));
    await expect.poll(() => asked?.untold.value.length).toBe(2);
    expect(asked?.both.value).not.toBeNull();
    expect(asked?.error.value).toBeNull();
    expect(asked?.costs.value).toEqual({ a: null, b: null });
    expect(asked?.untold.value).toEqual([
      expect.stringMatching(/\bA\b.*its reader took too long/),
      expect.stringMatching(/\bB\b.*its reader took too long/),
    ]);
    scope.stop();
  });
});

it('leaves out only the lost messages whose receiver was dead', () => {
  const segments = [
    { node: 'n1', status: 'killed', fromNs: 10, toNs: 20 },
    { node: 'n2', status: 'paused', fromNs: 0, toNs: 30 },
  ];
  const lost = { to: 'n1', sentNs: 15, fate: 'dropped' };
  const kept = [{ sentNs: 9 }, { sentNs: 20 }, { to: 'n2' }, { fate: 'delivered' }].map((one) => ({
    ...lost,
    ...one,
  }));
  expect(omitMessagesToDeadNodes([lost, ...kept] as never, segments as never)).toEqual(kept);
});
