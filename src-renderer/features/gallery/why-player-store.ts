import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { EndState, GalleryRun, Tour, WhyQuestion } from '../../../src-main/api/index.ts';
import { uncapitalize } from '../../../src-main/api/index.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useTourStore } from '../tour/tour-store.ts';
import { useQuestionsStore } from '../why/questions-store.ts';
import { useGalleryRunnerStore } from './runner-store.ts';

/** A node's box has room for this many values. Longer logs also get the log grid. */
const ENTRIES_IN_BOX = 2;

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

/** Plays the runs of a question as tours, each of which ends with the tables of both runs. */
export const useWhyPlayerStore = defineStore('why-player', () => {
  const view = useViewStore();
  const tour = useTourStore();
  const compare = useCompareStore();
  const place = useLocationStore();
  const questions = useQuestionsStore();
  const runner = useGalleryRunnerStore();
  /** The ends of the runs of each question that was played, by its name. Back can return to any of them. */
  const endsByName = useSessionState<Readonly<Record<string, readonly EndState[]>>>('why-ends', {});
  /** The end of each run of the question whose tour is open. */
  const ends = computed(() => endsByName.value[tour.extras?.subject ?? ''] ?? []);
  /** True while the tour of a question is shown. */
  const isPlaying = computed(() => tour.isShown && tour.extras?.subject.startsWith('why/') === true);
  const question = computed(() => (isPlaying.value ? questions.find(tour.extras?.subject) : undefined));
  /** True while the tables take the place of the Cluster view. */
  const showsTables = computed(() => isPlaying.value && tour.isLast && view.isGuided);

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
    endsByName.value = { ...endsByName.value, [asked.name]: runs.flatMap(({ end }) => end ?? []) };
    const ending =
      asked.fix && !isFixed
        ? { label: `Watch ${uncapitalize(asked.fix.label)}`, command: 'why.watch-fix' }
        : { label: 'All questions', command: 'why.list' };
    const hasLongLog = (run.end?.positions.length ?? 0) > ENTRIES_IN_BOX;
    await tour.start(appendConclusion(run.tour, asked), 0, {
      subject: asked.name,
      ending,
      panel: hasLongLog ? 'logs' : null,
      namesNoOps: true,
    });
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

  return { ends, isPlaying, question, showsTables, watchRun, compareRuns };
});
