<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { formatTimestamp } from '../../src-main/api/index.ts';
import {
  describeOutages,
  describeViolatedRanges,
  formatOutageHeadline,
} from '../../src-main/explain/ranges/describe-ranges.ts';
import { describeRangeCounts } from '../../src-main/explain/ranges/range-states.ts';
import { defineCommands } from '../commands/registry.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import ProgressBar from '../components/ProgressBar.vue';
import RangeGrid from '../features/ranges/RangeGrid.vue';
import RangeLegend from '../features/ranges/RangeLegend.vue';
import RangeTable from '../features/ranges/RangeTable.vue';
import { useRangesStore } from '../features/ranges/ranges-store.ts';
import UnavailableChart from '../features/ranges/UnavailableChart.vue';
import { useCursorStore } from '../stores/cursor.ts';
import { useRunStore } from '../stores/run.ts';
import ErrorMessage from '../components/ErrorMessage.vue';
import { usePageParam } from '../stores/place/page-params.ts';

/** The Ranges view: all Raft groups of a run at the cursor, and how many were unavailable over time. */
const run = useRunStore();
const cursor = useCursorStore();
const ranges = useRangesStore();
const form = usePageParam('ranges', 'form', 'drawing', ['table']);
const shown = computed(() => {
  const { overview, outages, states } = ranges;
  return overview && outages && states && { overview, outages, states };
});
const problems = computed(() => run.info?.groups && describeViolatedRanges(run.info.groups).join(' '));

const dispose = defineCommands([
  {
    id: 'ranges.table',
    title: 'Ranges: switch between diagram and table',
    group: 'View',
    keys: ['T'],
    run: () => (form.value = form.value === 'drawing' ? 'table' : 'drawing'),
  },
  {
    id: 'ranges.peak',
    title: 'Ranges: go to the time with the most ranges in an outage',
    group: 'View',
    keys: [],
    when: () => Boolean(ranges.outages?.affected) || 'no range had an outage.',
    run: () => ranges.seek(ranges.outages?.peak.atNs ?? 0),
  },
]);
onUnmounted(() => {
  dispose();
  ranges.cancel();
});
</script>

<template>
  <div class="h-full overflow-y-auto bg-page" role="region" aria-label="Ranges" data-page-scroll>
    <ErrorMessage v-if="ranges.error" class="error-text m-6" :text="ranges.error" />
    <div
      v-else-if="shown"
      class="mx-auto flex h-full min-h-140 max-w-360 flex-col px-6 pt-4 max-sm:px-4"
      data-testid="ranges"
    >
      <header class="select-text">
        <h1 class="text-[1.375rem] leading-7 font-bold tracking-tight">
          {{ formatOutageHeadline(shown.outages, shown.overview.groups.length) }}
        </h1>
        <p class="mt-0.5 text-t2">
          {{ describeOutages(shown.outages).join(' ') }}
          <strong v-if="problems" class="font-semibold text-violation">{{ problems }}</strong>
        </p>
        <p v-if="ranges.obstacle" class="text-t2" data-testid="ranges-obstacle">{{ ranges.obstacle }}</p>
      </header>
      <div class="mt-2 flex min-h-8 items-center gap-3 max-sm:flex-wrap">
        <template v-if="ranges.opening">
          <p>Simulating the run again to record range {{ ranges.opening.group }}…</p>
          <ProgressBar :label="`Opening range ${ranges.opening.group}`" :share="ranges.opening.share" />
          <button type="button" class="link mr-auto" @click="ranges.cancel()">Cancel</button>
        </template>
        <h2 v-else class="mr-auto min-w-0 tabular-nums" data-testid="range-counts">
          <span class="font-semibold">At {{ formatTimestamp(cursor.atNs) }}:</span>
          {{ describeRangeCounts(shown.states) }}
        </h2>
        <CommandButton v-if="shown.outages.affected > 0" command="ranges.peak" hide-key class="button-bare">
          Go to the peak
        </CommandButton>
        <ChoiceRow
          v-model="form"
          label="Show the ranges as"
          bare
          :choices="[
            { value: 'drawing', label: 'Diagram' },
            { value: 'table', label: 'Table' },
          ]"
        />
      </div>
      <ErrorMessage v-if="ranges.problem" class="error-text my-1" :text="ranges.problem" />
      <RangeTable v-if="form === 'table'" v-bind="shown" class="min-h-0 flex-1" />
      <template v-else>
        <RangeLegend :overview="shown.overview" class="mb-1.5" />
        <RangeGrid :key="run.runId ?? ''" :overview="shown.overview" :states="shown.states" class="flex-1" />
      </template>
      <UnavailableChart
        :overview="shown.overview"
        :outages="shown.outages"
        :as-table="form === 'table'"
        class="h-[max(9rem,22%)] shrink-0"
      />
    </div>
    <div
      v-else-if="run.info && !run.info.groups"
      class="grid h-full place-content-center justify-items-center gap-3"
    >
      <p class="text-t2">This run has one Raft group, so it has no ranges to show.</p>
      <CommandButton command="go.summary" hide-key>Show the summary</CommandButton>
    </div>
  </div>
</template>
