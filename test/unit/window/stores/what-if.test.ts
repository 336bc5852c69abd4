import { expect, it, vi } from 'vitest';
import type { StreamSnapshot, WhatIfResult } from '../../../../src-main/api/index.ts';
import {
  formatLocationQuery,
  parseLocationQuery,
  useLocationStore,
} from '../../../../src-renderer/features/places/location-store.ts';
import { useOwnChangeStore } from '../../../../src-renderer/features/what-if/own-change-store.ts';
import { useTypicalRunsStore } from '../../../../src-renderer/features/what-if/typical-runs-store.ts';
import { useWhatIfStore } from '../../../../src-renderer/features/what-if/what-if-store.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';
import { useWhatIfPlaceStore } from '../../../../src-renderer/stores/place/what-if-place.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from '../fake-lab.ts';

const USUAL = {
  incident: null,
  famous: null,
  isCustom: false,
  recommended: 'pre-vote',
  changes: [{ name: 'shorter-timeout' }, { name: 'pre-vote' }],
  settings: { nodes: 3, protocol: 'raft', profile: 'etcd', heartbeatMs: 100, preVote: false },
} as unknown as WhatIfResult;

/** Opens the view on a lab whose computations end when the test says so. */
async function openWhatIf(results: WhatIfResult[], run = summary(), query = '') {
  const { lab } = openWindow();
  lab.setRuns(run, summary({ runId: OTHER_RUN }));
  lab.on('listWhatIfs', ({ runId }: { runId: string }) => ({ results: runId === RUN ? results : [] }));
  lab.on('openTypicalRuns', () => ({ baseline: OTHER_RUN, changed: RUN }));
  const store = useWhatIfStore();
  const streams: { params: object; emit(snapshot: StreamSnapshot<'whatIf'>): void; isOpen: boolean }[] = [];
  vi.spyOn(lab, 'subscribe').mockImplementation((name, params, emit) => {
    const stream = { params, emit, isOpen: true };
    if (name === 'whatIf') streams.push(stream);
    return () => (stream.isOpen = false);
  });
  await useLocationStore().go(parseLocationQuery(`?run=${RUN}&view=what-if${query}`));
  await settle();
  return { lab, store, streams };
}

it('computes once the run has stopped, and selects the recommended change', async () => {
  const { lab, store, streams } = await openWhatIf([], summary({ status: 'live' }));
  expect(streams).toEqual([]);
  lab.setRuns(summary());
  await settle();
  streams[0]?.emit({ result: USUAL });
  await settle();
  expect([streams.length, store.progress, store.selected?.name]).toEqual([1, null, 'pre-vote']);
});

it('shows the saved result that the URL names, without computing', async () => {
  const query = '&incident=2&change=shorter-timeout';
  const { store, streams } = await openWhatIf([USUAL, { ...USUAL, incident: 2 }], summary(), query);
  expect([streams, store.result?.incident, store.selected?.name]).toEqual([[], 2, 'shorter-timeout']);
  expect(formatLocationQuery(useLocationStore().here)).toContain(query);
});

it('does not restart after a cancellation or a reason, and stops for another incident or run', async () => {
  const { store, streams } = await openWhatIf([]);
  store.cancel();
  await settle();
  store.compute();
  streams[1]?.emit({ reason: 'Nothing went wrong.' });
  await settle();
  expect([streams.length, store.reason]).toEqual([2, 'Nothing went wrong.']);
  for (const incident of [1, 2]) {
    useWhatIfPlaceStore().choose(incident);
    await settle();
    expect(streams.filter(({ isOpen }) => isOpen)).toMatchObject([{ params: { incident } }]);
  }
  useRunStore().close();
  expect(streams.filter(({ isOpen }) => isOpen)).toEqual([]);
});

it('sends only what the user changed, and keeps the usual changes', async () => {
  const { store, streams } = await openWhatIf([USUAL]);
  const form = useOwnChangeStore();
  form.begin();
  form.start();
  Object.assign(form.draft ?? {}, { nodes: 5, edits: { preVote: true, heartbeat: 100 } });
  form.start();
  expect(streams.map(({ params }) => params)).toEqual([
    { runId: RUN, change: { nodes: 5, options: { preVote: true } } },
  ]);
  streams[0]?.emit({ result: { ...USUAL, isCustom: true } });
  expect([store.result?.isCustom, store.usual]).toEqual([true, USUAL]);
});

it('opens the typical runs unless the user has left, and computes nothing for them', async () => {
  const { streams } = await openWhatIf([USUAL]);
  const view = useViewStore();
  const opening = useTypicalRunsStore().open();
  view.show('summary');
  await opening;
  expect(view.name).toBe('summary');
  view.show('what-if');
  await useTypicalRunsStore().open();
  await settle();
  expect([view.name, streams]).toEqual(['compare', []]);
});

it('keeps accepted timers for a custom change, but not rejected ones', async () => {
  const { store, streams } = await openWhatIf([{ ...USUAL, timers: { form: 'multiplier', given: '2' } }]);
  store.compute(undefined, 'x');
  streams[0]?.emit({ reason: 'Invalid.' });
  expect(store.rejectedTimers).toBe('x');
  store.compute({ nodes: 5 });
  expect(streams.map(({ params }) => params)).toMatchObject([{ timers: 'x' }, { timers: '2' }]);
});
