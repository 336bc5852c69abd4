<script setup lang="ts">
import { ChevronsLeftRight, Focus, Minus, Plus } from '@lucide/vue';
import { computed, nextTick, onUnmounted, useTemplateRef, watch } from 'vue';
import type { EventSourceDivergence, RunId } from '../../src-main/api/index.ts';
import {
  fitViewportToRun,
  getViewportDurationNs,
  viewportContains,
  type Viewport,
} from '../../src-main/explain/drawing/viewport.ts';
import { defineCommands } from '../commands/registry.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import WorkPane from '../components/WorkPane.vue';
import { createCompareViewCommands } from '../features/compare/compare-commands.ts';
import { useCompareStore } from '../features/compare/compare-store.ts';
import { useComparedRuns } from '../features/compare/compared-runs.ts';
import CompareMetrics from '../features/compare/CompareMetrics.vue';
import CompareOutcome from '../features/compare/CompareOutcome.vue';
import CompareSide from '../features/compare/CompareSide.vue';
import DivergenceBar from '../features/compare/DivergenceBar.vue';
import type { ComparisonSide } from '../features/compare/linked-sides.ts';
import LinkedSides from '../features/compare/LinkedSides.vue';
import { getIncidentRange, getWholeRange } from '../features/compare/opening-range.ts';
import OtherRun from '../features/compare/OtherRun.vue';
import { getSetupMismatchWarning } from '../features/compare/setup-warning.ts';
import ComparedFix from '../features/gallery/ComparedFix.vue';
import { useGalleryStore } from '../features/gallery/gallery-store.ts';
import { useTypicalRunsStore } from '../features/what-if/typical-runs-store.ts';
import { useAppearanceStore } from '../stores/appearance.ts';
import { useComparisonRunStore } from '../stores/other-run.ts';
import { useRunStore } from '../stores/run.ts';
import { useRunsStore } from '../stores/runs.ts';
import { useTimelineStore } from '../stores/timeline.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The Compare view: the timelines of two runs, one above the other, aligned on a chosen event in each. */
const run = useRunStore();
const runs = useRunsStore();
const compare = useCompareStore();
const other = useComparisonRunStore();
const appearance = useAppearanceStore();
const gallery = useGalleryStore();
const typicalRuns = useTypicalRunsStore();
const timeline = useTimelineStore();
const showsPanel = computed({
  get: () => compare.panel !== null,
  set: (isOpen) => (compare.panel = isOpen ? 'figures' : null),
});
const inspector = useTemplateRef('inspector');

const ids = computed<Record<ComparisonSide, RunId> | null>(() =>
  run.runId && other.runId ? { a: run.runId, b: other.runId } : null,
);
const { both, verdicts, error, costs, untold, divergence, unlike, searched } = useComparedRuns(
  () => ids.value,
  compare,
);
const titleOf = (side: ComparisonSide): string =>
  runs.byId.get(ids.value?.[side] ?? '')?.title ?? both.value?.[side].info.title ?? 'Opening…';
const startedAt = (side: ComparisonSide): string => both.value?.[side].info.startedAt ?? '';
const gaps = computed(() => both.value !== null && both.value.a.info.gaps + both.value.b.info.gaps > 0);
const warning = computed(() => both.value && getSetupMismatchWarning(both.value.a.info, both.value.b.info));

/**
 * The stores of both compared runs, once their components are mounted and their data has loaded. Null until
 * then.
 */
const linked = computed(() => {
  const { a, b } = compare.shown;
  return a && b && both.value ? { a, b } : null;
});

const selected = computed(() => compare.shown[compare.active]?.selection.item ?? null);
const hasSelection = computed(() => selected.value !== null);
watch(selected, (item) => {
  if (item === null && compare.panel === 'selected') compare.panel = null;
});

