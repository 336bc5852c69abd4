<script setup lang="ts">
import type { Chart, ChartDataset, ChartOptions } from 'chart.js';
import { computed } from 'vue';
import { formatMilliseconds, getSeriesDashes, type FigurePoint } from '../../../src-main/api/index.ts';
import type { ChartDescription, ChartSeries } from '../../../src-main/explain/charts/chart-description.ts';
import { formatMeasurement } from '../../../src-main/explain/wording/format.ts';
import { createAxis, createValueAxis } from './axes.ts';
import ChartCanvas from './ChartCanvas.vue';
import { useChartStyle } from './chart-style.ts';
import { drawCurveLabels, drawCurveMarkers } from './curve-labels.ts';

/** Overlaid CDFs or histograms. With `isLabelled`, each measured curve has its name written beside it. */
const props = defineProps<{
  label: string;
  chart: ChartDescription;
  unit: string;
  isLabelled: boolean;
  /** Gives each series the dashes and markers that it has in a figure. A published curve that belongs to a series is thin. */
  hasPens?: boolean;
}>();
/** `series` is the index of the clicked series, and `value` is the value at the clicked position. */
const emit = defineEmits<{ choose: [series: number, value: number] }>();

const look = useChartStyle();
/** A CDF with more points than this is drawn as a line instead of steps. */
const STEPS_MAX = 60;
const isCdf = computed(() => props.chart.kind === 'cdf');
/** The series, followed by the published curves that belong to them. */
const curves = computed((): ChartSeries[] => [
  ...props.chart.series.map((one) => ({ ...one, points: one.screenPoints ?? one.points })),
  ...props.chart.series.flatMap(({ name, label, colour, published: points = [] }) =>
    points.length === 0 ? [] : { name, label: `${label}, published`, colour, points, isInterpolated: true },
  ),
]);
const curveNames = computed(() =>
  curves.value.map(({ label, isInterpolated }) => (props.isLabelled && !isInterpolated ? label : null)),
);
const xAxis = computed(() => {
  const values = curves.value.flatMap(({ points, cutOff }) => points.map(({ x }) => x).concat(cutOff ?? []));
  return createValueAxis(look.value, values, props.unit, props.chart.scales?.x);
});

/** Converts fractions to percentages. */
function toPlaces(points: readonly FigurePoint[], key: 'y' | 'low' | 'high'): { x: number; y: number }[] {
  const places = points.map((point) => ({
    x: point.x,
    y: (point[key] ?? 0) * 100,
  }));
  // A CDF rises from zero. The last point of a histogram only ends the last bin.
  if (isCdf.value) return places[0] ? [{ x: places[0].x, y: 0 }, ...places] : [];
  return places.map(({ x }, at) => ({ x, y: places[Math.min(at, places.length - 2)]?.y ?? 0 }));
}

/** A lower bound is no step: the curve stays level up to it. */
function extendToCutOff({ points, cutOff }: ChartSeries): { x: number; y: number }[] {
  const places = toPlaces(points, 'y');
  if (cutOff === undefined) return places;
  const start = places.length > 0 ? places : [{ x: Math.max(0, xAxis.value.min), y: 0 }];
  return [...start, { x: cutOff, y: places.at(-1)?.y ?? 0 }];
}

function toCurve(series: ChartSeries, at: number): ChartDataset<'line'> {
  const { label, colour, points, isInterpolated, cutOff } = series;
  const data = extendToCutOff(series);
  const { scale } = look.value;
  const isSeries = at < props.chart.series.length;
  const dashes = props.hasPens && isSeries ? getSeriesDashes(at) : [];
  return {
    label,
    data,
    borderColor: colour,
    backgroundColor: isCdf.value ? colour : `${colour}26`,
    fill: !isCdf.value,
    stepped: isInterpolated || points.length > STEPS_MAX ? false : 'before',
    borderWidth: (isSeries ? 1.75 : 0.6) * scale,
    borderDash: dashes.map((length) => 2 * scale * length),
    pointRadius: 0,
    pointHitRadius: 6,
    ...(cutOff !== undefined && {
      pointRadius: data.map((_, index) => (index === data.length - 1 ? 5 * scale : 0)),
      pointStyle: 'triangle',
      pointRotation: 90,
      clip: false,
    }),
  };
}

/** Returns the two edges of the 95% confidence band of a series, if it has one. */
function toBand({ colour, points }: ChartSeries): ChartDataset<'line'>[] {
  if (points[0]?.low === undefined) return [];
  return (['low', 'high'] as const).map((key) => ({
    data: toPlaces(points, key),
    borderWidth: 0,
    pointRadius: 0,
    pointHitRadius: 0,
    stepped: points.length > STEPS_MAX ? false : 'before',
    backgroundColor: `${colour}24`,
    fill: key === 'high' ? '-1' : false,
    order: 1,
  }));
}
const data = computed(() => ({ datasets: [...curves.value.map(toCurve), ...curves.value.flatMap(toBand)] }));

function drawInFront(drawn: Chart): void {
  if (props.hasPens) drawCurveMarkers(drawn, props.chart.series.length, look.value);
  drawCurveLabels(drawn, curveNames.value, look.value);
}

/** Returns the centre of the histogram bin that starts at a point, or that the last point ends. */
function getBinCentre(curve: number, point: number): number {
  const { points = [] } = curves.value[curve] ?? {};
  const first = Math.min(point, points.length - 2);
  return ((points[first]?.x ?? 0) + (points[first + 1]?.x ?? 0)) / 2;
}

const options = computed((): ChartOptions<'line'> => ({
  parsing: false,
  normalized: true,
  interaction: { mode: 'nearest', axis: 'xy', intersect: false },
  onClick: ({ x }, [item], { scales }) => {
    // Published curves and confidence bands come after the series, and cannot be clicked.
    if (item && item.datasetIndex < props.chart.series.length && x !== null)
      emit('choose', item.datasetIndex, Number(scales['x']?.getValueForPixel(x)));
  },
  layout: { padding: { right: 10 * look.value.scale, top: 4 * look.value.scale } },
  scales: {
    x: xAxis.value,
    y: createAxis(look.value, {
      min: 0,
      ...(isCdf.value && { max: 100 }),
      ticks: {
        ...(isCdf.value ? { stepSize: 25 } : { maxTicksLimit: 5 }),
        callback: (value) => `${Number(Number(value).toPrecision(3))}%`,
      },
    }),
  },
  plugins: {
    tooltip: {
      filter: ({ datasetIndex }) => datasetIndex < curves.value.length,
      callbacks: {
        title: ([item]) => item?.dataset.label ?? '',
        label: ({ parsed, datasetIndex, dataIndex }) => {
          const x = isCdf.value ? (parsed.x ?? 0) : getBinCentre(datasetIndex, dataIndex);
          const amount =
            props.unit === 'ms' ? formatMilliseconds(x) : `${formatMeasurement(x)} ${props.unit}`;
          return `${(parsed.y ?? 0).toFixed(1)}% ${isCdf.value ? 'are at most' : 'around'} ${amount}`;
        },
      },
    },
  },
}));
</script>

<template>
  <ChartCanvas type="line" :label="label" :data="data" :options="options" :in-front="drawInFront" />
</template>
