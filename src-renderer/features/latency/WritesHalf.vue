<script setup lang="ts">
import { computed } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import {
  describeLatencyChart,
  describeThroughputChart,
} from '../../../src-main/explain/charts/describe-charts.ts';
import { listLegendEntries, type LegendEntry } from '../../components/charts/chart-style.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import ChartDataTable from '../../components/charts/ChartDataTable.vue';
import { buildOperationSeries } from '../../../src-main/explain/charts/operation-series.ts';
import TimeChart from '../../components/charts/TimeChart.vue';
import CommandButton from '../../components/CommandButton.vue';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { describeDetectionBound, describeMissingTimestamps } from './caveats.ts';
import LatencyDistribution from './LatencyDistribution.vue';
import LatencyMetrics from './LatencyMetrics.vue';
import { buildOperationsSql } from './trace-sql.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { usePanel } from '../../stores/panels.ts';
import { useRunStore } from '../../stores/run.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import type { LatencyData } from './latency-data.ts';
import { createTimeColumn } from './time-column.ts';

/** The Writes half of the Latency view: the latency of operations over time. Other charts open on request. */
const props = defineProps<{ data: LatencyData; asTable: boolean; file: string; sqlOf: string }>();
const run = useRunStore();
const cursor = useCursorStore();
const appearance = useAppearanceStore();

const showsThroughput = usePanel('latency.throughput');
const showsDistribution = usePanel('latency.distribution');
const showsBallots = usePanel('latency.elections');

const missingTimestamps = computed(() => describeMissingTimestamps(run.coverage));
const detectionBound = computed(() => describeDetectionBound(run.coverage));
const scale = computed(() => getDefaultTimeScale(run.info));

const ballotsTable = computed<ChartTable>(() => ({
  columns: [
    { name: 'proposer' },
    { name: 'chosen', read: formatCount },
    { name: 'preempted', read: formatCount },
  ],
  rows: (props.data.ballots ?? []).map(({ node, chosen, outbid }) => ({ cells: [node, chosen, outbid] })),
}));

const aboutBallots = computed(() => {
  const sum = (of: 'chosen' | 'outbid'): string =>
    formatCount((props.data.ballots ?? []).reduce((total, ballots) => total + ballots[of], 0));
  return `${sum('chosen')} chosen, ${sum('outbid')} preempted`;
});

const acknowledged = computed(
  () => `${pluralize(props.data.whole?.acknowledged ?? 0, 'operation')} acknowledged`,
);
const series = computed(() => buildOperationSeries(props.data.buckets, props.data.endNs));
const marks = computed(() => ({
  faults: props.data.faults,
  elections: props.data.elections,
  endNs: props.data.endNs,
  scale: scale.value,
}));
const bucketNs = computed(() => {
  const bucket = props.data.buckets[0];
  return bucket ? bucket.toNs - bucket.fromNs : 1e9;
});
const timeCaption = computed(() => ({ title: props.file, caveat: missingTimestamps.value }));
const latencyChart = computed(() =>
  describeLatencyChart(timeCaption.value, series.value, marks.value, appearance.tokens),
);
const latencyLegend = computed((): LegendEntry[] => [
  ...listLegendEntries(latencyChart.value),
  ...(props.data.elections.length > 0
    ? [{ name: 'leader elected', colour: appearance.tokens.colour.leader, form: 'mark' } as const]
    : []),
]);
const throughputChart = computed(() =>
  describeThroughputChart(timeCaption.value, series.value, marks.value, appearance.tokens),
);
const operationsTable = computed<ChartTable>(() => ({
  columns: [
    createTimeColumn('start', scale.value),
    ...['acknowledged', 'failed', 'unknown'].map((name) => ({ name, read: formatCount })),
    ...['p50 (ms)', 'p99 (ms)', 'longest (ms)'].map((name) => ({ name })),
  ],
  rows: props.data.buckets.map((row) => ({
    cells: [row.fromNs / 1e9, row.acknowledged, row.failed, row.unknown, row.p50Ms, row.p99Ms, row.maxMs],
    go: () => cursor.seek(row.fromNs),
  })),
}));
const throughputTable = computed<ChartTable>(() => ({
  columns: [
    createTimeColumn('start', scale.value),
    { name: 'acknowledged', read: formatCount },
    { name: 'operations per second' },
  ],
  rows: series.value.intervals.map(({ fromNs, acknowledged, perSecond }) => ({
    cells: [fromNs / 1e9, acknowledged, perSecond],
  })),
}));
const hasOperations = computed(
  () => (props.data.whole?.invoked ?? 0) + (props.data.whole?.acknowledged ?? 0) > 0,
);

function latencyTick(ms: number): string {
  const rounded = Number(ms.toPrecision(3));
  return rounded >= 1_000 ? `${rounded / 1_000} s` : `${rounded} ms`;
}
function rateTick(perSecond: number): string {
  return perSecond >= 10_000 ? `${Math.round(perSecond / 1_000)}k` : formatCount(perSecond);
}
</script>

<template>
  <p v-if="missingTimestamps" class="mb-3" role="note">{{ missingTimestamps }}</p>
  <LatencyMetrics class="mb-3" :data="data" />
  <p v-if="detectionBound && data.leaderless.length > 0" class="mb-2 max-w-4xl text-t2">
    {{ detectionBound }}
  </p>

  <ChartFrame
    v-if="hasOperations"
    class="h-64 grow"
    title="Operation latency over time"
    :about="`request to response, in intervals of ${formatDuration(bucketNs)}`"
    :legend="latencyLegend"
    :table="operationsTable"
    :as-table="asTable"
    :sql="buildOperationsSql(bucketNs)"
    :sql-of="sqlOf"
    :file="file"
    :figures="() => [latencyChart]"
  >
    <TimeChart
      label="Operation latency over time, p50 and p99. The values are available as a table."
      :chart="latencyChart"
      :format="latencyTick"
    />
  </ChartFrame>
  <p v-else class="mb-2 text-t2">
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

  <ChartFrame
    v-if="hasOperations"
    v-model:open="showsThroughput"
    class="border-t border-line"
    :class="showsThroughput && 'h-56'"
    title="Throughput"
    :about="
      showsThroughput
        ? `acknowledged operations per second, averaged over ${formatDuration(series.intervalNs)}`
        : acknowledged
    "
    :table="throughputTable"
    :as-table="asTable"
    :sql="buildOperationsSql(series.intervalNs)"
    :sql-of="sqlOf"
    :file="file"
    :figures="() => [throughputChart]"
  >
    <TimeChart
      label="Acknowledged operations per second over time. The values are available as a table."
      :chart="throughputChart"
      :format="rateTick"
    />
  </ChartFrame>
  <section v-if="ballotsTable.rows.length > 0" class="border-t border-line py-1.5" aria-label="Ballots">
    <div class="flex flex-wrap items-center gap-x-3">
      <DisclosureHeading v-model="showsBallots">Ballots</DisclosureHeading>
      <span class="text-t2">{{ aboutBallots }}</span>
    </div>
    <template v-if="showsBallots">
      <ChartDataTable class="max-w-md" label="Ballots" :table="ballotsTable" />
      <p class="my-2 text-t2">
        Each command takes one ballot, plus one more for each ballot that is preempted. The Timeline shows
        which ballot preempted which.
      </p>
    </template>
  </section>
  <LatencyDistribution
    v-model:open="showsDistribution"
    half="writes"
    class="border-t border-line"
    :data="data"
    :as-table="asTable"
    :file="file"
    :sql-of="sqlOf"
  />
</template>
