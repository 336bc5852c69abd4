/** Tests the incidents that the window loads from real traces, and what the time bar makes of them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { formatDuration, getVocabulary } from '../../../../src-main/api/index.ts';
import type { QueryName, RunSummary, TraceQueryFunction } from '../../../../src-main/api/index.ts';
import { checkTrace } from '../../../../src-main/checks/trace/check-trace.ts';
import { describeIncidentAt } from '../../../../src-main/explain/summary/row-sentence.ts';
import { loadIncidents } from '../../../../src-main/explain/summary/load-incidents.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { queryHandlers } from '../../../../src-main/trace/reader/queries/index.ts';
import {
  findTimeBeforeShutdown,
  useOpeningCursor,
} from '../../../../src-renderer/features/ending/opening-cursor.ts';
import { useChecksStore } from '../../../../src-renderer/features/checks/checks-store.ts';
import { useOpenTrialTrace } from '../../../../src-renderer/features/experiments/trial-trace.ts';
import { useIncidentsStore } from '../../../../src-renderer/features/incidents/incidents-store.ts';
import { placeIncidents } from '../../../../src-renderer/features/incidents/place-incidents.ts';
import { useLocationStore } from '../../../../src-renderer/features/places/location-store.ts';
import { buildBand } from '../../../../src-renderer/features/time-bar/band.ts';
import { useTimeBarStore } from '../../../../src-renderer/features/time-bar/time-bar-store.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { listFacts } from '../../../support/facts.ts';
import { ExchangeFolder, withTrace } from '../../exchange/exchange-helpers.ts';
import { simulate } from '../../report/report-helpers.ts';
import { etcdLog } from '../../server-logs/written-logs.ts';
import { clusterState, node, openWindow, RUN, snapshotAt, summary, type FakeLab } from '../fake-lab.ts';
import { useSummaryStore } from '../../../../src-renderer/features/summary/summary-store.ts';

const WHOLE_RUN = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
const folder = new ExchangeFolder();
const record = (...steps: object[]) => simulate(folder, { steps: [...steps, { after: '1s', end: 'run' }] });

/** A planned transfer, and then a kill of the leader. */
let failover: string;
beforeAll(async () => {
  failover = await record({ after: '300ms', transfer: 'follower' }, { after: '1s', kill: 'leader' });
});
afterAll(() => folder.remove());
afterEach(() => void vi.useRealTimers());

const electionsOf = (file: string) => withTrace(file, (trace) => trace.query('elections', {}).elections);
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

function ask(file: string): TraceQueryFunction {
  const trace = openTrace(file);
  let isClosed = false;
  onTestFinished(() => {
    isClosed = true;
    trace.close();
  });
  // A late query of the window would open the file again, and Windows could then not remove it.
  return (name, params) =>
    isClosed ? new Promise(() => undefined) : Promise.resolve(trace.query(name, params));
}

/** Sets up a window whose lab answers from the given trace. */
function serve(file: string, changes: Partial<RunSummary> = {}): FakeLab {
  vi.useFakeTimers();
  const { lab } = openWindow();
  const query = ask(file);
  for (const name of Object.keys(queryHandlers) as QueryName[])
    lab.onQuery(name, (params) => query(name, params));
  lab.setRuns(
    summary({ durationNs: withTrace(file, (trace) => trace.query('info', {}).durationNs), ...changes }),
  );
  const scope = effectScope();
  scope.run(useOpeningCursor);
  onTestFinished(() => scope.stop());
  return lab;
}

async function open(): Promise<void> {
  await useRunStore().open(RUN);
  await pass();
}

