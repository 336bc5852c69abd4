<script setup lang="ts">
import { computed } from 'vue';
import { describeLatencyChart } from '../../../src-main/explain/charts/describe-charts.ts';
import { buildOperationSeries } from '../../../src-main/explain/charts/operation-series.ts';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import type { WritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import TimeChart from '../../components/charts/TimeChart.vue';
import CommandButton from '../../components/CommandButton.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { describeMissingTimestamps } from './caveats.ts';
import { useChosenWrite } from './chosen-write.ts';
import ChosenWrite from './ChosenWrite.vue';
import { hasOperations, type LatencyData } from './latency-data.ts';
import LatencyMetrics from './LatencyMetrics.vue';
import { createTimeColumn } from './time-column.ts';
import { buildOperationsSql } from './trace-sql.ts';
import WriteList from './WriteList.vue';
import WritesDetails from './WritesDetails.vue';

/** The Writes half of the Latency view: the latency of writes over time, or a list of a few, and the path of one of them. */
const props = defineProps<{
  data: LatencyData;
  answer: WritesAnswer | null;
  asTable: boolean;
  file: string;
  sqlOf: string;
}>();
const run = useRunStore();
const cursor = useCursorStore();
const appearance = useAppearanceStore();
const place = useWritesPlaceStore();

const range = computed(() => place.range ?? props.answer?.slowdown);
const {
  answer: story,
  error,
  isLoading,
  choosePoint,
} = useChosenWrite(
  () => props.data,
  () => range.value,
  () => props.answer?.tails.find(({ fromNs }) => fromNs === range.value?.fromNs)?.quantile ?? 0.5,
  () => props.answer?.typicalWrite ?? null,
);
const ring = computed(() => {
  const chosen = story.value?.operation;
  if (chosen?.outcome !== 'ok' || chosen.completedNs === null) return undefined;
  if (props.data.isMixed && chosen.call === 'get') return undefined;
  return { x: chosen.completedNs / 1e9, y: (chosen.completedNs - chosen.dueNs) / 1e6 };
});

const scale = computed(() => getDefaultTimeScale(run.info));
const title = computed(() => `${props.data.kinds.hasWrites ? 'Write' : 'Read'} latency over time`);
const caveat = computed(() => {
  const { hasReads, hasWrites, isPartial } = props.data.kinds;
  const omitted = isPartial ? 'reads, and the time ranges whose events were discarded' : 'reads';
  const subject = hasWrites ? `The chart leaves out ${omitted}.` : 'The chart shows reads.';
  return [describeMissingTimestamps(run.coverage), hasReads && subject].filter(Boolean).join(' ');
});
const bucketNs = computed(() => {
  const bucket = props.data.buckets[0];
  return bucket ? bucket.toNs - bucket.fromNs : 1e9;
});
/** An election before the first operation explains nothing in this chart. */
const elections = computed(() => {
  const firstNs = props.data.buckets.find(({ invoked }) => invoked > 0)?.toNs ?? 0;
  return props.data.elections.filter(({ electedNs }) => electedNs > firstNs);
});
const chart = computed(() =>
  describeLatencyChart(
    { title: props.file, caveat: caveat.value, kind: props.data.kinds.hasWrites ? 'write' : 'read' },
    buildOperationSeries(props.data.latencyBuckets, props.data.endNs),
    { ...props.data, elections: elections.value, scale: scale.value },
    appearance.tokens,
  ),
);
const table = computed<ChartTable>(() => ({
  columns: [
    createTimeColumn('start', scale.value),
    ...['acknowledged', 'failed', 'unknown'].map((name) => ({ name, read: formatCount })),
    ...['p50 (ms)', 'p99 (ms)', 'longest (ms)'].map((name) => ({ name })),
  ],
  rows: props.data.latencyBuckets.map((row) => ({
    cells: [row.fromNs / 1e9, row.acknowledged, row.failed, row.unknown, row.p50Ms, row.p99Ms, row.maxMs],
    go: () => {
      cursor.seek(row.fromNs);
      if (row.p50Ms !== null) void choosePoint({ line: 0, x: (row.fromNs + row.toNs) / 2e9, y: row.p50Ms });
    },
  })),
}));

function latencyTick(ms: number): string {
  const rounded = Number(ms.toPrecision(3));
  return rounded >= 1_000 ? `${rounded / 1_000} s` : `${rounded} ms`;
}
</script>

<template>
  <template v-if="hasOperations(data)">
    <template v-if="answer?.fates">
      <p class="mb-3 text-[0.875rem] text-t2">{{ answer.sentence }}</p>
      <WriteList :fates="answer.fates" :selected="story?.operation.id" />
    </template>
    <ChartFrame
      v-else
      :class="asTable && 'h-64'"
      :title="title"
      :table="table"
      :as-table="asTable"
      :sql="buildOperationsSql(bucketNs, data.isMixed)"
      :sql-of="sqlOf"
      :file="file"
      :figures="() => [chart]"
    >
      <template #heading>
        <p class="mb-1 min-h-9 flex-1 basis-60 text-[0.875rem] text-t2">
          {{ answer?.sentence }} <span v-if="caveat" role="note">{{ caveat }}</span>
        </p>
      </template>
      <template v-if="!asTable && elections.length > 0" #options>
        <span class="border-l border-leader pl-1.5 text-small leading-3 text-t3">leader elected</span>
      </template>
      <TimeChart
        :label="`${title}, p50 and p99. The values are available as a table.`"
        :chart="chart"
        :format="latencyTick"
        skips-start
        :ring="ring"
        @choose="choosePoint"
      />
    </ChartFrame>
    <div class="mt-1 min-h-56">
      <ErrorMessage v-if="error" class="error-text" :text="`Could not read the write: ${error}`" />
      <ChosenWrite v-else-if="story" :story="story" />
      <p v-else-if="place.write !== null && !isLoading" class="text-t2">
        The selected operation is not in this run. Click
        {{ answer?.fates ? 'a write' : 'a line of the chart' }} to select another.
      </p>
    </div>
    <WritesDetails :data="data" :range="range ?? null" :as-table="asTable" :file="file" :sql-of="sqlOf" />
  </template>
  <template v-else>
    <p class="mt-1.5 mb-4 text-t2">
      <template v-if="!run.hasClients"
        >This run does not record clients, so it has no operation latencies.</template
      >
      <template v-else-if="run.live">
        No client has sent an operation yet.
        <CommandButton command="workload.steady" hide-key class="button-primary ml-2"
          >Start a light workload</CommandButton
        >
      </template>
      <template v-else>No client sent an operation in this run.</template>
    </p>
    <p v-if="caveat" class="mb-3" role="note">{{ caveat }}</p>
    <LatencyMetrics :data="data" />
  </template>
</template>
