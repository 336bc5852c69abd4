import { beforeEach, describe, expect, it } from 'vitest';
import { nextTick } from 'vue';
import type {
  ElectionRow,
  GridPointResults,
  ExperimentResults,
  ExperimentRunSummary,
} from '../../../src-main/api/index.ts';
import { buildTrialsTable } from '../../../src-renderer/features/experiments/trials-table.ts';
import { useClaimsStore } from '../../../src-renderer/features/experiments/claims/claims-store.ts';
import { useExperimentsStore } from '../../../src-renderer/features/experiments/experiments-store.ts';
import { useExperimentResultsStore } from '../../../src-renderer/features/experiments/outcome-store.ts';
import { useRunLibraryStore } from '../../../src-renderer/features/runs/library-store.ts';
import { useBridge } from '../../../src-renderer/stores/bridge.ts';
import { useAnnouncer } from '../../../src-renderer/stores/announcer.ts';
import { useCursorStore } from '../../../src-renderer/stores/cursor.ts';
import { useSelectionStore } from '../../../src-renderer/stores/selection.ts';
import { useViewStore } from '../../../src-renderer/stores/view.ts';
import { openWindow, RUN, settle, summary } from './fake-lab.ts';
import type { FakeLab } from './fake-lab.ts';
import { reporting } from '../../support/facts.ts';

const ID = 'election-latency/2026-01-02T03-04-05';
const results: ExperimentRunSummary = {
  id: ID,
  title: 'Election latency',
  engine: 'simulation',
  startedAt: '2026-01-02T03:04:05.000Z',
  state: 'complete',
  done: 3,
  wanted: 3,
  bytes: 1_000,
  error: null,
};
const point: GridPointResults = {
  point: 0,
  labels: { range: '150-300' },
  trials: 3,
  censored: 0,
  censoredAt: null,
  failed: 0,
  failure: null,
  figures: {
    election: {
      quantiles: { p50: 170 },
      intervals: { p50: { from: 120, to: 400 } },
      max: 400,
      mean: 230,
      medianFrom: 120,
      medianTo: 400,
      comparison: null,
    },
  },
  medianNotWithin: null,
  rates: {},
  ksDistance: 0.1,
  noise: null,
  published: null,
};
const outcome: ExperimentResults = {
  ...results,
  description: '',
  seed: 1,
  quantiles: [50],
  measures: [{ id: 'election', title: 'Time to elect a new leader', unit: 'ms' }],
  points: [point],
  conclusions: {},
  reference: null,
  published: null,
  file: '/results.db',
};

let lab: FakeLab;
beforeEach(() => {
  ({ lab } = openWindow());
  lab.on('listExperiments', () => ({ experiments: [] }));
  lab.on('experimentOutcome', () => outcome);
  lab.on('experimentTrials', () => ({
    points: [
      {
        point: 0,
        trials: [1, 2, 3],
        values: { election: [120, 400, 170] },
        open: [],
        recorded: [1],
        total: 3,
      },
    ],
  }));
});

describe('the results of an experiment', () => {
  it('show their configurations and trials, and request only measures that were collected', async () => {
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    expect(lab.calls.find(({ method }) => method === 'experimentTrials')?.params).toEqual({
      resultsId: ID,
      measures: ['election'],
    });
    expect(store.focus?.labels).toEqual({ range: '150-300' });
    expect(store.selected.map(({ trial }) => trial)).toEqual([2, 3, 1]);
    expect(store.slowest).toMatchObject({ value: 400, row: { trial: 2 }, isOfAll: true });
    store.brush = { trials: [1, 3], values: [150, 200] };
    expect(store.selected.map(({ trial }) => trial)).toEqual([3]);
  });

  it('show newly arriving configurations until the user changes the selection', async () => {
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    expect(store.shown).toEqual([0]);
    const more = [point, { ...point, point: 1 }, { ...point, point: 2 }];
    lab.on('experimentOutcome', () => ({ ...outcome, points: more.slice(0, 2) }));
    await store.refresh();
    expect(store.shown).toEqual([0, 1]);
    store.toggle(0);
    lab.on('experimentOutcome', () => ({ ...outcome, points: more }));
    await store.refresh();
    expect(store.shown).toEqual([null, 1]);
  });

  it('have one request in flight at a time, however often they are refreshed', async () => {
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    const asked = () => lab.calls.filter(({ method }) => method === 'experimentOutcome').length;
    const before = asked();
    await Promise.all([store.refresh(), store.refresh(), store.refresh()]);
    expect(asked() - before).toBe(2);
  });

  it('open a trial at the time when its leader was lost', async () => {
    const lost = {
      number: 2,
      lostNs: 2e9,
      startedNs: 2e9,
      electedNs: 2.4e9,
      firstCommitNs: null,
    } as ElectionRow;
    const first = { ...lost, number: 1, lostNs: null, startedNs: 0 };
    lab.setRuns(summary({ durationNs: 5e9 }));
    lab.on('openTrial', () => ({ runId: RUN }));
    lab.onQuery('elections', () => ({ elections: [first, lost] }));
    lab.onQuery('events', () => ({ events: [], total: 0 }));
    lab.onQuery('leaderless', () => ({
      leaderless: [{ leader: 'n1', fromNs: 2e9, toNs: 2.4e9, endedBy: 'election', election: 2 }],
    }));
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    await store.openTrial(0, 2);
    expect(lab.calls.find(({ method }) => method === 'openTrial')?.params).toEqual({
      resultsId: ID,
      point: 0,
      trial: 2,
    });
    expect(useViewStore().name).toBe('latency');
    expect(useCursorStore().atNs).toBe(2e9);
    expect(useSelectionStore().item).toEqual({ kind: 'election', id: '2' });
  });

  it('report why the trace of a trial is not available', async () => {
    lab.on('openTrial', () => {
      throw new Error('No trace of trial 2 was kept.');
    });
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    await store.openTrial(0, 2);
    expect(store.error).toBe('No trace of trial 2 was kept.');
    expect(store.opening).toBeNull();
  });
});

