import { defineStore } from 'pinia';
import { computed, ref, watch, watchEffect } from 'vue';
import type { Tour } from '../../../src-main/api/index.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useViewStore, type GuidedPanel } from '../../stores/view.ts';
import { useNotesStore } from '../notes/notes-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

/** What a feature adds to a tour that it starts. */
export interface TourExtras {
  /** Identifies what the tour is about, for that feature. */
  readonly subject: string;
  /** The button of the last step, and the id of its command. */
  readonly ending: { readonly label: string; readonly command: string };
  /** The panel that the Cluster view shows below the picture. */
  readonly panel: GuidedPanel | null;
  readonly namesNoOps?: boolean;
}

interface StartedTour {
  /** Identifies the tour in the URL, and so in the browser's history. */
  readonly id: number;
  readonly tour: Tour;
  readonly extras: TourExtras | null;
}

/** A browser keeps 50 entries in its history, and a tour adds at least two: its page and its run. */
const TOURS_KEPT = 25;

/** Holds the open tour, and moves the run, the view and the cursor to its current step. */
export const useTourStore = defineStore('tour', () => {
  const run = useRunStore();
  const view = useViewStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const notes = useNotesStore();
  const place = useLocationStore();
  /** The tours that were started last, oldest first. They are kept after they are closed, so that Back can return to them. */
  const started = useSessionState<readonly StartedTour[]>('tours', []);
  const tourId = usePageParam('tour', 'tour', null);
  /** Null while no tour is open. */
  const stepNumber = usePageParam('tour', 'step', null);
  const open = computed(() =>
    stepNumber.value === null ? undefined : started.value.find(({ id }) => String(id) === tourId.value),
  );
  const tour = computed(() => open.value?.tour ?? null);
  const extras = computed(() => open.value?.extras ?? null);
  const index = computed({
    get: () => {
      const at = Number(stepNumber.value) - 1;
      return tour.value?.steps[at] ? at : 0;
    },
    set: (at) => (stepNumber.value = String(at + 1)),
  });
  /** The number of steps whose run is still being opened. */
  const opening = ref(0);

  const step = computed(() => tour.value?.steps[index.value] ?? null);
  const isLast = computed(() => index.value + 1 === tour.value?.steps.length);
  const canContinue = computed(() => tour.value !== null && !isLast.value);
  const isShown = computed(
    () => step.value !== null && view.needsRun && (opening.value > 0 || run.runId === step.value.runId),
  );
  watchEffect(() => {
    view.isGuided = isShown.value && view.name === step.value?.view;
    view.guidedPanel = isShown.value ? (extras.value?.panel ?? null) : null;
    view.namesNoOps = isShown.value && extras.value?.namesNoOps === true;
  });

  /** Shows a step, and plays its time range unless `isPlayed` is false. */
  async function goTo(to: number, isPlayed = !useAppearanceStore().reducedMotion): Promise<void> {
    const wanted = tour.value?.steps[to];
    if (!wanted) return;
    index.value = to;
    if (run.runId !== wanted.runId || run.info === null) {
      opening.value++;
      await place.go({ runId: wanted.runId, view: wanted.view }).finally(() => opening.value--);
      // The user may have moved on while the run was opening.
      if (step.value !== wanted || run.runId !== wanted.runId) return;
    } else view.show(wanted.view);

    const { atNs, play, range, event, title } = wanted;
    selection.clear();
    notes.goTo(
      { atNs, event, title, fromNs: range?.fromNs ?? null, toNs: range?.toNs ?? null },
      'screen-readers',
    );
    if (play && isPlayed) cursor.replay({ ...play, sinceNs: play.fromNs, untilNs: atNs });
  }

  function start(opened: Tour, at = 0, added: TourExtras | null = null): Promise<void> {
    const id = (started.value.at(-1)?.id ?? 0) + 1;
    started.value = [...started.value, { id, tour: opened, extras: added }].slice(-TOURS_KEPT);
    tourId.value = String(id);
    index.value = at;
    return goTo(at);
  }

  function leave(): void {
    if (isShown.value) cursor.pause();
    stepNumber.value = null;
    tourId.value = null;
  }

  // When the user plays the run beyond a step, the text follows the cursor like a caption.
  watch(
    () => cursor.atNs,
    (atNs, beforeNs) => {
      if (!cursor.playing || !isShown.value || atNs <= (step.value?.atNs ?? 0)) return;
      const passed = (tour.value?.steps ?? []).findLastIndex(
        (other) => other.runId === run.runId && beforeNs < other.atNs && other.atNs <= atNs,
      );
      if (passed > index.value) index.value = passed;
    },
  );

  return { tour, extras, index, step, isLast, canContinue, isShown, start, goTo, leave };
});
