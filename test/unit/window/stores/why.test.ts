import { afterEach, expect, it, vi } from 'vitest';
import {
  findNodeDifferences,
  listCallRows,
} from '../../../../src-main/explain/end-state/find-differences.ts';
import { useWhyPlayerStore } from '../../../../src-renderer/features/gallery/why-player-store.ts';
import { useLocationStore } from '../../../../src-renderer/features/places/location-store.ts';
import { useTourStore } from '../../../../src-renderer/features/tour/tour-store.ts';
import { useQuestionsStore } from '../../../../src-renderer/features/why/questions-store.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from '../fake-lab.ts';

afterEach(() => vi.unstubAllGlobals());

const SINGLE = { name: 'why/one', title: 'One?', answer: 'Because.', conclusion: 'So', related: [] };
const PAIR = {
  ...SINGLE,
  name: 'why/pair',
  label: 'Without Prepare',
  fix: { name: 'why/pair-fixed', label: 'With Prepare', text: 'It works.' },
};
const cell = (value, isCommitted = true) => ({ term: '1', hue: 1, value, isCommitted });
const end = (...rows) => ({
  positions: rows[0].map((_, at) => `Slot ${at + 1}`),
  nodes: rows.map((cells, at) => ({ id: `n${at + 1}`, state: 'down', cells })),
  calls: [],
});

async function openQuestions() {
  const { lab } = openWindow();
  // A tour reads the motion setting from the store that also applies the theme.
  vi.stubGlobal('document', { documentElement: { dataset: {} } });
  vi.stubGlobal('getComputedStyle', () => ({ getPropertyValue: () => '' }));
  lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
  lab.on('listWhyQuestions', () => ({ questions: [SINGLE, PAIR] }));
  lab.on('runIncident', ({ name }) => {
    const runId = name.endsWith('-fixed') ? OTHER_RUN : RUN;
    const note = { title: name, runId, view: 'cluster', atNs: 1e9, play: null, range: null, event: null };
    return { runId, tour: { title: '', steps: [note] }, end: end([cell(name)]) };
  });
  const questions = useQuestionsStore();
  await questions.load();
  return { questions, player: useWhyPlayerStore(), tour: useTourStore() };
}

it('shows the tables of both runs at the last step only, and then offers the run with the rule', async () => {
  const { player, tour } = await openQuestions();
  await player.watchRun(PAIR, false);
  await settle();
  expect([tour.step?.title, player.showsTables]).toEqual(['why/pair', false]);
  await tour.goTo(1);
  await settle();
  expect([tour.step?.text, player.showsTables]).toEqual(['Because.\n\nWith Prepare: It works.', true]);
  expect(player.tables?.ends.map(({ nodes }) => nodes[0].cells[0].value)).toEqual([
    'why/pair',
    'why/pair-fixed',
  ]);
  expect(tour.extras?.ending).toEqual({ label: 'Watch with Prepare', command: 'why.watch-fix' });

  await player.watchRun(PAIR, true);
  expect([tour.step?.runId, tour.extras?.ending.command]).toEqual([OTHER_RUN, 'why.list']);
});

it('restores the notes and the tables of an earlier question on Back', async () => {
  const { player, tour } = await openQuestions();
  const place = useLocationStore();
  await player.watchRun(PAIR, true);
  await tour.goTo(1);
  await settle();
  const earlier = place.here;
  await player.watchRun(SINGLE, false);
  await settle();
  expect([player.question, player.tables?.ends.length]).toEqual([SINGLE, 1]);

  await place.go(earlier);
  await settle();
  expect([player.question, player.tables?.ends.length, player.showsTables]).toEqual([PAIR, 2, true]);
  expect([tour.step?.runId, tour.index]).toEqual([OTHER_RUN, 1]);
});

it('has one table for a question with one run', async () => {
  const { player, tour } = await openQuestions();
  await player.watchRun(SINGLE, false);
  expect([player.tables?.ends.length, tour.extras?.ending.command]).toEqual([1, 'why.list']);
});

it('opens a question by the name of either run, and the first one for an unknown name', async () => {
  const { questions } = await openQuestions();
  questions.open('why/pair-fixed');
  expect([useViewStore().name, questions.selected]).toEqual(['why', PAIR]);
  questions.open('why/gone');
  expect(questions.selected).toEqual(SINGLE);
});

it('marks the rows that differ, also where only the other run has an entry or a node', () => {
  const short = end([cell('x=1')], [cell('x=1')], [cell('x=1', false)]);
  const long = end([cell('x=1'), null], [cell('x=1'), cell('y=1')], [cell('x=1'), null], [null, null]);
  expect(findNodeDifferences(short, long)).toEqual([false, true, true]);
  expect(findNodeDifferences(long, short)).toEqual([false, true, true, true]);
  expect(findNodeDifferences(long, undefined)).toEqual([false, false, false, false]);
});

it('marks a call whose reply or fate differs, but not one whose fate only has another name', () => {
  const call = (reply, fate, tone) => ({ call: 'x=1', reply, fate, tone });
  const ok = call('acknowledged', 'committed', 'ok');
  const others = [
    call('acknowledged', 'chosen', 'ok'),
    call('acknowledged', 'lost', 'fault'),
    call('failed', 'committed', 'ok'),
  ];
  const rows = listCallRows([{ calls: others }, { calls: [ok, ok, ok, ok] }]);
  expect(rows.map(({ differs }) => differs)).toEqual([false, true, true, true]);
});