describe('the configurations of an experiment', () => {
  it('are compared with the selected reference', async () => {
    const both = { ...outcome, points: [point, { ...point, point: 1 }] };
    lab.on('experimentOutcome', ({ reference = 0 }: { reference?: number }) => ({ ...both, reference }));
    const store = useExperimentResultsStore();
    useExperimentsStore().openId = ID;
    await nextTick();
    await settle();
    expect(store.reference).toBe(0);
    store.reference = 1;
    await nextTick();
    await settle();
    expect(store.outcome?.reference).toBe(1);
  });
});

describe('claims', () => {
  it('can be measured from their list, which reloads when the measurement ends', async () => {
    const listed = () => lab.calls.filter(({ method }) => method === 'listClaims').length;
    lab.on('listClaims', () => ({ claims: [] }));
    lab.on('measureClaims', () => {
      throw new Error('A cluster runs.');
    });
    const store = useClaimsStore();
    const experiments = useExperimentsStore();
    experiments.look();
    await store.load();
    await experiments.measureClaims(['etcd']);
    expect(lab.calls.find(({ method }) => method === 'measureClaims')?.params).toEqual({ claims: ['etcd'] });
    expect(experiments.error).toBe('A cluster runs.');
    const running = { id: 'claims/2026-01-02T03-04-05/etcd.crash', done: 1, wanted: 3, secondsLeft: 4 };
    lab.tellExperiments({ results: [], running: { ...running, stopping: false }, error: null });
    await nextTick();
    expect(store.measuring).toEqual({ claim: 'etcd', part: 'crash' });
    expect(listed()).toBe(1);
    lab.tellExperiments({ results: [], running: null, error: null });
    await nextTick();
    expect(store.measuring).toBeNull();
    expect(listed()).toBe(2);
  });
});

describe('the list of results', () => {
  it('keeps its identity while it is unchanged, and clears an error that the lab no longer reports', () => {
    const store = useExperimentsStore();
    const running = { id: ID, done: 1, wanted: 3, secondsLeft: 4, stopping: false };
    store.look();
    lab.tellExperiments({ results: [results], running, error: 'It cannot be read.' });
    const list = store.results;
    expect(store.error).toBe('It cannot be read.');
    lab.tellExperiments({ results: [{ ...results }], running: { ...running, done: 2 }, error: null });
    expect(store.results).toBe(list);
    expect(store.running?.done).toBe(2);
    expect(store.error).toBeNull();
  });
});

describe('the end of an experiment', () => {
  it('is announced as finished or interrupted', async () => {
    const store = useExperimentsStore();
    const running = { id: ID, done: 1, wanted: 3, secondsLeft: 4, stopping: false };
    store.look();
    lab.tellExperiments({ results: [{ ...results, state: 'running' }], running, error: null });
    expect(store.running).toEqual(running);
    lab.tellExperiments({ results: [results], running: null, error: null });
    expect(useAnnouncer().text).toBe('“Election latency” has finished.');
    lab.tellExperiments({ results: [], running, error: null });
    lab.tellExperiments({ results: [{ ...results, state: 'interrupted' }], running: null, error: null });
    expect(useAnnouncer().text).toEqual(reporting([], /interrupted/i));
  });
});

