<script setup lang="ts">
import { computed, onBeforeUnmount, onUnmounted, ref, watch, watchEffect } from 'vue';
import { formatImplementation } from '../../../src-main/explain/wording/systems.ts';
import { formatUtcTime, type RunDivergence, type RunId } from '../../../src-main/api/index.ts';
import { defineCommands } from '../../commands/registry.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { formatDateTime } from '../../../src-main/explain/wording/format.ts';
import { chooseFullBarRate } from '../../../src-main/explain/timeline/clients.ts';
import CursorInspector from '../inspector/CursorInspector.vue';
import { createPlaybackCommands } from '../playback/playback-commands.ts';
import type { TimelineViewState, TimelineDependencies } from '../timeline/scope.ts';
import { provideTimelineDependencies, useTimelineDependencies } from '../timeline/scope.ts';
import { useTimelineData } from '../timeline/timeline-data.ts';
import TimelineCanvas from '../timeline/TimelineCanvas.vue';
import { formatAlignmentChoice } from './alignment.ts';
import { useCompareStore } from './compare-store.ts';
import { omitMessagesToDeadNodes } from './compared-messages.ts';
import CompareMarks from './CompareMarks.vue';
import type { ComparisonSide } from './linked-sides.ts';
import ChangedRulesBar from '../../components/ChangedRulesBar.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';

/**
 * Shows one of the two compared runs: its title, timeline and inspector, and a selector for the event at
 * which it is aligned with the other run.
 */
const props = defineProps<{
  side: ComparisonSide;
  runId: RunId;
  title: string;
  startedAt: string;
  /** The time in this run at which both runs have ended. */
  bothEndNs: number;
  divergence: RunDivergence | null;
  /** The element into which this side renders its inspector. */
  inspector: HTMLElement | null;
}>();

const run = useRunStore();
const cursor = useCursorStore();
const selection = useSelectionStore();
const timeline = useTimelineStore();
const compare = useCompareStore();
const plotPx = ref(0);
const minHeightPx = ref(0);
// In a comparison, each ruler shows the time relative to the event at which the runs are aligned, regardless
// of the ruler mode chosen in the Timeline view.
const own = useTimelineDependencies();
const scope: TimelineDependencies = {
  ...own,
  timeline: {
    ...pickActions(own.timeline),
    get view() {
      return own.timeline.view;
    },
    set view(next) {
      own.timeline.view = next;
    },
    get follow() {
      return own.timeline.follow;
    },
    get heartbeats() {
      return own.timeline.heartbeats;
    },
    arrangement: 'time',
    rulerMode: 'relative',
    get originNs() {
      return compare.alignNs[props.side];
    },
  },
};
provideTimelineDependencies(scope);
const { data, error } = useTimelineData(scope, plotPx);
const drawn = computed(
  () =>
    data.value && {
      ...data.value,
      messages: omitMessagesToDeadNodes(data.value.messages, data.value.segments),
    },
);
watchEffect(() => (compare.fullBarRates[props.side] = chooseFullBarRate(data.value?.buckets ?? [])));
watchEffect(() => (timeline.extendedEndNs = props.bothEndNs));

function pickActions({ viewAt, look, zoom, pan, show }: TimelineViewState) {
  return { viewAt, look, zoom, pan, show };
}

const letter = computed(() => props.side.toUpperCase());
const isActive = computed(() => compare.active === props.side);
const parting = computed(() => props.divergence?.first ?? null);
const partsNs = computed(() => parting.value?.[props.side]?.atNs ?? null);
const choices = computed(() => compare.choices?.[props.side] ?? []);
const key = computed({
  get: () => compare.keys[props.side],
  set: (next: string) =>
    compare.align(props.side, next === 'cursor' ? `at:${Math.round(cursor.atNs)}` : next),
});