describe('a finished run', () => {
  it('opens at its worst incident, and names the next leader only once it is elected', async () => {
    serve(failover);
    await open();
    const { lostNs, previousLeader, leader, firstCommitNs } = electionsOf(failover)[2]!;
    const [cursor, incidents] = [useCursorStore(), useIncidentsStore()];
    expect([cursor.atNs, incidents.current?.number]).toEqual([lostNs, 2]);
    expect(listFacts(incidents.sentence)).toEqual([previousLeader]);
    cursor.toEdge();
    expect(listFacts(incidents.sentence)).toEqual([
      previousLeader,
      leader,
      formatDuration(firstCommitNs! - lostNs!),
    ]);
    expect(useTimeBarStore().marks.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Transfer, .*transferred/),
      `Failover, ${formatDuration(firstCommitNs! - lostNs!)}: ${previousLeader} was killed, and ${leader} took over.`,
    ]);
  });

  it('marks the rows of Summary, and no fault that is part of one', async () => {
    serve(
      await record(
        { after: '300ms', kill: 'follower' },
        { after: '1s', kill: 'leader' },
        { after: '1s', heal: 'all' },
      ),
    );
    const store = useSummaryStore();
    store.isShown = true;
    await open();
    const { effects, incidents } = store.summary;
    expect([incidents.length, effects.length]).toEqual([2, 1]);
    expect(useTimeBarStore().marks.map(({ text }) => text)).toEqual([
      `${effects[0].label}: ${effects[0].what}`,
    ]);
    // A link of an earlier version names the incident of the first kill.
    await useLocationStore().go({ runId: RUN, view: 'summary', params: { open: '1' } });
    expect(store.isOpen(effects[0])).toBe(true);
    store.toggle(effects[0]);
    expect(store.isOpen(effects[0])).toBe(false);
  });

  it('opens where the cluster came up if no leader was lost, and no fault began later', async () => {
    const calm = await simulate(folder, {
      cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false },
      steps: [{ delay: { on: 'all', by: '1ms' } }, { after: '1s', end: 'run' }],
    });
    serve(calm);
    await open();
    expect(useCursorStore().atNs).toBe(electionsOf(calm)[0]?.electedNs);
  });

  it('has a summary that is marked as partial until the end of the run has been read', async () => {
    const lab = serve(failover, { status: 'live' });
    const store = useSummaryStore();
    store.isShown = true;
    await open();
    const durationNs = useRunStore().info!.durationNs;
    lab.push(snapshotAt(durationNs));
    await pass(2_000);
    expect([store.summary !== null, store.isPartial]).toEqual([true, true]);
    const { promise, resolve } = Promise.withResolvers<null>();
    lab.onQuery('faults', () => promise.then(() => ({ faults: [] })));
    lab.setRuns(summary({ durationNs }));
    await pass(2_000);
    expect(store.isPartial).toBe(true);
    resolve(null);
    await pass(2_000);
    expect(store.isPartial).toBe(false);
  });

  it('has a summary before the check ends, which claims no verdict until then', async () => {
    const check = await checkTrace(failover);
    const lab = serve(failover);
    const store = useSummaryStore();
    store.isShown = true;
    await open();
    useChecksStore().begin();
    expect([store.isChecking, store.summary.checks, store.summary.noWriteLost]).toEqual([true, null, false]);
    expect(store.summary.outcome).not.toContain('violation');
    const calls = lab.calls.length;
    lab.tellCheck({ phase: 'orders', share: 1, check });
    expect(store.isChecking).toBe(true);
    await pass();
    expect([store.isChecking, store.summary.checks?.ok]).toEqual([false, true]);
    expect(lab.calls.slice(calls).map(({ params }) => params.query)).toEqual(['findings']);
  });

  it('opens where the later of two quick navigations leads, and leaves its table behind when it is closed', async () => {
    serve(failover);
    const place = useLocationStore();
    const params = { table: 'messages' };
    await Promise.all([
      place.go({ runId: RUN, view: 'latency' }),
      place.go({ runId: RUN, view: 'timeline', params }),
    ]);
    expect(place.here).toMatchObject({ view: 'timeline', params });
    useRunStore().close();
    await place.go({ runId: RUN, view: 'timeline' });
    expect(place.here.params).toBeUndefined();
  });

  it('ends before its nodes were shut down, and not at an earlier stop of one node', () => {
    const stopped = { node: 'n1', toNs: null, status: 'stopped', role: 'follower', term: 1 } as const;
    const segments = [1e9, 9e9, 9.1e9].map((fromNs) => ({ ...stopped, fromNs }));
    expect(findTimeBeforeShutdown(segments)).toBe(9e9 - 1);
    expect(
      findTimeBeforeShutdown([...segments, { ...stopped, fromNs: 0, status: 'running' }]),
    ).toBeUndefined();
  });

  it('opens at the time in a link, even if that time is 0', async () => {
    serve(failover);
    await useLocationStore().go({ runId: RUN, view: 'cluster', atNs: 0 });
    await pass();
    expect([useIncidentsStore().incidents.length, useCursorStore().atNs]).toEqual([2, 0]);
  });

  it('opens as a trial at the measured crash, even if no leader was elected after it', async () => {
    const stuck = await record(
      { after: '300ms', transfer: 'follower' },
      { after: '1s', kill: 'follower' },
      { kill: 'leader' },
    );
    serve(stuck);
    await useOpenTrialTrace()(RUN);
    await pass();
    const { faults } = await ask(stuck)('faults', {});
    expect(useCursorStore().atNs).toBe(faults.at(-1)?.fromNs);
    expect(useLocationStore().here).toMatchObject({
      view: 'latency',
      params: { half: 'elections', failover: String(faults.at(-1)?.fromNs) },
    });
  });
});

