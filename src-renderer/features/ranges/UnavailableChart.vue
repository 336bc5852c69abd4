<script setup lang="ts">
import { computed } from 'vue';
import { formatPercent } from '../../../src-main/api/index.ts';
import type { GroupOutages, GroupOverview } from '../../../src-main/api/index.ts';
import {
  describeUnavailableChart,
  UNAVAILABLE_SQL,
} from '../../../src-main/explain/ranges/unavailable-chart.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import TimeChart from '../../components/charts/TimeChart.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRangesStore } from './ranges-store.ts';

/** The share of the ranges that are unavailable, over time. */
const props = defineProps<{ overview: GroupOverview; outages: GroupOutages; asTable: boolean }>();
const run = useRunStore();
const ranges = useRangesStore();
const appearance = useAppearanceStore();

const chart = computed(() => describeUnavailableChart(props.overview, props.outages, appearance.tokens));
const table = computed((): ChartTable => ({
  columns: [
    { name: 'time_s', heading: 'From (s)', read: (seconds) => seconds.toFixed(3) },
    { name: 'unavailable', heading: 'Ranges in an outage', read: formatCount },
    { name: 'share', heading: 'Share', read: (share) => formatPercent(share) },
  ],
  rows: props.outages.steps.map(({ atNs, count }) => ({
    cells: [atNs / 1e9, count, count / props.overview.groups.length],
    go: () => ranges.seek(atNs),
  })),
}));
</script>

<template>
  <ChartFrame
    :title="chart.title"
    :table="table"
    :as-table="asTable"
    :sql="UNAVAILABLE_SQL"
    sql-of="the trace"
    :file="run.info?.title ?? 'run'"
    :figures="() => [chart]"
  >
    <TimeChart
      label="The share of ranges in an outage over time"
      :chart="chart"
      :fault-rows="1"
      :format="(percent) => `${Number(percent.toFixed(1))}%`"
    />
  </ChartFrame>
</template>