watch(
  () => props.runId,
  (runId) => void run.open(runId),
  { immediate: true },
);
compare.shown = { ...compare.shown, [props.side]: { timeline, cursor, selection } };
onBeforeUnmount(() => {
  const { [props.side]: _gone, ...others } = compare.shown;
  compare.shown = others;
  timeline.extendedEndNs = 0;
  cursor.pause();
  // Close only run B. Run A stays open for the other views.
  if (props.side === 'b') run.close();
});
watch(
  () => selection.item,
  (item) => {
    if (item) compare.panel = 'selected';
  },
);

/** While run B is active, the playback shortcuts move its cursor instead of run A's. */
const disposers =
  props.side === 'b'
    ? [
        defineCommands(
          createPlaybackCommands().map((command) => ({
            ...command,
            id: `compare.b.${command.id}`,
            title: `${command.title} (run B)`,
            when: () => compare.active === 'b' && (command.when?.() ?? true),
          })),
        ),
      ]
    : [];
onUnmounted(() => {
  for (const dispose of disposers) dispose();
});

function activate(): void {
  compare.active = props.side;
}
</script>

<template>
  <section
    class="relative flex shrink-0 flex-col border-t border-line first-of-type:border-t-0"
    :style="{ flexGrow: Math.max(run.nodes.length, 1) }"
    :aria-label="`Run ${letter}: ${title}`"
    @pointerdown.capture="activate"
    @focusin="activate"
  >
    <header
      class="@container flex min-h-7.5 shrink-0 items-center gap-2.5 border-b border-line bg-s1 pr-3 pl-3.5"
      :class="isActive ? 'shadow-[inset_3px_0_0_var(--accent)]' : ''"
    >
      <span class="badge" :class="isActive ? 'text-accent' : 'text-t2'">{{ letter }}</span>
      <h2 class="min-w-0 truncate font-semibold" :title="title">{{ title }}</h2>
      <span class="shrink-0 text-t2">{{ formatImplementation(run) }}</span>
      <span class="hidden shrink-0 text-t3 @min-[52rem]:inline">{{
        run.hasServerClocks ? formatUtcTime(startedAt) : formatDateTime(startedAt)
      }}</span>
      <span v-if="isActive" class="sr-only">, active</span>
      <label class="ml-auto flex min-w-0 items-center gap-1.5 text-t2">
        <span class="shrink-0">aligned at</span>
        <select v-model="key" class="field !min-h-6 w-64 min-w-24 text-t1" :aria-label="`Align ${letter} at`">
          <option v-for="choice in choices" :key="choice.key" :value="choice.key">
            {{ formatAlignmentChoice(choice, run.info) }}
          </option>
          <option v-if="key.startsWith('at:')" :value="key">
            {{
              formatAlignmentChoice(
                {
                  key,
                  atNs: compare.alignNs[side],
                  what: 'custom time',
                  lostLeader: false,
                },
                run.info,
              )
            }}
          </option>
          <option value="cursor">the cursor position</option>
        </select>
      </label>
    </header>
    <ChangedRulesBar />
    <ErrorMessage
      v-if="run.error ?? error"
      class="border-b border-line px-3.5 py-1.5"
      :text="run.error ?? error ?? ''"
    />
    <div class="relative flex-1" :style="{ minHeight: `${minHeightPx}px` }">
      <div class="absolute inset-0">
        <TimelineCanvas
          :data="drawn"
          is-compact
          :full-bar-rate="Math.max(compare.fullBarRates.a, compare.fullBarRates.b)"
          @plot-width="plotPx = $event"
          @min-height="minHeightPx = $event"
        />
      </div>
      <CompareMarks
        :plot-px="plotPx"
        :view="timeline.view"
        :aligned-ns="compare.alignNs[side]"
        :parts-ns="partsNs"
      />
    </div>
    <Teleport v-if="inspector && isActive && compare.panel === 'selected'" :to="inspector">
      <CursorInspector />
    </Teleport>
  </section>
</template>
