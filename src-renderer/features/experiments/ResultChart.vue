<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed } from 'vue';
import {
  createSample,
  formatPointValues,
  listLowestValues,
  type ExperimentResults,
} from '../../../src-main/api/index.ts';
import BoxChart from '../../components/charts/BoxChart.vue';
import { computeBoxPlot } from '../../../src-main/explain/charts/box-plot.ts';
import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import type { LegendEntry } from '../../components/charts/chart-style.ts';
import ChartDataTable from '../../components/charts/ChartDataTable.vue';
import ChartLegend from '../../components/charts/ChartLegend.vue';
import DistributionChart from '../../components/charts/DistributionChart.vue';
import FigureChart from '../../components/charts/FigureChart.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import { useHistogram } from './figure/histogram.ts';
import { useExperimentResultsStore } from './outcome-store.ts';
import { useGridPointColours } from './point-colours.ts';
import { buildStatisticsTable } from './statistics-table.ts';

/** The main chart of an experiment, or its table. */
defineProps<{ results: ExperimentResults; asTable: boolean }>();
/** The user has chosen a configuration, or has clicked near `value` on its curve or box. */
const emit = defineEmits<{ choose: [point: number, value?: number] }>();
const store = useExperimentResultsStore();
const colourOf = useGridPointColours();
const appearance = useAppearanceStore();
const chart = useExperimentFigureStore();
const { form, figure, shownPoints, showsPublished } = storeToRefs(chart);

const histogram = useHistogram();
const title = computed(() => store.measureTitle);

/** The CDF or the histogram, with one series for each of `shownPoints`. */
const distribution = computed((): ChartDescription => {
  const cdf = figure.value;
  if (cdf?.kind !== 'cdf') return histogram.value;
  const colours = shownPoints.value.map(({ point }) => colourOf(point));
  return {
    ...cdf,
    series: cdf.series.map((one, at) => ({ ...one, label: one.name, colour: colours[at] ?? '' })),
  };
});
const legend = computed((): LegendEntry[] => {
  const { t2 } = appearance.tokens.colour;
  if (form.value === 'boxes')
    return showsPublished.value && boxes.value.some(({ published }) => published !== null)
      ? [{ name: 'published quartiles and median', colour: t2, form: 'dashed' }]
      : [];
  const { series } = distribution.value;
  const isPublished = series.some(({ published = [] }) => published.length > 0);
  const hasBands = series.some(({ points }) => points[0]?.low !== undefined);
  return [
    ...series.map(({ label: name, colour }, pen): LegendEntry => ({ name, colour, form: 'line', pen })),
    ...(isPublished ? [{ name: 'published', colour: t2, form: 'faint' } as const] : []),
    ...(hasBands ? [{ name: '95% confidence', colour: t2, form: 'band' } as const] : []),
  ];
});

const boxes = computed(() =>
  store.points.flatMap((point) => {
    const sample = store.readSample(point.point);
    const box = computeBoxPlot(sample);
    const least = computeBoxPlot(createSample(listLowestValues(sample)));
    if (box === null || least === null) return [];
    const quantiles = showsPublished.value && store.isFirstMeasure ? point.published?.quantiles : undefined;
    const [quarter, median, threeQuarters] = [0.25, 0.5, 0.75].map(
      (share) => quantiles?.find((one) => one.share === share)?.value,
    );
    const isKnown = quarter !== undefined && median !== undefined && threeQuarters !== undefined;
    return [
      {
        point: point.point,
        name: formatPointValues(point),
        colour: colourOf(point.point) ?? appearance.tokens.colour.down,
        box,
        least,
        open: sample.bounds.length,
        published: isKnown ? { quarter, median, threeQuarters } : null,
      },
    ];
  }),
);

const heading = computed(() => {
  const [shown, all] = [shownPoints.value.length, store.points.length];
  return chart.hasCurves && shown < all ? `${title.value}, ${shown} of ${all} configurations` : title.value;
});

function chooseValue(at: number, value: number): void {
  const chosen = shownPoints.value[at];
  if (chosen) emit('choose', chosen.point, value);
}
function chooseBox(at: number, outlier: number | null): void {
  const row = boxes.value[at];
  if (!row) return;
  emit('choose', row.point, outlier === null ? undefined : row.box.outliers[outlier]);
}
function namePoint(index: number): string {
  const point = store.points.find((one) => one.point === index);
  return point && store.points.length > 1
    ? `Show the trials of ${formatPointValues(point)}`
    : 'Show the trials';
}
</script>

<template>
  <section class="flex min-w-0 flex-col" :aria-label="title">
    <template v-if="asTable">
      <p class="pt-1 text-t2">{{ title }}</p>
      <ChartDataTable
        class="min-h-0 flex-1"
        :label="title"
        :table="buildStatisticsTable(results, store.measure, (point) => emit('choose', point))"
      />
    </template>
    <FigureChart
      v-else-if="figure?.kind === 'parameter'"
      :figure="figure"
      :label="`${figure.yLabel}${figure.xLabel && ` against ${figure.xLabel}`}. ${figure.note} The table view lists the values.`"
      :name-point="namePoint"
      @choose="emit('choose', $event)"
    />
    <template v-else>
      <p class="pt-1 text-t2">{{ heading }}</p>
      <ChartLegend
        v-if="legend.length > 0"
        :entries="legend"
        :title="chart.hasCurves ? distribution.legendTitle : undefined"
      />
      <div class="min-h-0 flex-1">
        <BoxChart
          v-if="form === 'boxes'"
          :label="`${title}: box plots for ${pluralize(boxes.length, 'configuration')}. The table view lists the values.`"
          :rows="boxes"
          :scale="figure?.scales?.x"
          :unit="store.unit"
          @choose="chooseBox"
        />
        <DistributionChart
          v-else
          :label="`${title}: distributions for ${pluralize(shownPoints.length, 'configuration')}. The table view lists the values.`"
          :chart="distribution"
          is-labelled
          has-pens
          :unit="store.unit"
          @choose="chooseValue"
        />
      </div>
    </template>
  </section>
</template>
