import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { useRunLibraryStore } from '../../../src-renderer/features/runs/library-store.ts';
import { useSampleRunStore } from '../../../src-renderer/features/runs/sample-store.ts';
import { useCursorStore } from '../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { useViewStore } from '../../../src-renderer/stores/view.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from './fake-lab.ts';
import type { FakeLab } from './fake-lab.ts';

const caption = (atNs: number, title: string, range: { fromNs: number; toNs: number } | null) => ({
  ...{ id: title, atNs, event: null, title, note: '', createdAt: '2025-11-23T09:00:00.000Z' },
  ...(range ?? { fromNs: null, toNs: null }),
});
const CRASH = { fromNs: 2e9, toNs: 8e9 };
const CAPTIONS = [caption(0, 'start', null), caption(3e9, 'leads', CRASH), caption(5e9, 'killed', CRASH)];

let lab: FakeLab;
beforeEach(() => {
  ({ lab } = openWindow());
  lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
  lab.on('openSample', () => ({ runId: RUN }));
  lab.onQuery('bookmarks', () => ({ bookmarks: CAPTIONS }));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('opens the sample in the Timeline at its first caption with a time range, and shows the caption for the cursor position', async () => {
  const sample = useSampleRunStore();
  const cursor = useCursorStore();
  await sample.open();
  await settle();
  expect(useViewStore().name).toBe('timeline');
  expect(cursor.atNs).toBe(3e9);
  expect(sample.caption?.title).toBe('leads');
  cursor.seek(6e9);
  expect(sample.caption?.title).toBe('killed');
  expect(sample.isOver).toBe(false);
  cursor.seek(8e9);
  expect(sample.isOver).toBe(true);
  cursor.seek(1e9);
  expect(sample.caption?.title).toBe('start');
  sample.leave();
  expect(sample.caption).toBeNull();
});

it('does not use the bookmarks of another run as captions', async () => {
  const sample = useSampleRunStore();
  await sample.open();
  await useRunStore().open(OTHER_RUN);
  await settle();
  expect(sample.caption).toBeNull();
});

it('stays on the current view and shows the error if the sample cannot be opened', async () => {
  lab.on('openSample', () => {
    throw new Error('The sample is missing.');
  });
  await useSampleRunStore().open();
  expect(useRunLibraryStore().error).toEqual({ task: 'sample', text: 'The sample is missing.' });
  expect(useViewStore().name).toBe('home');
  expect(useSampleRunStore().caption).toBeNull();
});
