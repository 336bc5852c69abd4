<script setup lang="ts">
import { computed } from 'vue';
import { CONFIDENCE_BANDS_MAX, getMeasureCertainty, withUnit } from '../../../src-main/api/index.ts';
import { describeCdfChart, describeHistogram } from '../../../src-main/explain/charts/describe-charts.ts';
import { listLegendEntries } from '../../components/charts/chart-style.ts';
import type { ChartTable, TableCell } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import DistributionChart from '../../components/charts/DistributionChart.vue';
import type { DistributionMetric } from '../../../src-main/explain/charts/distribution-metrics.ts';
import {
  getMetricLabel,
  isLatencyMetric,
  DISTRIBUTION_METRICS,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useRunStore } from '../../stores/run.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { describeMeasuredTime } from '../../../src-main/explain/wording/describe-measures.ts';
import { useLocationStore } from '../places/location-store.ts';
import { describeDetectionBound, describeMissingTimestamps } from './caveats.ts';
import type { LatencyData } from './latency-data.ts';
import type { LatencyHalf } from './latency-half.ts';
import { findPeriodWithClosestDuration, useShowLatencySample } from './latency-samples.ts';
import { useOverlaidCurvesStore } from './overlay-store.ts';
import { measureDistribution, useRunLatencyCurves, type Percentile } from './run-distributions.ts';
import { buildDistributionSql } from './trace-sql.ts';
import { usePageParam } from '../../stores/place/page-params.ts';

/** The latency distribution of a run, optionally overlaid with other runs and published curves. */
const props = defineProps<{
  data: LatencyData;
  half: LatencyHalf;
  asTable: boolean;
  file: string;
  sqlOf: string;
}>();
/** Bind this for a chart that opens on request. */
const isOpen = defineModel<boolean | undefined>('open', { default: undefined });
const run = useRunStore();
const overlay = useOverlaidCurvesStore();
const place = useLocationStore();
const show = useShowLatencySample(() => props.data);

/** The confidence band of a smaller sample would fill the chart. */
const BAND_VALUES_MIN = 9;

const UNFINISHED: Partial<Record<DistributionMetric, [noun: string, fate: string]>> = {
  operation: ['write', 'got no answer'],
  read: ['read', 'got no answer'],
  leaderless: ['outage', 'never ended'],
};

