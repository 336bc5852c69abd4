<script setup lang="ts">
import { computed, nextTick, reactive, useTemplateRef } from 'vue';
import { formatDuration } from '../../../src-main/api/index.ts';
import { describeThroughputChart } from '../../../src-main/explain/charts/describe-charts.ts';
import { buildOperationSeries } from '../../../src-main/explain/charts/operation-series.ts';
import { getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartDataTable from '../../components/charts/ChartDataTable.vue';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import TimeChart from '../../components/charts/TimeChart.vue';
import DisclosureHeading from '../../components/DisclosureHeading.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { usePacedLoader } from '../../stores/paced-loader.ts';
import { usePanel } from '../../stores/panels.ts';
import type { TimeRange } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { describeMissingTimestamps } from './caveats.ts';
import type { LatencyData } from './latency-data.ts';
import LatencyDistribution from './LatencyDistribution.vue';
import LatencyMetrics from './LatencyMetrics.vue';
import { loadMeasuredClients } from './measured-clients.ts';
import SlowestWrites from './SlowestWrites.vue';
import { createTimeColumn } from './time-column.ts';
import { buildOperationsSql } from './trace-sql.ts';

/** The sections of the Writes half that open on request. Their headings share one row. */
const props = defineProps<{
  data: LatencyData;
  range: TimeRange | null;
  asTable: boolean;
  file: string;
  sqlOf: string;
}>();
const run = useRunStore();
const appearance = useAppearanceStore();
const sections = useTemplateRef('sections');

const isOpen = reactive({
  slowest: usePanel('latency.slowest'),
  throughput: usePanel('latency.throughput'),
  distribution: usePanel('latency.distribution'),
  ballots: usePanel('latency.elections'),
});
const headings = computed(() => [
  ...(props.data.kinds.hasWrites ? [['slowest', 'Typical against slowest writes'] as const] : []),
  ['throughput', 'Throughput'] as const,
  ['distribution', 'Distribution'] as const,
  ...(props.data.ballots?.length ? [['ballots', 'Ballots'] as const] : []),
]);
async function toggle(name: keyof typeof isOpen): Promise<void> {
  isOpen[name] = !isOpen[name];
  await nextTick();
  sections.value?.querySelector(`[data-section=${name}]`)?.scrollIntoView({ block: 'nearest' });
}

const { answer: clients, error } = usePacedLoader(
  () => (isOpen.distribution ? {} : null),
  () => loadMeasuredClients(run.query),
  { endNs: () => props.data.endNs, intervalMs: 0 },
);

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

const scale = computed(() => getDefaultTimeScale(run.info));
const series = computed(() => buildOperationSeries(props.data.buckets, props.data.endNs));
const throughputChart = computed(() =>
  describeThroughputChart(
    { title: props.file, caveat: describeMissingTimestamps(run.coverage) },
    series.value,
    { ...props.data, scale: scale.value },
    appearance.tokens,
  ),
);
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
function rateTick(perSecond: number): string {
  return perSecond >= 10_000 ? `${Math.round(perSecond / 1_000)}k` : formatCount(perSecond);
}
</script>

<template>
  <div class="my-2 flex flex-wrap gap-x-4">
    <DisclosureHeading
      v-for="[name, title] in headings"
      :key="name"
      class="!font-normal text-t2"
      :model-value="isOpen[name]"
      @update:model-value="toggle(name)"
      >{{ title }}</DisclosureHeading
    >
  </div>
  <div ref="sections" class="*:border-t *:border-line">
    <SlowestWrites
      v-if="isOpen.slowest && data.kinds.hasWrites"
      data-section="slowest"
      :end-ns="data.endNs"
      :range="range"
      :as-table="asTable"
    />
    <ChartFrame
      v-if="isOpen.throughput"
      data-section="throughput"
      class="h-72"
      title="Throughput"
      :about="`acknowledged ${data.isMixed ? 'reads and writes' : 'operations'} per second, averaged over ${formatDuration(series.intervalNs)}`"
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
    <div v-if="isOpen.distribution" data-section="distribution" class="min-h-104 pt-3">
      <ErrorMessage v-if="error" class="error-text" :text="`Could not read the latencies: ${error}`" />
      <template v-else-if="clients">
        <LatencyMetrics :data="{ ...data, clients }" />
        <LatencyDistribution
          half="writes"
          class="h-80"
          :data="{ ...data, clients }"
          :as-table="asTable"
          :file="file"
          :sql-of="sqlOf"
        />
      </template>
    </div>
    <section
      v-if="isOpen.ballots && data.ballots?.length"
      data-section="ballots"
      class="py-3"
      aria-label="Ballots"
    >
      <p class="mb-1 font-semibold">Ballots: {{ aboutBallots }}</p>
      <ChartDataTable class="max-w-md" label="Ballots" :table="ballotsTable" />
      <p class="my-2 text-t2">
        Each command takes one ballot, plus one more for each ballot that is preempted. The Timeline shows
        which ballot preempted which.
      </p>
    </section>
  </div>
</template>