const incidentRange = computed(() => both.value && getIncidentRange(both.value, compare.alignNs));
const wholeRange = computed(() => both.value && getWholeRange(both.value, compare.alignNs));
const getBothEndNs = (side: ComparisonSide): number =>
  wholeRange.value ? wholeRange.value.toNs - compare.alignNs.a + compare.alignNs[side] : 0;

/** Shows a range that is given in the time of run A. */
function showRange(range: Viewport | null): void {
  if (!range) return;
  compare.active = 'a';
  timeline.showExactly(range.fromNs, range.toNs);
  // The timeline keeps a range within its own run, but run B may start earlier.
  timeline.view = range;
}

/** Playback stops after the recovery, and before the last 8% of the view, where a paused cursor scrolls it. */
const PLAYED_SHARE = 0.919;
function playRange({ fromNs, toNs }: Viewport): void {
  const untilNs = fromNs + PLAYED_SHARE * (toNs - fromNs);
  compare.shown.a?.cursor.replay({
    fromNs: Math.ceil(fromNs),
    sinceNs: fromNs,
    untilNs,
    rate: 1,
    keepsView: true,
  });
}

/** A URL is applied before run B has loaded, so a range that is longer than run A is cut to that run's length. */
function isCutToRunA(): boolean {
  return (
    Math.abs(getViewportDurationNs(timeline.view) - getViewportDurationNs(fitViewportToRun(run.endNs))) < 1
  );
}

/** Set the initial viewport, unless the URL already did. */
watch(
  both,
  async () => {
    const range = compare.firstRange === 'whole' ? wholeRange.value : incidentRange.value;
    if (!range || (other.placed && !isCutToRunA())) return;
    other.placed = true;
    const atNs = compare.alignNs.a;
    compare.shown.a?.cursor.seek(viewportContains(range, atNs) ? atNs : range.fromNs);
    // A timeline scrolls after its cursor has moved, which would shift the range.
    await nextTick();
    showRange(range);
    if (compare.playsOnOpen && !appearance.reducedMotion) playRange(range);
    compare.playsOnOpen = false;
  },
  { flush: 'post' },
);

/** True if the user asked for the first difference before the search had found it. */
let isDifferenceAwaited = false;
function goToDifference(): void {
  isDifferenceAwaited = !compare.showsDifference || searched.value !== null;
  compare.showsDifference = true;
  show(divergence.value?.first);
}
watch(searched, (count) => {
  if (count !== null || !isDifferenceAwaited) return;
  isDifferenceAwaited = false;
  show(divergence.value?.first);
});

function show(parting: EventSourceDivergence | undefined): void {
  if (!parting) return;
  compare.active = parting[compare.active] ? compare.active : parting.a ? 'a' : 'b';
  const leading = compare.shown[compare.active];
  const step = parting[compare.active];
  if (!leading || !step) return;
  leading.cursor.pauseAt(step.atNs);
  const { fromNs, toNs } = leading.timeline.view;
  if (step.atNs < fromNs || step.atNs > toNs) {
    const half = (toNs - fromNs) / 2;
    leading.timeline.look({ fromNs: step.atNs - half, toNs: step.atNs + half });
  }
  for (const side of ['a', 'b'] as const) {
    const event = parting[side];
    if (event) compare.shown[side]?.selection.select('event', event.id);
  }
}
const dispose = defineCommands(
  createCompareViewCommands(
    () => compare.shown[compare.active]?.timeline,
    {
      outage: () => showRange(incidentRange.value),
      whole: () => showRange(wholeRange.value),
      difference: goToDifference,
    },
    () => unlike.value,
  ),
);
onUnmounted(dispose);
</script>