const form = usePageParam('latency', 'form', 'cdf', ['cdf', 'histogram']);
const wanted = usePageParam('latency', 'metric', null);
/** The metrics of this half that the run has values for. */
const subjects = computed(() =>
  DISTRIBUTION_METRICS.map(({ value }) => value).filter((metric) => {
    if (isLatencyMetric(metric) !== (props.half === 'writes')) return false;
    const longest = measureDistribution(props.data, metric).curve.at(-1);
    if (longest === undefined) return false;
    // Without timestamps, the view still shows the order of events and says so.
    if (isLatencyMetric(metric) || run.coverage.times === 'none') return true;
    return (
      getMeasureCertainty(metric === 'election' ? 'leaderless' : metric, run.coverage, longest.value) !==
      'unknown'
    );
  }),
);
/** Published curves exist for only one metric. */
const overlaidMetric = computed(() => (overlay.curves.length > 0 ? 'election' : null));
const subject = computed<DistributionMetric>({
  get: () =>
    subjects.value.find((one) => one === (wanted.value ?? overlaidMetric.value)) ??
    subjects.value[0] ??
    'operation',
  set: (next) => (wanted.value = next),
});
const series = useRunLatencyCurves(
  () => props.data,
  () => subject.value,
);
const charts = computed(() => {
  const includesDetection = ['leaderless', 'election', 'detection'].includes(subject.value);
  const caveat =
    describeMissingTimestamps(run.coverage) ??
    (includesDetection ? describeDetectionBound(run.coverage) : undefined);
  const [noun, fate] = UNFINISHED[subject.value] ?? ['wait', 'never ended'];
  const bounds = series.value.flatMap(({ name, values, bounds: count }) => {
    const subset = `${formatCount(count)} of ${pluralize(values ?? 0, noun)}${series.value.length > 1 ? ` in “${name}”` : ''}`;
    return count === 0 ? [] : `${subset} ${fate}, so the fractions add up to less than 100%.`;
  });
  const measures =
    isLatencyMetric(subject.value) && series.value.length === 1 && props.data.clients?.measures;
  const measured = measures ? describeMeasuredTime(measures) : [];
  const caption = { title: props.file, caveat: [measured, caveat ?? [], bounds].flat().join(' ') };
  const quantity = withUnit(getMetricLabel(subject.value, run.words), 'ms');
  const hasBands =
    series.value.length <= CONFIDENCE_BANDS_MAX &&
    series.value.every(({ values }) => values === null || values >= BAND_VALUES_MIN);
  return {
    bounds,
    cdf: describeCdfChart(caption, quantity, series.value, hasBands),
    histogram: describeHistogram(caption, quantity, series.value),
  };
});
function markBound(percentile: Percentile | null): TableCell {
  if (percentile === null) return null;
  return percentile.isLowerBound ? { atLeast: percentile.ms } : percentile.ms;
}
const table = computed<ChartTable>(() => ({
  columns: [
    { name: 'curve' },
    { name: 'values', read: formatCount },
    { name: 'p50 ms' },
    { name: 'p99 ms' },
    { name: 'distance', read: (share) => share.toFixed(2) },
  ],
  rows: series.value.map(({ name, values, p50, p99, distance }, at) => ({
    cells: [name, values, markBound(p50), markBound(p99), distance],
    ...(at === 0 && p99?.isLowerBound === false ? { go: () => choose(0, p99.ms) } : {}),
  })),
}));

/** Navigates to the operation or election that took about `ms`, in the run whose curve was clicked. */
async function choose(at: number, ms: number): Promise<void> {
  const chosen = series.value[at];
  if (!chosen || chosen.published) return;
  if (!chosen.run) {
    await show(subject.value, ms);
    return;
  }
  const there = findPeriodWithClosestDuration(chosen.run, subject.value, ms);
  await place.go({
    runId: chosen.run.runId,
    view: there && !there.select ? 'timeline' : 'latency',
    ...there,
    params: { half: props.half },
  });
}
</script>

<template>
  <ChartFrame
    v-if="subjects.length > 0"
    v-model:open="isOpen"
    :class="isOpen && 'h-80'"
    title="Distribution"
    :about="isOpen === false ? 'CDF or histogram' : charts.bounds.join(' ')"
    :legend="listLegendEntries(charts[form])"
    :table="table"
    :as-table="asTable"
    :sql="buildDistributionSql(subject, data)"
    :sql-of="sqlOf"
    :file="`${file} ${subject}`"
    :figures="() => [charts[form], charts[form === 'cdf' ? 'histogram' : 'cdf']]"
  >
    <template #options>
      <select
        v-if="half === 'elections' || subjects.length > 1"
        v-model="subject"
        class="field"
        aria-label="Measure"
      >
        <option v-for="one in subjects" :key="one" :value="one">{{ getMetricLabel(one, run.words) }}</option>
      </select>
      <select v-if="!asTable" v-model="form" class="field" aria-label="Chart type">
        <option value="cdf">CDF</option>
        <option value="histogram">Histogram</option>
      </select>
      <CommandButton v-if="HAS_LAB" command="latency.overlay" hide-key class="button-bare text-t2"
        >Overlay…</CommandButton
      >
    </template>
    <DistributionChart
      :label="`Distribution of “${getMetricLabel(subject, run.words)}”: ${pluralize(series.length, 'curve')}. The values are available as a table.`"
      :chart="charts[form]"
      :is-labelled="series.length > 1"
      :has-pens="series.length > 1"
      unit="ms"
      @choose="choose"
    />
  </ChartFrame>
</template>
