<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue';
import { defineCommands } from '../commands/registry.ts';
import SplitHandle from '../components/SplitHandle.vue';
import WorkPane from '../components/WorkPane.vue';
import { useNotesStore } from '../features/notes/notes-store.ts';
import { useChecksStore } from '../features/checks/checks-store.ts';
import { useFollowedItemStore } from '../features/following/following-store.ts';
import { createImageCommands } from '../features/images/image-commands.ts';
import CursorInspector from '../features/inspector/CursorInspector.vue';
import { describeOmittedMessages } from '../features/timeline/omitted-messages.ts';
import LogsMatrix from '../features/timeline/LogsMatrix.vue';
import MarkLegend from '../features/timeline/MarkLegend.vue';
import { useTimelineDependencies } from '../features/timeline/scope.ts';
import { createTimelineCommands } from '../features/timeline/timeline-commands.ts';
import { useTimelineData } from '../features/timeline/timeline-data.ts';
import TimelineCanvas from '../features/timeline/TimelineCanvas.vue';
import TimelineTable from '../features/timeline/table/TimelineTable.vue';
import TimelineToolbar from '../features/timeline/TimelineToolbar.vue';
import { useCursorStore } from '../stores/cursor.ts';
import { useRunStore } from '../stores/run.ts';
import { useSettingsStore } from '../stores/settings.ts';
import { useTimelineFilterStore } from '../stores/timeline-filter.ts';
import { useTimelineStore } from '../stores/timeline.ts';
import { formatCount } from '../../src-main/explain/wording/format.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/**
 * The Timeline view: one lane per node with the messages between them, elections, faults, client operations,
 * and, on request, all logs at the cursor.
 */
const run = useRunStore();
const cursor = useCursorStore();
const settings = useSettingsStore();
const timeline = useTimelineStore();
watch(() => run.runId, timeline.appear, { immediate: true });
onUnmounted(timeline.leave);
const filter = useTimelineFilterStore();
const checks = useChecksStore();
const following = useFollowedItemStore();
const notes = useNotesStore();
const plotPx = ref(0);
const { data: asked, error } = useTimelineData(useTimelineDependencies(), plotPx);
/**
 * If the whole trace has been checked, show the violations from that check. It may find more than were
 * recorded during the run.
 */
const checked = computed(() =>
  asked.value === null || checks.check === null ? asked.value : { ...asked.value, findings: checks.findings },
);
const data = computed(() =>
  checked.value === null || timeline.standardError
    ? checked.value
    : { ...checked.value, marks: checked.value.marks.filter(({ kind }) => kind !== 'output') },
);

const LOGS = 'timeline-logs';
const LOGS_REM = { min: 6, max: 30, initial: 11 };
const logsOpen = computed(() => timeline.showsLogs && run.coverage.logs !== 'none');
const logsHeight = computed(() => {
  const rem = settings.sizes[LOGS] ?? LOGS_REM.initial;
  return `min(36%, ${Math.min(Math.max(rem, LOGS_REM.min), LOGS_REM.max)}rem)`;
});

/** A note that tells the user which events or messages are not drawn in full detail. */
const left = computed(() => {
  const { fromNs, toNs } = timeline.view;
  if (run.info?.forgotten.some((one) => one.fromNs < toNs && one.toNs > fromNs))
    return 'in pale time ranges, only the main events were kept';
  return (
    data.value &&
    describeOmittedMessages(
      data.value,
      timeline.view,
      timeline.arrangement,
      run.isOpaque ? null : run.words,
      run.info,
    )
  );
});
/** The number of matching messages and of all messages in the visible range. */
const passing = computed(() => {
  const given = data.value?.passing;
  return given && filter.active && !timeline.asTable
    ? `${formatCount(given.total)} of ${formatCount(given.all)}`
    : null;
});
const dispose = defineCommands([...createTimelineCommands(), ...createImageCommands('timeline')]);
onUnmounted(dispose);
</script>

<template>
  <WorkPane inspector-label="Inspector" :is-wanted="following.target !== null || notes.isListed">
    <template #toolbar>
      <TimelineToolbar :passing="passing" />
    </template>

    <div class="flex h-full min-h-0 flex-col">
      <ErrorMessage
        v-if="error"
        class="border-b border-line px-3.5 py-2"
        :text="`Could not read the run: ${error}`"
      />
      <div class="min-h-0 flex-1" :class="(logsOpen || timeline.showsLegend) && 'status-anchor'">
        <TimelineTable v-if="timeline.asTable" />
        <TimelineCanvas v-else :data="data" @plot-width="plotPx = $event" />
      </div>
      <p
        v-if="cursor.caption && !timeline.asTable"
        class="h-5 shrink-0 truncate px-4 font-semibold"
        :title="cursor.caption"
        data-testid="replay-caption"
      >
        {{ cursor.caption }}
      </p>
      <p
        v-else-if="!timeline.asTable"
        class="h-5 shrink-0 truncate px-4 text-right text-small text-t3"
        :title="left ?? undefined"
      >
        {{ left }}
      </p>
      <MarkLegend v-if="timeline.showsLegend && !timeline.asTable" />
      <SplitHandle
        v-if="logsOpen"
        :name="LOGS"
        :label="`Height of the ${run.words.logs.toLowerCase()}`"
        side="bottom"
        :min-rem="LOGS_REM.min"
        :max-rem="LOGS_REM.max"
        :initial-rem="LOGS_REM.initial"
      />
      <div v-if="logsOpen" class="shrink-0" :style="{ height: logsHeight }"><LogsMatrix /></div>
    </div>

    <template #inspector>
      <CursorInspector />
    </template>
  </WorkPane>
</template>