<template>
  <div v-if="!ids" class="max-w-lg px-4 py-6">
    <p class="mb-1.5 text-large font-semibold">Compare two runs</p>
    <p class="mb-4 text-t2">
      The runs are aligned at a point in each, such as the moment the leader was killed. Their outages are
      shown one above the other, on equal scales.
    </p>
    <CommandButton command="run.compare" class="button-primary">Choose the other run…</CommandButton>
  </div>
  <div v-else class="flex h-full flex-col">
    <CompareOutcome
      v-if="both"
      :runs="both"
      :verdicts="verdicts"
      class="shrink-0 border-b border-line bg-s1 px-4 py-1"
    >
      <ComparedFix v-if="gallery.compared" :incident="gallery.compared" />
      <template v-if="typicalRuns.canGoBack" #link
        ><button type="button" class="link" @click="typicalRuns.goBack">Back to What if</button></template
      >
      <template #actions>
        <div class="flex shrink-0 items-center gap-1">
          <CommandButton
            command="compare.zoom-out"
            data-repeats
            label="Zoom out"
            hide-key
            class="button-bare"
          >
            <Minus class="size-4" />
          </CommandButton>
          <CommandButton command="compare.zoom-in" data-repeats label="Zoom in" hide-key class="button-bare">
            <Plus class="size-4" />
          </CommandButton>
          <CommandButton command="compare.fit" label="Show both runs in full" hide-key class="button-bare"
            ><ChevronsLeftRight class="size-4"
          /></CommandButton>
          <CommandButton command="compare.outage" label="Show the outage" hide-key class="button-bare">
            <Focus class="size-4" />
          </CommandButton>
          <button
            v-if="!unlike"
            type="button"
            class="chip"
            :aria-expanded="compare.showsDifference"
            @click="compare.showsDifference = !compare.showsDifference"
          >
            First difference
          </button>
          <button
            type="button"
            class="chip"
            :aria-expanded="compare.panel === 'figures'"
            @click="showsPanel = compare.panel !== 'figures'"
          >
            Measures
          </button>
        </div></template
      >
    </CompareOutcome>
    <WorkPane v-model:open="showsPanel" class="flex-1" inspector-label="Measures and selection">
      <div class="flex h-full min-h-0 flex-col overflow-y-auto">
        <ErrorMessage
          v-if="error"
          class="border-b border-line px-3.5 py-2"
          :text="`The runs cannot be compared: ${error}`"
        />
        <p
          v-if="warning"
          class="border-b border-line px-3.5 py-1.5 text-small wrap-anywhere text-t2"
          role="note"
          data-testid="setup-warning"
        >
          {{ warning }}
        </p>
        <DivergenceBar
          v-if="compare.showsDifference && !unlike"
          :divergence="divergence"
          :searched="searched"
          :ready="both !== null"
          :gaps="gaps"
        />
        <CompareSide
          side="a"
          :run-id="ids.a"
          :title="titleOf('a')"
          :started-at="startedAt('a')"
          :both-end-ns="getBothEndNs('a')"
          :divergence="divergence"
          :inspector="inspector"
        />
        <OtherRun :key="ids.b">
          <CompareSide
            side="b"
            :run-id="ids.b"
            :title="titleOf('b')"
            :started-at="startedAt('b')"
            :both-end-ns="getBothEndNs('b')"
            :divergence="divergence"
            :inspector="inspector"
          />
        </OtherRun>
        <LinkedSides v-if="linked" :key="ids.b" :sides="linked" />
      </div>

      <template #inspector>
        <div
          v-if="hasSelection && compare.panel"
          class="sticky top-0 z-10 border-b border-line bg-s1 px-4 py-1"
        >
          <ChoiceRow
            v-model="compare.panel"
            :label="compare.panel === 'selected' ? `Run ${compare.active.toUpperCase()}` : 'A and B'"
            :choices="[
              { value: 'figures', label: 'Measures' },
              { value: 'selected', label: 'Selection' },
            ]"
          />
        </div>
        <div v-show="compare.panel === 'selected'" ref="inspector"></div>
        <CompareMetrics
          v-if="both && compare.panel === 'figures'"
          :a="both.a"
          :b="both.b"
          :costs="costs"
          :untold="untold"
          :divergence="divergence"
          @show="show"
        />
      </template>
    </WorkPane>
  </div>
</template>
