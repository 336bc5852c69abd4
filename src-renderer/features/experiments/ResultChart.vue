<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed } from 'vue';
import {
  formatGridPointTitle,
  cdfFromValues,
  CONFIDENCE_BANDS_MAX,
  formatPercent,
  formatPValue,
  formatSystems,
  formatUnansweredShare,
  withUnit,
  formatMeasureValue,
} from '../../../src-main/api/index.ts';
import type { Figure } from '../../../src-main/api/index.ts';
import BoxChart from '../../components/charts/BoxChart.vue';
import { computeBoxPlot } from '../../../src-main/explain/charts/box-plot.ts';
import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { describeHistogram } from '../../../src-main/explain/charts/describe-charts.ts';
import type { LegendEntry } from '../../components/charts/chart-style.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import ChartFrame from '../../components/charts/ChartFrame.vue';
import DistributionChart from '../../components/charts/DistributionChart.vue';
import FigureChart from '../../components/charts/FigureChart.vue';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useBridge } from '../../stores/bridge.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import FigureAxes from './figure/FigureAxes.vue';
import { useExperimentResultsStore } from './outcome-store.ts';
import { useGridPointColours } from './point-colours.ts';
import { buildTrialsTable } from './trials-table.ts';
import { formatGridPointName, nameColumn } from './grid-points.ts';
import { buildBoxPlotSql, buildDistributionsSql, RESULTS_FILE } from './results-sql.ts';

/** The main chart of an experiment: the distributions of its configurations, and any published curves. */
defineProps<{ asTable: boolean; isMain: boolean }>();
/** The user has clicked near `value` on the curve or box of a configuration. */
const emit = defineEmits<{ choose: [point: number, value: number] }>();
const store = useExperimentResultsStore();
const colourOf = useGridPointColours();
const appearance = useAppearanceStore();
const bridge = useBridge();
const chart = useExperimentFigureStore();
const { form, figure, shownPoints, showsPublished } = storeToRefs(chart);

const forms = computed(
  () =>
    [
      ...(chart.parameter ? [{ value: 'parameter', label: `By ${chart.xAxis}` } as const] : []),
      { value: 'cdf', label: 'CDF' },
      { value: 'histogram', label: 'Histogram' },
      { value: 'boxes', label: 'Box plots' },
    ] as const,
);
const hasPublished = computed(
  () =>
    form.value !== 'parameter' &&
    store.isFirstMeasure &&
    store.points.some((point) => point.published !== null),
);
const measures = computed(() => store.outcome?.measures ?? []);
const title = computed(() => store.measureTitle);
const file = computed(() => store.outcome?.title ?? 'experiment');

const legendTitle = computed(() => chart.build('cdf')?.legendTitle ?? '');
const histogram = computed(() => {
  const curves = shownPoints.value.map((point) => {
    const rows = store.rowsByPoint.get(point.point) ?? [];
    const values = rows.flatMap(({ value, open }) => (value === null || open ? [] : [value]));
    const curve = cdfFromValues(values, rows.filter(({ open }) => open).length);
    return {
      name: formatGridPointTitle(point),
      colour: colourOf(point.point) ?? '',
      curve,
      values: rows.filter(({ value, open }) => value !== null || open).length,
    };
  });
  const published = (showsPublished.value && store.isFirstMeasure ? shownPoints.value : []).map((point) => ({
    name: 'published',
    colour: '',
    curve: point.published?.quantiles ?? [],
    values: null,
  }));
  const hasOpen = shownPoints.value.some(({ point }) =>
    store.rowsByPoint.get(point)?.some(({ open }) => open),
  );
  const omitted = store.measured?.latency ? 'Lower bounds' : 'Trials that timed out';
  const notes = [
    ...(store.outcome?.clientNotes[store.measure] ?? []),
    ...(store.outcome?.limits[store.measure] ?? []).map(({ text }) => text),
    ...(hasOpen ? [`${omitted} are in no bin.`] : []),
  ];
  const caption = {
    title: file.value,
    caveat: notes.join(' ') || undefined,
  };
  return {
    ...describeHistogram(caption, withUnit(title.value, store.unit), [...curves, ...published]),
    legendTitle: legendTitle.value,
  };
});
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
  // The chart against a parameter draws its own legend.
  if (form.value === 'parameter') return [];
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
/** The export file name. If only a few configurations are visible, it includes their names. */
const fileOfShown = computed(() => {
  const names = shownPoints.value.map(formatGridPointName).filter((name) => !file.value.includes(name));
  return names.length > 0 && names.length <= CONFIDENCE_BANDS_MAX
    ? `${file.value} ${names.join(' ')}`
    : file.value;
});

