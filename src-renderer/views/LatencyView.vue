<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { formatFailoverHeadline } from '../../src-main/explain/elections/failover-headline.ts';
import { defineCommands, type CommandDefinition } from '../commands/registry.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import ErrorMessage from '../components/ErrorMessage.vue';
import WorkPane from '../components/WorkPane.vue';
import CursorInspector from '../features/inspector/CursorInspector.vue';
import ElectionsHalf from '../features/latency/ElectionsHalf.vue';
import { hasOperations, useLatencyData } from '../features/latency/latency-data.ts';
import { HALVES, useLatencyHalf } from '../features/latency/latency-half.ts';
import { useOverlaidCurvesStore } from '../features/latency/overlay-store.ts';
import OverlayDialog from '../features/latency/OverlayDialog.vue';
import { useWritesAnswer } from '../features/latency/writes-answer.ts';
import WritesHalf from '../features/latency/WritesHalf.vue';
import { usePanel } from '../stores/panels.ts';
import { useRunStore } from '../stores/run.ts';

/** The Latency view. One half shows how long elections took, and the other how long operations took. */
const run = useRunStore();
const overlay = useOverlaidCurvesStore();
const { data, error: dataError } = useLatencyData();
const half = useLatencyHalf(() => data.value);
const { answer, error: answerError } = useWritesAnswer(() => (half.value === 'writes' ? data.value : null));
const error = computed(() => dataError.value ?? answerError.value);
const headline = computed(() => {
  if (data.value === null) return undefined;
  if (half.value === 'elections') return formatFailoverHeadline(data.value.failovers, run.coverage, run.live);
  return hasOperations(data.value) ? answer.value?.headline : 'No writes are recorded';
});

const asTable = usePanel('latency.tables');
const showsDistribution = usePanel('latency.distribution');
const file = computed(() => run.summary?.title ?? run.info?.title ?? 'run');
const FAILOVER_DEFINITION = 'A failover lasts from the loss of a leader until a new leader can serve writes.';
const OF = 'this run’s trace file (Share saves it as .qlab)';

const dispose = defineCommands([
  ...HALVES.map(({ value }): CommandDefinition => ({
    id: `latency.${value}`,
    title: `Latency: show ${value}`,
    group: 'View',
    keys: [],
    when: () => run.words.isLed,
    run: () => (half.value = value),
  })),
  {
    id: 'latency.table',
    title: 'Latency: switch between charts and tables',
    group: 'View',
    keys: ['T'],
    menu: 'Show as tables',
    isOn: () => asTable.value,
    run: () => (asTable.value = !asTable.value),
  },
  {
    id: 'latency.overlay',
    title: 'Latency: overlay other runs or published curves…',
    group: 'View',
    keys: ['Shift+Y'],
    needsLab: true,
    run: () => {
      if (half.value === 'writes') showsDistribution.value = true;
      return overlay.open();
    },
  },
]);
onUnmounted(dispose);
</script>

<template>
  <WorkPane inspector-label="Inspector">
    <div class="h-full overflow-y-auto bg-page outline-none" data-page-scroll tabindex="-1">
      <div
        class="@container mx-auto flex min-h-full max-w-282 flex-col px-6 pt-5 max-sm:px-4 pb-1 *:shrink-0"
      >
        <ErrorMessage v-if="error" class="error-text mb-3" :text="`Could not read the run: ${error}`" />
        <p v-if="data === null" class="text-t2">Reading the run…</p>
        <template v-else>
          <div class="flex min-h-8 items-start justify-between gap-4">
            <h1
              v-if="headline"
              :title="half === 'elections' ? FAILOVER_DEFINITION : undefined"
              class="text-large leading-8 font-bold tracking-tight text-balance @2xl:text-[1.625rem]"
            >
              {{ headline }}
            </h1>
            <ChoiceRow
              v-if="run.words.isLed"
              v-model="half"
              class="ml-auto h-8 shrink-0"
              label="Elections or writes"
              bare
              :choices="HALVES"
            />
          </div>
          <ElectionsHalf
            v-if="half === 'elections'"
            :data="data"
            :as-table="asTable"
            :file="file"
            :sql-of="OF"
          />
          <WritesHalf v-else :answer="answer" :data="data" :as-table="asTable" :file="file" :sql-of="OF" />
        </template>
      </div>
    </div>
    <OverlayDialog />

    <template #inspector><CursorInspector /></template>
  </WorkPane>
</template>
