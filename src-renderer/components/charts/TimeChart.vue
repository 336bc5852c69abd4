<script setup lang="ts">
import type { Chart, ChartData, ChartOptions, Scale } from 'chart.js';
import { computed, shallowRef } from 'vue';
import type { TimeChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { computePowerOfTenRange, decadeOf } from '../../../src-main/explain/charts/curves.ts';
import { isIsolatedDataPoint } from '../../../src-main/explain/charts/operation-series.ts';
import { formatRunTime, getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { chooseTicks } from '../../../src-main/explain/drawing/ticks.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { drawAnnotations, LABEL_ROW_PX, layOutLabels } from './annotations.ts';
import { createAxis, ROUND_DIGITS } from './axes.ts';
import ChartCanvas from './ChartCanvas.vue';
import { useChartStyle } from './chart-style.ts';
import type { FaultLabel } from './fault-labels.ts';

/**
 * A time-series chart of a run, with faults and elections in the background and the playback cursor on top.
 * Clicking the chart moves the cursor.
 */
const props = defineProps<{
  label: string;
  chart: TimeChartDescription;
  format: (value: number) => string;
}>();

const run = useRunStore();
const cursor = useCursorStore();
const look = useChartStyle();
/** The position of the plot area within the canvas, updated after each layout. */
const plot = shallowRef({ left: 0, width: 0, top: 0, height: 0, toNs: 1 });
const faultLabels = shallowRef<readonly FaultLabel[]>([]);
const labelRows = computed(() => Math.max(1, ...faultLabels.value.map(({ row }) => row + 1)));
const AXIS_PX = 56;
let tickLabels = new Map<number, string>();

const data = computed((): ChartData<'line'> => ({
  datasets: props.chart.series.map(({ label, colour, points: coarse, screenPoints: points = coarse }) => ({
    label,
    data: [...points],
    borderColor: colour,
    backgroundColor: colour,
    borderWidth: 1.5 * look.value.scale,
    borderJoinStyle: 'round',
    pointRadius: points.map((_, at) => (isIsolatedDataPoint(points, at) ? 1.5 * look.value.scale : 0)),
    pointHitRadius: 0,
  })),
}));

function placeTimeTicks(axis: Scale): void {
  const ticks = chooseTicks(
    { fromNs: 0, toNs: axis.max * 1e9 },
    Math.max(axis.width / look.value.scale, 100),
    getDefaultTimeScale(run.info),
  );
  tickLabels = new Map(ticks.map(({ atNs, label }) => [atNs / 1e9, label]));
  axis.ticks = ticks.map(({ atNs }) => ({ value: atNs / 1e9 }));
}

/** A logarithmic axis labels only the powers of ten, unless it spans only one decade. */
function formatValueTick(this: Scale, value: number | string): string {
  const digit = Math.round(Number(value) / decadeOf(Number(value)));
  const isRound = digit === 1 || (this.max / this.min < 11 && ROUND_DIGITS.has(digit));
  return isRound || this.type === 'linear' ? props.format(Number(value)) : '';
}

const options = computed((): ChartOptions<'line'> => {
  const { scale } = look.value;
  const { series, end, allowsLogScale } = props.chart;
  const values = series.flatMap(({ points }) => points.map(({ y }) => y));
  return {
    parsing: false,
    normalized: true,
    interaction: { mode: 'nearest', axis: 'x', intersect: false },
    onClick: (event) => {
      const { left, width, toNs } = plot.value;
      if (event.x === null || width <= 0) return;
      cursor.pause();
      cursor.seek((Math.min(Math.max(event.x - left, 0), width) / width) * toNs);
    },
    // The top padding leaves room for the fault labels.
    layout: { padding: { right: 8 * scale, top: (labelRows.value * LABEL_ROW_PX + 2) * scale } },
    scales: {
      x: createAxis(look.value, {
        type: 'linear',
        min: 0,
        max: Math.max(end, 0.001),
        ticks: { maxRotation: 0, autoSkip: false, callback: (value) => tickLabels.get(Number(value)) ?? '' },
        afterBuildTicks: placeTimeTicks,
      }),
      y: createAxis(look.value, {
        ...(allowsLogScale
          ? { type: 'logarithmic', ...computePowerOfTenRange(values) }
          : { beginAtZero: true }),
        afterFit: (axis) => (axis.width = AXIS_PX * scale),
        ticks: { maxTicksLimit: allowsLogScale ? 9 : 5, callback: formatValueTick },
      }),
    },
    plugins: {
      tooltip: {
        callbacks: {
          title: (items) => formatRunTime(run.info, (items[0]?.parsed.x ?? 0) * 1e9),
          label: ({ dataset, parsed: { y } }) =>
            `${dataset.label ?? ''} ${y === null ? '–' : props.format(y)}`,
        },
      },
    },
  };
});

function placePlot(drawn: Chart): void {
  const { left, top, width, height } = drawn.chartArea;
  faultLabels.value = layOutLabels(drawn, props.chart, look.value);
  plot.value = { left, top, width, height, toNs: (drawn.scales['x']?.max ?? 0) * 1e9 };
}
const cursorLine = computed(() => {
  const { left, width, top, height, toNs } = plot.value;
  const share = Math.min(Math.max(cursor.atNs / Math.max(toNs, 1), 0), 1);
  return {
    transform: `translateX(${left + share * width}px)`,
    top: `${top}px`,
    height: `${height}px`,
  };
});
</script>

<template>
  <ChartCanvas
    type="line"
    :label="label"
    :data="data"
    :options="options"
    :behind="(drawn) => drawAnnotations(drawn, chart, faultLabels, look)"
    @layout="placePlot"
  >
    <div
      class="pointer-events-none absolute left-0 w-px bg-accent"
      :style="cursorLine"
      aria-hidden="true"
    ></div>
  </ChartCanvas>
</template>
