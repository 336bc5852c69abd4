import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseCall } from '../../../../src-main/api/schemas.ts';
import { useSteppingStore } from '../../../../src-renderer/features/playback/stepping-store.ts';
import { useRunLibraryStore } from '../../../../src-renderer/features/runs/library-store.ts';
import { useAnnouncer } from '../../../../src-renderer/stores/announcer.ts';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useClusterControlStore } from '../../../../src-renderer/stores/control.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { announceElections } from '../../../../src-renderer/stores/elections.ts';
import { useElectionsAndFaultsStore } from '../../../../src-renderer/stores/history.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../../src-renderer/stores/selection.ts';
import {
  createDefaultSettings,
  parseSettings,
  useSettingsStore,
  serializeSettings,
} from '../../../../src-renderer/stores/settings.ts';
import { useTimelineFilterStore } from '../../../../src-renderer/stores/timeline-filter.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';
import { clusterState, node, openWindow, OTHER_RUN, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import type { FakeLab } from '../fake-lab.ts';
import { listFacts } from '../../../support/facts.ts';

let lab: FakeLab;
beforeEach(() => {
  ({ lab } = openWindow());
  useCursorStore();
  useClusterState();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function openLive(): Promise<void> {
  lab.setRuns(summary({ status: 'live', durationNs: 0 }));
  await useRunStore().open(RUN);
  lab.push(snapshotAt(2e9));
  await settle();
}

async function openSaved(): Promise<void> {
  lab.setRuns(summary());
  await useRunStore().open(RUN);
  await settle();
}

const ELECTION = {
  number: 1,
  term: 3,
  leader: 'n2',
  previousLeader: 'n1',
  lostNs: 1e9,
  startedNs: 1e9,
  firstCandidacyNs: 1.2e9,
  electedNs: 1.25e9,
  firstCommitNs: 1.26e9,
  detectionMs: 200,
  campaignMs: 50,
  firstCommitMs: 10,
  downtimeMs: null,
  splitVotes: 0,
  candidates: ['n2'],
  voters: ['n2', 'n3'],
  event: 'n2/1/40',
};

describe('the run', () => {
  it('subscribes to a live run, and unsubscribes once it has stopped', async () => {
    await openLive();
    const run = useRunStore();
    expect(run.live).toBe(true);
    expect(run.endNs).toBe(2e9);
    lab.setRuns(summary({ status: 'complete', durationNs: 3e9 }));
    await settle();
    expect(run.live).toBe(false);
    expect(run.snapshot).toBeNull();
    expect(lab.isWatched(RUN)).toBe(false);
    expect(run.endNs).toBe(3e9);
    expect(run.info?.status).toBe('complete');
  });

  it('subscribes if the run list only later reports the run as live', async () => {
    lab.setRuns(summary({ status: 'recording' }));
    await useRunStore().open(RUN);
    expect(useRunStore().live).toBe(false);
    lab.setRuns(summary({ status: 'live' }));
    lab.push(snapshotAt(1e9));
    expect(useRunStore().live).toBe(true);
    expect(useRunStore().endNs).toBe(1e9);
  });

  it('says why a run cannot be opened', async () => {
    lab.setRuns();
    await useRunStore().open(RUN);
    expect(useRunStore().error).toBe('No run has this id.');
  });

  it('ignores the response for a run that is no longer open', async () => {
    lab.setRuns(summary(), summary({ runId: OTHER_RUN, title: 'Another' }));
    const run = useRunStore();
    const first = run.open(RUN);
    await run.open(OTHER_RUN);
    await first;
    expect(run.info?.title).toBe('Another');
  });
});

describe('the state at the cursor', () => {
  it('comes from the snapshot at the live position, without a query', async () => {
    await openLive();
    lab.calls.length = 0;
    lab.push(snapshotAt(3e9));
    await settle();
    expect(useClusterState().state?.atNs).toBe(3e9);
    expect(lab.calls.filter(({ params }) => 'query' in params && params.query === 'stateAt')).toEqual([]);
  });

  it('is queried from the trace at any other position', async () => {
    await openSaved();
    useCursorStore().seek(1.5e9);
    await settle();
    expect(useClusterState().state?.atNs).toBe(1.5e9);
  });

  it('keeps one query in flight, and skips positions that the cursor has already left', async () => {
    await openSaved();
    const asked: number[] = [];
    const answers: (() => void)[] = [];
    lab.onQuery('stateAt', ({ atNs }: { atNs: number }) => {
      asked.push(atNs);
      return new Promise((resolve) => answers.push(() => resolve(clusterState(atNs))));
    });
    const cursor = useCursorStore();
    for (const ns of [1e9, 2e9, 3e9]) {
      cursor.seek(ns);
      await settle();
    }
    expect(asked).toEqual([1e9]);
    answers.shift()?.();
    await settle();
    expect(asked).toEqual([1e9, 3e9]);
    answers.shift()?.();
    await settle();
    expect(useClusterState().state?.atNs).toBe(3e9);
  });

  it('identifies the running leader with the highest term', async () => {
    await openLive();
    const nodes = [
      node('n1', { role: 'leader', term: 4 }),
      node('n2', { role: 'leader', term: 5 }),
      node('n3', { role: 'leader', term: 6, status: 'killed' }),
    ];
    lab.push(snapshotAt(3e9, { state: clusterState(3e9, nodes) }));
    expect(useClusterState().leader?.id).toBe('n2');
  });
});

describe('control of the cluster', () => {
  it('is available at the live position', async () => {
    await openLive();
    lab.on('execute', () => ({ text: 'n1 was killed.' }));
    expect(useClusterControlStore().ready).toBe(true);
    await useClusterControlStore().execute({ kind: 'kill', node: 'n1' });
    expect(useAnnouncer().text).toBe('n1 was killed.');
    expect(lab.calls.at(-1)?.params).toEqual({ runId: RUN, command: { kind: 'kill', node: 'n1' } });
  });

  it('is disabled while viewing the past, with the reason and how to return', async () => {
    await openLive();
    useCursorStore().seek(0.5e9);
    expect(listFacts(useClusterControlStore().ready)).toEqual(['1.50 s']);
    expect(useClusterControlStore().ready).toMatch(/\bEnd\b/);
    await expect(useClusterControlStore().execute({ kind: 'heal' })).rejects.toThrow('1.50 s');
  });

  it('is disabled for saved traces and while the lab is unreachable', async () => {
    await openSaved();
    expect(useClusterControlStore().ready).toMatch(/saved/);
    lab.lose();
    expect(useClusterControlStore().ready).toMatch(/connection/);
  });

  it('keeps the lab’s error message', async () => {
    await openLive();
    lab.on('execute', () => {
      throw new Error('n1 is not running.');
    });
    await expect(useClusterControlStore().execute({ kind: 'pause', node: 'n1' })).rejects.toThrow();
    expect(useClusterControlStore().error).toBe('n1 is not running.');
  });
});

describe('stepping', () => {
  it('moves the cursor, and selects and announces the event', async () => {
    await openSaved();
    lab.onQuery('step', () => ({ atNs: 2.460112e9, id: 'n3/1/12', text: 'n3 leader of term 5' }));
    await useSteppingStore().step('event', 'next');
    expect(useCursorStore().atNs).toBe(2.460112e9);
    expect(useSelectionStore().item).toEqual({ kind: 'event', id: 'n3/1/12' });
    expect(useAnnouncer().text).toBe('2.46 s: n3 leader of term 5');
  });

  it('continues from the current event if several share a timestamp', async () => {
    await openSaved();
    const asked: object[] = [];
    lab.onQuery('step', (params: object) => {
      asked.push(params);
      return { atNs: 2e9, id: `n1/1/${asked.length}`, text: 'x' };
    });
    await useSteppingStore().step('event', 'next');
    await useSteppingStore().step('event', 'next');
    expect(asked[1]).toEqual({ atNs: 2e9, direction: 'next', kind: 'event', id: 'n1/1/1' });
  });

  it('selects an election by its number, although the query returns its event', async () => {
    lab.onQuery('elections', () => ({ elections: [ELECTION] }));
    await openSaved();
    useElectionsAndFaultsStore();
    await settle();
    lab.onQuery('step', () => ({ atNs: ELECTION.electedNs, id: ELECTION.event, text: 'n2 leads' }));
    await useSteppingStore().step('election', 'next');
    expect(useSelectionStore().item).toEqual({ kind: 'election', id: '1' });
  });

  it('selects an election while the list of elections is still loading', async () => {
    lab.onQuery('elections', () => new Promise(() => undefined));
    await openSaved();
    useElectionsAndFaultsStore();
    await settle();
    lab.onQuery('elections', () => ({ elections: [ELECTION] }));
    lab.onQuery('step', () => ({ atNs: ELECTION.electedNs, id: ELECTION.event, text: 'n2 leads' }));
    await useSteppingStore().step('election', 'next');
    expect(useSelectionStore().item).toEqual({ kind: 'election', id: '1' });
  });

  it('shows the election that replaced a lost leader while the cursor is in the leaderless period', async () => {
    const next = { ...ELECTION, number: 2, startedNs: 5e9, firstCandidacyNs: 6e9, electedNs: 6.1e9 };
    lab.onQuery('elections', () => ({ elections: [ELECTION, next] }));
    lab.onQuery('leaderless', () => ({
      leaderless: [{ fromNs: 5e9, toNs: 6.2e9, leader: 'n2', endedBy: 'commit', election: 2 }],
    }));
    await openSaved();
    const history = useElectionsAndFaultsStore();
    await settle();
    const shown = [4.9e9, 5e9, 6.15e9].map((atNs) => {
      useCursorStore().seek(atNs);
      return history.latest?.number;
    });
    expect(shown).toEqual([1, 2, 2]);
  });

  it('searches range by range until an event matches, and stops if the cursor is moved', async () => {
    await openSaved();
    useTimelineFilterStore().set('"rare words"');
    const asked: number[] = [];
    lab.onQuery('step', ({ atNs }: { atNs: number }) => {
      asked.push(atNs);
      return atNs < 3e9 ? { goOnNs: atNs + 1e9 } : { atNs: 3.5e9, id: 'n1/1/9', text: 'rare words' };
    });
    await useSteppingStore().step('event', 'next');
    expect(asked).toEqual([0, 1e9, 2e9, 3e9]);
    expect(useCursorStore().atNs).toBe(3.5e9);
    useCursorStore().seek(0);
    const step = useSteppingStore().step('event', 'next');
    useCursorStore().seek(5e8);
    await step;
    expect(asked).toHaveLength(6);
    expect(useCursorStore().atNs).toBe(5e8);
  });

  it('reports when there is nothing further to step to', async () => {
    await openSaved();
    lab.onQuery('step', () => null);
    await useSteppingStore().step('election', 'previous');
    expect(useAnnouncer().text).toMatch(/election.*before 0 s/);
  });
});

describe('the library of runs', () => {
  it('shows the cluster of a run that it started', async () => {
    lab.setRuns(summary({ status: 'live' }));
    lab.on('startRun', () => ({ runId: RUN }));
    await useRunLibraryStore().start({ nodes: 5, profile: 'workshop' });
    expect(useRunStore().runId).toBe(RUN);
    expect(useViewStore().name).toBe('cluster');
  });

  it('opens files that are dropped during another action, once that action has ended', async () => {
    lab.on('deleteRun', () => ({}));
    const library = useRunLibraryStore();
    await Promise.all([
      library.remove(RUN),
      library.openFiles([new File([], 'a.qlab')]),
      library.openFiles([new File([], 'b.qlab')]),
    ]);
    expect(lab.opened).toEqual([['a.qlab'], ['b.qlab']]);
  });

  it('does not switch views if the user chose another view while the cluster was starting', async () => {
    lab.on('startRun', () => {
      useViewStore().show('help');
      return { runId: RUN };
    });
    await useRunLibraryStore().start({ nodes: 5, profile: 'workshop' });
    expect(useRunStore().runId).toBe(RUN);
    expect(useViewStore().name).toBe('help');
  });

  it('loads the settings that a window at another URL saved, and saves changes', async () => {
    lab.on('settings', () => ({
      text: serializeSettings({ ...createDefaultSettings(), density: 'projector' }),
    }));
    const kept: string[] = [];
    lab.on('keepSettings', ({ text }: { text: string }) => {
      kept.push(text);
      return {};
    });
    const settings = useSettingsStore();
    expect(settings.density).toBe('normal');
    await settle();
    expect(settings.density).toBe('projector');
    settings.sizes['logs'] = 12;
    await settle();
    expect(parseSettings(kept.at(-1) ?? '')).toMatchObject({ density: 'projector', sizes: { logs: 12 } });
  });

  it('keeps and saves changes that were made before the saved settings arrived', async () => {
    const saved = { ...createDefaultSettings(), density: 'projector' as const, panels: { legend: true } };
    lab.on('settings', () => ({ text: serializeSettings(saved) }));
    const keep = vi.fn(({ text }: { text: string }) => parseSettings(text));
    lab.on('keepSettings', keep);
    const settings = useSettingsStore();
    settings.theme = 'dark';
    settings.panels['table'] = true;
    await settle();
    const merged = { ...saved, theme: 'dark', panels: { legend: true, table: true } };
    expect(settings).toMatchObject(merged);
    expect(keep).toHaveLastReturnedWith(merged);
  });

  it('applies the trace size limit from the settings to new runs', async () => {
    lab.on('startRun', () => ({ runId: RUN }));
    await useRunLibraryStore().start({ nodes: 5, profile: 'workshop' });
    useSettingsStore().traceGbMax = 5;
    await useRunLibraryStore().start({ nodes: 5, profile: 'workshop' });
    const [free, limited] = lab.calls.filter(({ method }) => method === 'startRun');
    expect(free?.params).toEqual({ nodes: 5, profile: 'workshop' });
    expect(limited?.params).toEqual({ nodes: 5, profile: 'workshop', traceBytesMax: 5e9 });
    expect(parseCall('startRun', limited?.params).params).toEqual(limited?.params);
  });

  it('stays on Home and shows the error if a run fails to start', async () => {
    lab.on('startRun', () => {
      throw new Error('Port 20001 is taken.');
    });
    await useRunLibraryStore().start({ nodes: 5, profile: 'workshop' });
    expect(useRunLibraryStore().error).toEqual({ task: 'start', text: 'Port 20001 is taken.' });
    expect(useViewStore().name).toBe('home');
    expect(useRunLibraryStore().busy).toBeNull();
  });

  it('does not open a trace that the lab rejected', async () => {
    lab.setRuns(summary({ status: 'refused', error: 'No trace.' }));
    useRunStore();
    await useRunLibraryStore().open(RUN);
    expect(useRunStore().runId).toBeNull();
  });

  it('closes a run that it deletes', async () => {
    await openSaved();
    lab.on('deleteRun', () => ({}));
    await useRunLibraryStore().remove(RUN);
    expect(useRunStore().runId).toBeNull();
  });
});

describe('the announcement of elections', () => {
  it('announces each new election once, but none from before the window opened', async () => {
    const stop = announceElections();
    await openLive();
    lab.push(snapshotAt(3e9, { elections: [ELECTION] }));
    await settle();
    expect(listFacts(useAnnouncer().text)).toEqual(['n2', '260 ms', '3']);
    useAnnouncer().announce('');
    lab.push(snapshotAt(4e9, { elections: [ELECTION] }));
    await settle();
    expect(useAnnouncer().text).toBe('');
    // The leaderless time lasts until the first commit, which has not happened yet.
    const next = { ...ELECTION, number: ELECTION.number + 1, firstCommitNs: null, firstCommitMs: null };
    lab.push(snapshotAt(5e9, { elections: [ELECTION, next] }));
    await settle();
    expect(listFacts(useAnnouncer().text)).toEqual(['n2', '3']);
    stop();
  });
});