/** Returns the figures that the export dialog offers. It opens on the first, which is the chart on screen. */
function listFigures(): Figure[] {
  const kinds = new Set([form.value, ...forms.value.map(({ value }) => value)]);
  return [...kinds].flatMap((kind) => (kind === 'histogram' ? histogram.value : (chart.build(kind) ?? [])));
}

const boxes = computed(() =>
  store.points.flatMap((point) => {
    const rows = store.rowsByPoint.get(point.point) ?? [];
    const values = rows.map(({ value, open }) => (open ? Infinity : value));
    const box = computeBoxPlot(values);
    const least = computeBoxPlot(rows.map(({ value }) => value));
    if (box === null || least === null) return [];
    const quantiles = showsPublished.value && store.isFirstMeasure ? point.published?.quantiles : undefined;
    const [quarter, median, threeQuarters] = [0.25, 0.5, 0.75].map(
      (share) => quantiles?.find((one) => one.share === share)?.value,
    );
    const isKnown = quarter !== undefined && median !== undefined && threeQuarters !== undefined;
    return [
      {
        point: point.point,
        name: formatGridPointName(point),
        colour: colourOf(point.point) ?? appearance.tokens.colour.down,
        box,
        least,
        outliers: box.outliers.map((at) => values[at] ?? 0),
        open: rows.filter(({ open }) => open).length,
        published: isKnown ? { quarter, median, threeQuarters } : null,
      },
    ];
  }),
);

const table = computed<ChartTable>(() => {
  const quantiles = store.outcome?.quantiles ?? [];
  const names = Object.keys(store.points[0]?.rates ?? {});
  const reference = store.points.find(({ point }) => point === store.reference);
  const hasSystems = store.outcome?.systems !== undefined;
  const latency = store.measured?.latency;
  const hasOverload = store.points.some(({ overload }) => overload);
  const hasParts = store.points.some(({ figures }) => figures[store.measure]?.latencyParts);
  const than = reference === undefined ? '' : formatGridPointName(reference);
  return {
    columns: [
      { name: Object.keys(store.points[0]?.labels ?? {}).join(' · ') || 'point' },
      { name: 'trials', read: formatCount },
      ...quantiles.flatMap((one) =>
        [`p${one}`, `p${one} lower bound`, `p${one} upper bound`].map((name) => ({
          name,
          read: formatMeasureValue,
        })),
      ),
      ...['max', 'mean'].map((name) => ({ name, read: formatMeasureValue })),
      ...names.map((name) => ({ ...nameColumn(name), read: formatPercent })),
      { name: 'max CDF gap to published curve', read: (share) => share.toFixed(3) },
      ...(reference === undefined
        ? []
        : [
            { name: `larger than ${than}`, read: formatPercent },
            { name: 'p (Mann–Whitney)', read: formatPValue },
            { name: `max CDF gap to ${than}`, read: (share: number) => share.toFixed(3) },
            { name: 'p (Kolmogorov–Smirnov)', read: formatPValue },
          ]),
      { name: 'timed out', read: formatCount },
      { name: 'timer delay (ms)' },
      ...(hasSystems ? [{ name: 'ran on' }] : []),
      ...(latency ? [{ name: `unanswered ${latency.of}s`, read: formatUnansweredShare }] : []),
      ...(hasOverload ? ['overloaded trials', 'operations due', 'operations sent'] : []).map((name) => ({
        name,
        read: formatCount,
      })),
      ...(hasParts ? ['waiting for a free client', "cluster's answer"] : []).map((name) => ({
        name,
        read: formatMeasureValue,
      })),
    ],
    rows: store.points.map((point) => {
      const found = point.figures[store.measure];
      const { larger = null, largerP = null, distance = null, distanceP = null } = found?.comparison ?? {};
      return {
        cells: [
          formatGridPointName(point),
          point.trials,
          ...quantiles.flatMap((one) => {
            const { from = null, to = null } = found?.intervals[`p${one}`] ?? {};
            return [found?.quantiles[`p${one}`] ?? null, from, to];
          }),
          found?.max ?? null,
          found?.mean ?? null,
          ...names.map((name) => point.rates[name] ?? null),
          point.ksDistance,
          ...(reference === undefined ? [] : [larger, largerP, distance, distanceP]),
          point.censored,
          point.noise?.timerLateMsP50 ?? null,
          ...(hasSystems ? [formatSystems([point.system])] : []),
          ...(latency ? [found?.unansweredShare ?? null] : []),
          ...(hasOverload
            ? [point.overload?.trials ?? 0, point.overload?.due ?? null, point.overload?.sent ?? null]
            : []),
          ...(hasParts ? [found?.latencyParts?.queuedMs ?? null, found?.latencyParts?.answerMs ?? null] : []),
        ],
        go: () => store.choose(point.point),
      };
    }),
  };
});