describe('a live run', () => {
  const countLoads = (lab: FakeLab): number =>
    lab.calls.filter(({ params }) => 'query' in params && params.query === 'lanes').length;

  it('reloads its incidents only after a change, until the trace file has that change', async () => {
    const lab = serve(failover, { status: 'live', durationNs: 1e9 });
    await open();
    lab.push(snapshotAt(1e9));
    await pass(1_000);
    const before = countLoads(lab);
    for (let second = 2; second < 6; second++) {
      lab.push(snapshotAt(second * 1e9));
      await pass(1_000);
    }
    expect(countLoads(lab)).toBe(before);

    lab.push(snapshotAt(6e9, { state: clusterState(6e9, [node('n1', { status: 'killed' })]) }));
    await pass(1_000);
    expect(useIncidentsStore().knownUntilNs).toBe(6e9);
    expect(countLoads(lab)).toBeGreaterThan(before + 1);
    lab.setRuns(summary({ status: 'live', durationNs: 6e9 }));
    await pass(1_000);
    const caughtUp = countLoads(lab);
    await pass(10_000);
    expect([countLoads(lab), lab.isChecking, useIncidentsStore().knownUntilNs]).toEqual([
      caughtUp,
      false,
      Infinity,
    ]);
  });

  it.each([null, 0.5e9])('stays at its end when it stops, unless the cursor is at %s', async (chosenNs) => {
    const lab = serve(failover, { status: 'live' });
    await open();
    lab.push(snapshotAt(2e9));
    await pass();
    expect(useCursorStore().atNs).toBe(2e9);
    if (chosenNs !== null) useCursorStore().seek(chosenNs);
    lab.setRuns(summary());
    await pass(1_000);
    expect(useCursorStore().atNs).toBe(chosenNs ?? electionsOf(failover)[2]!.lostNs! + 1e9);
  });
});

describe('an incident', () => {
  it('has its election even if a live run records it between two queries', async () => {
    const query = ask(failover);
    let isRecorded = false;
    const growing = (async (name, params) => {
      const answer = await query(name, params);
      isRecorded ||= name === 'leaderless';
      return name === 'elections' && !isRecorded ? { elections: electionsOf(failover).slice(0, -1) } : answer;
    }) as TraceQueryFunction;
    expect((await loadIncidents(growing)).incidents.at(-1)?.row.what).toMatch(/took over/);
  });

  it('is shown from the time when its killed node is seen to be down', async () => {
    const query = ask(failover);
    const { incidents } = await loadIncidents(query);
    const late = (await query('lanes', WHOLE_RUN)).segments.map((one) => ({
      ...one,
      fromNs: one.fromNs + 5e6,
    }));
    expect(placeIncidents(incidents, late).map(({ shownNs, atNs }) => shownNs - atNs)).toEqual([0, 5e6]);
  });

  it('is shown once all the nodes that cost the quorum are down', () => {
    const down = [
      { node: 'b', fromNs: 1e9 },
      { node: 'c', fromNs: 1.004e9 },
    ];
    const claims = down.map((one) => ({ ...one, type: 'node-down', timing: 'trigger' }));
    const segments = down.map((one) => ({ ...one, status: 'killed' }));
    expect(placeIncidents([{ atNs: 1e9, toNs: null, claims }], segments)[0].shownNs).toBe(1.004e9);
  });

  it('in server logs does not name the next leader before its election, and leaves unknown time grey', async () => {
    const logs = folder.file('logs');
    mkdirSync(logs);
    for (const name of ['ada', 'bob', 'eve'])
      writeFileSync(path.join(logs, `${name}.log`), etcdLog({ name }));
    const query = ask((await folder.imported(logs)).out);
    const found = await loadIncidents(query);
    const crash = found.incidents[0]!;
    const describeAt = (atNs: number) => describeIncidentAt(crash, atNs, found.run.info);
    expect(describeAt(crash.atNs)).toMatch(/^ada /);
    expect(describeAt(crash.atNs)).not.toContain('bob');
    expect(describeAt(crash.toNs!)).toMatch(/bob took over after at least/);
    const band = buildBand((await query('lanes', WHOLE_RUN)).segments, found, getVocabulary('raft'));
    expect(band[0]).toMatchObject({ kind: 'leader', node: 'ada' });
  });
});

describe('the band', () => {
  it('shows an outage while an isolated leader cannot commit, and then its successor', async () => {
    const file = await record(
      { after: '300ms', options: { checkQuorum: false } },
      { partition: { isolate: 'leader' } },
    );
    const query = ask(file);
    const [found, { segments }] = [await loadIncidents(query), await query('lanes', WHOLE_RUN)];
    const [first, second] = electionsOf(file);
    const { fromNs, toNs } = found.run.periods[0]!;
    expect(
      segments.findLast((one) => one.node === first?.leader && one.role === 'leader')?.toNs ?? Infinity,
    ).toBeGreaterThan(toNs!);
    expect(buildBand(segments, found, getVocabulary('raft'))).toMatchObject([
      { kind: 'starting', fromNs: 0, toNs: first?.electedNs },
      { kind: 'leader', node: first?.leader, toNs: fromNs },
      { kind: 'leaderless', fromNs, toNs },
      { kind: 'leader', node: second?.leader, fromNs: toNs },
    ]);
    expect(buildBand(segments, found, getVocabulary('basic-paxos'))).toEqual([]);
  });
});
