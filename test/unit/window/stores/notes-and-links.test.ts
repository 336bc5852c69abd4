import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { BookmarkRow } from '../../../../src-main/api/index.ts';
import { formatLink, parseLink } from '../../../../src-main/api/links.ts';
import { useNotesStore } from '../../../../src-renderer/features/notes/notes-store.ts';
import { placeFlags } from '../../../../src-renderer/features/notes/place-flags.ts';
import { useLocationStore } from '../../../../src-renderer/features/places/location-store.ts';
import { useSteppingStore } from '../../../../src-renderer/features/playback/stepping-store.ts';
import { useAnnouncer } from '../../../../src-renderer/stores/announcer.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../../src-renderer/stores/selection.ts';
import { useTimelineFilterStore } from '../../../../src-renderer/stores/timeline-filter.ts';
import { useTimelineStore } from '../../../../src-renderer/stores/timeline.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from '../fake-lab.ts';
import type { FakeLab } from '../fake-lab.ts';

let lab: FakeLab;
let kept: BookmarkRow[];
beforeEach(() => {
  ({ lab } = openWindow());
  kept = [];
  lab.setRuns(summary());
  lab.onQuery('bookmarks', () => ({ bookmarks: [...kept].sort((a, b) => a.atNs - b.atNs) }));
  useCursorStore();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function openSaved(): Promise<void> {
  await useRunStore().open(RUN);
  useTimelineStore();
  useNotesStore();
  await settle();
}

function row(number: number, changes: Partial<BookmarkRow> = {}): BookmarkRow {
  return {
    id: `b${number}`,
    atNs: number * 1e9,
    event: null,
    title: `Mark ${number}`,
    note: '',
    fromNs: null,
    toNs: null,
    createdAt: '2026-01-01T00:00:00Z',
    ...changes,
  };
}

describe('notes', () => {
  it('store the cursor, the selection and the visible range, and are listed once saved', async () => {
    await openSaved();
    useCursorStore().seek(2e9);
    useSelectionStore().select('message', 'n1/1/3');
    useTimelineStore().showExactly(1e9, 3e9);
    lab.on('addBookmark', ({ bookmark }: { bookmark: object }) => {
      kept.push({ ...row(2), ...bookmark });
      return row(2);
    });
    const bookmarks = useNotesStore();
    bookmarks.begin();
    bookmarks.draft.text = ' Split vote\nn2 and n3';
    await bookmarks.save();
    expect(lab.calls.find(({ method }) => method === 'addBookmark')?.params).toEqual({
      runId: RUN,
      bookmark: {
        atNs: 2e9,
        event: 'n1/1/3',
        fromNs: 1e9,
        toNs: 3e9,
        title: 'Split vote',
        note: 'Split vote\nn2 and n3',
      },
    });
    expect(bookmarks.bookmarks.map(({ title }) => title)).toEqual(['Split vote']);
    expect(bookmarks.draft).toBeNull();
  });

  it('keep the draft open and show the error if saving fails', async () => {
    await openSaved();
    lab.on('addBookmark', () => {
      throw new Error('The file cannot be written.');
    });
    const bookmarks = useNotesStore();
    bookmarks.begin();
    await bookmarks.save();
    expect(bookmarks.error).toBe('The file cannot be written.');
    expect(bookmarks.draft).not.toBeNull();
  });

  it('refuse a text over the limit, and keep all of it in the draft', async () => {
    await openSaved();
    const notes = useNotesStore();
    notes.begin();
    notes.draft.text = 'x'.repeat(5_001);
    await notes.save();
    expect([notes.error, notes.draft.text.length]).toEqual([expect.stringMatching(/5,001 .* 5,000/), 5_001]);
  });

  it('save an edit of the longest bookmark that an earlier version could store', async () => {
    await openSaved();
    const stored = { ...row(4), title: 't'.repeat(120), note: 'x'.repeat(4_000) };
    lab.on('changeBookmark', () => stored);
    const notes = useNotesStore();
    notes.edit(stored);
    notes.draft.text += ' Fixed.';
    await notes.save();
    expect([notes.error, notes.draft]).toEqual([null, null]);
    const { params } = lab.calls.find(({ method }) => method === 'changeBookmark');
    expect(params).toMatchObject({ title: stored.title, note: `${stored.title}\n${stored.note} Fixed.` });
  });

  it('at another time than the cursor store neither the selection nor a range without that time', async () => {
    await openSaved();
    useCursorStore().seek(2e9);
    useSelectionStore().select('message', 'n1/1/3');
    useTimelineStore().showExactly(1e9, 3e9);
    lab.on('addBookmark', () => row(4));
    const notes = useNotesStore();
    notes.begin(4e9);
    notes.draft.text = 'Later';
    await notes.save();
    const { bookmark } = lab.calls.find(({ method }) => method === 'addBookmark').params;
    expect(bookmark).toEqual({ atNs: 4e9, title: 'Later', note: 'Later' });
  });

  it('have flags whose texts do not overlap or leave the Timeline', () => {
    const notes = [0, 1, 30, 55, 99].map((atNs) => ({ atNs }));
    const flags = placeFlags(notes, { fromNs: 0, toNs: 100 }, 1_000);
    expect(flags.flatMap((flag) => flag.notes)).toEqual(notes);
    expect(Math.min(...flags.map(({ roomPx }) => roomPx))).toBeGreaterThan(200);
    const edges = flags.flatMap(({ x, roomPx, isLeftward }) =>
      isLeftward ? [x - roomPx, x] : [x, x + roomPx],
    );
    expect([0, ...edges, 1_000]).toEqual([0, ...edges, 1_000].toSorted((a, b) => a - b));
    expect(placeFlags(notes.slice(-1), { fromNs: 0, toNs: 100 }, 1_000)[0].roomPx).toBeGreaterThan(300);
  });

  it('can be edited and removed', async () => {
    kept = [row(1)];
    await openSaved();
    lab.on('changeBookmark', ({ title, note }: { title: string; note: string }) => {
      kept = [row(1, { title, note })];
      return {};
    });
    lab.on('removeBookmark', () => {
      kept = [];
      return {};
    });
    const bookmarks = useNotesStore();
    bookmarks.edit(row(1));
    bookmarks.draft.text += '\nmore';
    await bookmarks.save();
    expect(bookmarks.bookmarks).toEqual([row(1, { note: 'Mark 1\nmore' })]);
    await bookmarks.remove(row(1));
    expect(bookmarks.bookmarks).toEqual([]);
  });

  it('restore their visible range and selection when the user steps to them', async () => {
    kept = [row(1), row(4, { event: 'n1/1/3', fromNs: 3.5e9, toNs: 4.5e9 })];
    lab.onQuery('event', () => ({ id: 'n1/1/3', event: { kind: 'send' }, text: 'n1 sends' }));
    await openSaved();
    const bookmarks = useNotesStore();
    useCursorStore().seek(2e9);
    bookmarks.step('next');
    await settle();
    expect(useCursorStore().atNs).toBe(4e9);
    expect(useTimelineStore().view).toEqual({ fromNs: 3.5e9, toNs: 4.5e9 });
    expect(useSelectionStore().item).toEqual({ kind: 'message', id: 'n1/1/3' });
    bookmarks.step('previous');
    expect(useCursorStore().atNs).toBe(1e9);
    bookmarks.step('previous');
    expect(useAnnouncer().text).toMatch(/note.*before 1\.00 s/);
  });
});

describe('links', () => {
  const full = {
    runId: RUN,
    view: 'timeline',
    atNs: 2_460_112_000,
    select: 'message:n3/1/204',
    fromNs: 2e9,
    toNs: 3e9,
    filter: 'node:n3 "some text"',
    follow: 'entry:7@2',
    layout: 'causal',
  } as const;

  it('round-trip all their fields', () => {
    expect(parseLink(formatLink(full))).toEqual(full);
    expect(formatLink({ runId: RUN, view: 'cluster' })).toBe(`quorum-lab://run/${RUN}/cluster`);
    expect(formatLink(full)).toContain('v=1');
  });

  it('ignore invalid fields and still open their run', () => {
    const text = `quorum-lab://run/${RUN}/nowhere?at=-5&from=9&to=3&select=${'x'.repeat(200)}&layout=spiral`;
    expect(parseLink(text)).toEqual({ runId: RUN, view: 'timeline' });
    expect(parseLink(`quorum-lab://run/${RUN}/latency?v=7&at=5`)).toEqual({
      runId: RUN,
      view: 'latency',
      atNs: 5,
      later: true,
    });
  });

  it.each(['https://example.org', 'quorum-lab://run/../etc', `quorum-lab://open/${RUN}`, `${RUN}`])(
    'reject %s',
    (text) => {
      expect(parseLink(text)).toBeUndefined();
    },
  );

  it('restore the view, time, selection, time range and filter', async () => {
    lab.onQuery('entryStory', () => null);
    const place = useLocationStore();
    expect(await place.goToLink(formatLink(full))).toBe(true);
    await settle();
    expect(useViewStore().name).toBe('timeline');
    expect(useCursorStore().atNs).toBe(full.atNs);
    expect(useSelectionStore().item).toEqual({ kind: 'message', id: 'n3/1/204' });
    expect(useTimelineStore().view).toEqual({ fromNs: 2e9, toNs: 3e9 });
    expect(useTimelineFilterStore().filter).toEqual({ nodes: ['n3'], text: 'some text' });
    expect(useTimelineStore().arrangement).toBe('causal');
    expect(parseLink(place.link() ?? '')).toEqual(full);
  });

  it('do not override a view that the user chooses while the run opens, even the view already shown', async () => {
    const view = useViewStore();
    const going = useLocationStore().go({ runId: RUN, view: 'timeline' });
    view.show('home');
    await going;
    expect(view.name).toBe('home');
    expect(useRunStore().runId).toBe(RUN);
    await useLocationStore().go({ runId: RUN, view: 'timeline' });
    expect(view.name).toBe('timeline');
  });

  it('to an unknown run are applied once its file is opened', async () => {
    const place = useLocationStore();
    await place.goToLink(formatLink({ ...full, runId: OTHER_RUN }));
    expect(useRunStore().error).toBe('No run has this id.');
    expect(place.awaited).not.toBeNull();
    lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
    lab.onQuery('entryStory', () => null);
    await place.go({ runId: OTHER_RUN, view: 'cluster' });
    expect(useRunStore().error).toBeNull();
    expect(useViewStore().name).toBe('timeline');
    expect(useCursorStore().atNs).toBe(full.atNs);
    expect(place.awaited).toBeNull();
  });
});

describe('the Timeline filter', () => {
  it('applies only to stepping by event and by message', async () => {
    await openSaved();
    useTimelineFilterStore().set('type:commit');
    const asked: object[] = [];
    lab.onQuery('step', (params: object) => {
      asked.push(params);
      return null;
    });
    for (const kind of ['event', 'message', 'election', 'term'] as const)
      await useSteppingStore().step(kind, 'next');
    expect(asked.map((params) => 'filter' in params)).toEqual([true, true, false, false]);
    expect(asked[0]).toMatchObject({ filter: { types: ['commit'] } });
    expect(useAnnouncer().text).toMatch(/term.*after 0 s/);
  });

  it('keeps the last valid filter while the input is invalid, and resets when another run opens', async () => {
    lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
    await openSaved();
    const filter = useTimelineFilterStore();
    filter.set('node:n2');
    filter.set('node:n2 colour:red');
    expect(filter.error).toContain('colour:');
    expect(filter.asked).toEqual({ filter: { nodes: ['n2'] } });
    await useRunStore().open(OTHER_RUN);
    expect(filter.line).toBe('');
    expect(filter.asked).toEqual({});
  });
});
