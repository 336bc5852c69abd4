import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { EndState, GalleryRun, Tour, WhyQuestion } from '../../../src-main/api/index.ts';
import { uncapitalize } from '../../../src-main/api/index.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useTourStore, type TourExtras } from '../tour/tour-store.ts';
import { useQuestionsStore } from '../why/questions-store.ts';
import { useGalleryRunnerStore } from './runner-store.ts';

/** A node's box has room for this many values. Longer logs also get the log grid. */
const ENTRIES_IN_BOX = 2;

/** The end of each run, and what it is called. */
interface Tables {
  readonly labels: readonly string[];
  readonly ends: readonly EndState[];
}

/** Adds the last step, which gives the answer beside the tables. */
function appendConclusion(tour: Tour, { conclusion, answer, fix }: WhyQuestion): Tour {
  const closing = tour.steps.slice(-1).map((last) => ({
    ...last,
    title: conclusion,
    text: fix ? `${answer}\n\n${fix.label}: ${fix.text}` : answer,
    view: 'cluster' as const,
    play: null,
    range: null,
    highlight: [],
  }));
  return { ...tour, steps: [...tour.steps, ...closing] };
}

/** Plays the runs of a question or of a changed rule as tours, each of which ends with the tables of both runs. */
export const useWhyPlayerStore = defineStore('why-player', () => {
  const view = useViewStore();
  const tour = useTourStore();
  const compare = useCompareStore();
  const place = useLocationStore();
  const questions = useQuestionsStore();
  const runner = useGalleryRunnerStore();
  /** The tables of each subject that was played. Back can return to any of them. */
  const tablesBySubject = useSessionState<Readonly<Record<string, Tables>>>('why-tables', {});
  /** The tables of the tour that is open, if it has any. */
  const tables = computed(() => tablesBySubject.value[tour.extras?.subject ?? '']);
  /** True while the tour of a question is shown. */
  const isPlaying = computed(() => tour.isShown && tour.extras?.subject.startsWith('why/') === true);
  const question = computed(() => (isPlaying.value ? questions.find(tour.extras?.subject) : undefined));
  /** True while the tables take the place of the Cluster view. */
  const showsTables = computed(() => tables.value !== undefined && tour.isLast && view.isGuided);

  /** Returns the run without the rule, followed by the run with it, if there is one. */
  function runAll(asked: WhyQuestion): Promise<GalleryRun[]> {
    if (runner.task) return Promise.resolve([]);
    // The page shows the progress and any error.
    questions.open(asked.name);
    return runner.runAll(
      asked,
      [asked.name, ...(asked.fix ? [asked.fix.name] : [])],
      () => questions.selected,
    );
  }

  async function watchRun(asked: WhyQuestion, isFixed: boolean): Promise<void> {
    const runs = await runAll(asked);
    const run = runs[isFixed ? 1 : 0];
    if (run === undefined) return;
    const ending =
      asked.fix && !isFixed
        ? { label: `Watch ${uncapitalize(asked.fix.label)}`, command: 'why.watch-fix' }
        : { label: 'All questions', command: 'why.list' };
    const labels = asked.label && asked.fix ? [asked.label, asked.fix.label] : ['At the end'];
    const ends = runs.flatMap(({ end }) => end ?? []);
    await play(appendConclusion(run.tour, asked), { subject: asked.name, ending, labels, ends }, run.end);
  }

  /** Starts a tour whose last step shows the tables. `shown` is the end of the run that it plays. */
  function play(
    notes: Tour,
    { subject, ending, ...shownTables }: Tables & Pick<TourExtras, 'subject' | 'ending'>,
    shown: EndState | undefined,
  ): Promise<void> {
    tablesBySubject.value = { ...tablesBySubject.value, [subject]: shownTables };
    const hasLongLog = (shown?.positions.length ?? 0) > ENTRIES_IN_BOX;
    return tour.start(notes, 0, { subject, ending, panel: hasLongLog ? 'logs' : null, namesNoOps: true });
  }

  async function compareRuns(asked: WhyQuestion): Promise<void> {
    const [without, fixed] = await runAll(asked);
    if (!without || !fixed) return;
    // An open tour of one of these runs would cover the comparison.
    tour.leave();
    await place.navigate(() => compare.start(without.runId, fixed.runId, 'whole', { plays: true }));
  }

  // After a reload, an open tour needs its question.
  watch(isPlaying, (playing) => playing && questions.load(), { immediate: true });

  return { tables, isPlaying, question, showsTables, play, watchRun, compareRuns };
});