describe('a file dropped on the window', () => {
  const own = { name: 'mine', title: 'Mine', isOwn: true, flaw: null };
  const file = (name: string, text: string) => new File([text], name);

  it('is added to the experiments if it is one, replacing an earlier version', async () => {
    const store = useExperimentsStore();
    lab.on('addExperiment', () => ({ experiment: own }));
    await useRunLibraryStore().openFile(file('mine.yaml', 'title: Mine'));
    await useRunLibraryStore().openFile(file('mine.yaml', 'title: Mine'));
    expect(lab.calls.find(({ method }) => method === 'addExperiment')?.params).toEqual({
      file: 'mine.yaml',
      text: 'title: Mine',
    });
    expect(useViewStore().name).toBe('experiments');
    expect(store.experiments).toEqual([own]);
    expect(store.chosen).toEqual(own);
  });

  it('is run if it is a scenario, with any error shown on Home', async () => {
    const library = useRunLibraryStore();
    const text = 'format: quorum-lab/scenario\ntitle: Mine';
    lab.on('startOwnScenario', () => {
      throw new Error('mine.yaml:2:1: unknown field "titel".');
    });
    await library.openFile(file('mine.yaml', text), { stopAtFinding: true });
    expect(lab.calls.find(({ method }) => method === 'startOwnScenario')?.params).toEqual({
      file: 'mine.yaml',
      text,
      stopAtFinding: true,
    });
    expect(useViewStore().name).toBe('home');
    expect(library.error).toEqual({ task: 'scenario', text: 'mine.yaml:2:1: unknown field "titel".' });
  });

  it('is read as UTF-16 if saved that way, and rejected with its file name if the encoding is unsupported', async () => {
    const library = useRunLibraryStore();
    const text = 'format: quorum-lab/scenario\ntitle: Zwölf';
    const sent = () => lab.calls.find(({ method }) => method === 'startOwnScenario')?.params;
    await library.openFile(new File([Uint8Array.from(text, (letter) => letter.charCodeAt(0))], 'mine.yaml'));
    expect(sent()).toBeUndefined();
    expect(library.error?.text).toMatch(/^mine\.yaml is not text in UTF-8/);
    await library.openFile(
      new File([Uint16Array.from(`\ufeff${text}`, (letter) => letter.charCodeAt(0))], 'mine.yaml'),
    );
    expect(sent()).toMatchObject({ text });
  });

  it('is sent to the lab together with the other files that may be server logs', async () => {
    lab.on('addExperiment', () => ({ experiment: own }));
    const files = ['n1.log', 'mine.yaml', 'n2.log', 'a.qlab', 'n3.log.1'];
    await useRunLibraryStore().openFiles(files.map((name) => file(name, 'title: Mine')));
    expect(lab.opened).toEqual([['a.qlab'], ['n1.log', 'n2.log', 'n3.log.1']]);
  });

  it('keeps its error visible while other data loads', async () => {
    const store = useExperimentsStore();
    lab.on('addExperiment', () => {
      throw new Error('mine.yaml:3:1: unknown field "trails".');
    });
    await useRunLibraryStore().openFile(file('mine.yml', 'trails: 3'));
    expect(store.fileError).toBe('mine.yaml:3:1: unknown field "trails".');
    store.look();
    await settle();
    expect(store.fileError).not.toBeNull();
    await useRunLibraryStore().openFile(file('mine.yaml', 'x'.repeat(200_000)));
    expect(store.fileError).toMatch(/larger than 100 KiB/);
  });
});

describe('the table of trials', () => {
  it('exports one row per trial, or reports why it cannot', async () => {
    const table = await buildTrialsTable(useBridge(), outcome);
    expect(table.columns.map(({ name }) => name)).toEqual(['range', 'trial', 'given up', 'election ms']);
    expect(table.rows.map(({ cells }) => cells)).toEqual([
      ['150-300', 1, 'no', 120],
      ['150-300', 2, 'no', 400],
      ['150-300', 3, 'no', 170],
    ]);
    const [first] = (await lab.call('experimentTrials', { resultsId: ID, measures: ['election'] })).points;
    lab.on('experimentTrials', () => ({ points: first ? [{ ...first, total: 9 }] : [] }));
    await expect(buildTrialsTable(useBridge(), outcome)).rejects.toThrow(/\b3\b.*\b9\b/);
  });
});