const about = computed(() => {
  const hasCurves = form.value === 'cdf' || form.value === 'histogram';
  const [shown, all] = [shownPoints.value.length, store.points.length];
  return hasCurves && shown < all ? `${shown} of ${all} configurations` : '';
});

function chooseValue(at: number, value: number): void {
  const chosen = shownPoints.value[at];
  if (chosen) emit('choose', chosen.point, value);
}
function chooseBox(at: number, outlier: number | null): void {
  const row = boxes.value[at];
  if (!row) return;
  const value = outlier === null ? undefined : row.outliers[outlier];
  if (value === undefined) store.choose(row.point);
  else emit('choose', row.point, value);
}
</script>

<template>
  <ChartFrame
    :is-main="isMain"
    :about="about"
    :title="title"
    :legend="legend"
    :legend-title="form === 'cdf' || form === 'histogram' ? distribution.legendTitle : undefined"
    :table="table"
    :as-table="asTable"
    :sql="
      form === 'boxes' || form === 'parameter'
        ? buildBoxPlotSql(store.measure, form === 'parameter' ? chart.statistic : undefined)
        : buildDistributionsSql(store.measure)
    "
    :sql-of="RESULTS_FILE"
    :file="fileOfShown"
    :figures="listFigures"
    :raw="() => buildTrialsTable(bridge, store.outcome)"
  >
    <template #options>
      <select
        v-if="measures.length > 1"
        v-model="chart.measure"
        class="field max-w-56 truncate"
        aria-label="Metric"
      >
        <option v-for="one in measures" :key="one.id" :value="one.id">{{ one.title }}</option>
      </select>
      <select v-if="!asTable" v-model="form" class="field" aria-label="Chart type">
        <option v-for="one in forms" :key="one.value" :value="one.value">{{ one.label }}</option>
      </select>
      <label v-if="hasPublished && !asTable" class="flex cursor-pointer items-center gap-1.5 text-t2">
        <input v-model="showsPublished" type="checkbox" /> Published curves
      </label>
    </template>
    <template v-if="form === 'parameter'"
      ><FigureChart
        v-if="figure"
        :figure="figure"
        :label="`${title} against ${figure.xLabel}. ${figure.note} The table view lists the values.`"
    /></template>
    <BoxChart
      v-else-if="form === 'boxes'"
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
    <template #footer><FigureAxes /></template>
  </ChartFrame>
</template>
