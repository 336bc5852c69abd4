<script setup lang="ts">
import type { Chart, ChartData, ChartOptions, Scale } from 'chart.js';
import { computed, shallowRef, watch } from 'vue';
import type { TimeChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { computePowerOfTenRange } from '../../../src-main/explain/charts/curves.ts';
import { isIsolatedDataPoint } from '../../../src-main/explain/charts/operation-series.ts';
import { formatRunTime, getDefaultTimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { chooseTicks } from '../../../src-main/explain/drawing/ticks.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { createAxis, ROUND_DIGITS } from './axes.ts';
import ChartCanvas from './ChartCanvas.vue';
import { useChartStyle } from './chart-style.ts';
import { findNearestPoint, listChartPoints, stepAlongLine, type ChartPoint } from './chart-points.ts';
import FaultBars from './FaultBars.vue';

/**
 * A time-series chart of a run, with faults above it, elections in the background and the playback cursor on top.
 * Clicking the chart moves the cursor.
 */
const props = defineProps<{
  label: string;
  chart: TimeChartDescription;
  format: (value: number) => string;
  /** True to leave out the whole seconds before the first value or fault. */
  skipsStart?: boolean;
  /** Limits the rows of faults above a low chart. */
  faultRows?: number;
  /** The point that has a ring, in the units of the axes. */
  ring?: { x: number; y: number } | undefined;
  /** If set, a click or an arrow key chooses a point of a line. */
  onChoose?: (point: ChartPoint) => void;
}>();

const run = useRunStore();
const cursor = useCursorStore();
const look = useChartStyle();
/** The position of the plot area within the canvas, updated after each layout. */
const plot = shallowRef({ left: 0, width: 0, top: 0, height: 0, toNs: 1, toY: (value: number) => value });
const AXIS_PX = 60;
const LINE_LABEL = { widthPx: 36, heightPx: 14 };
const start = computed(() => {
  const { series, faults } = props.chart;
  const first = Math.min(...series.map(({ points }) => points[0]?.x ?? 0), ...faults.map(({ from }) => from));
  return props.skipsStart ? Math.max(0, Math.ceil(first) - 1) : 0;
});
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
    { fromNs: axis.min * 1e9, toNs: axis.max * 1e9 },
    Math.max(axis.width / look.value.scale, 100),
    getDefaultTimeScale(run.info),
  );
  tickLabels = new Map(ticks.map(({ atNs, label }) => [atNs / 1e9, label]));
  axis.ticks = ticks.map(({ atNs }) => ({ value: atNs / 1e9 }));
}

/** A logarithmic axis has ticks only at the powers of ten, unless it spans only one decade. */
function placeLogTicks(axis: Scale): void {
  const decades = Math.round(Math.log10(axis.max / axis.min));
  const factors =
    decades === 1 ? [...ROUND_DIGITS, 10] : Array.from({ length: decades + 1 }, (_, at) => 10 ** at);
  axis.ticks = factors.map((factor) => ({ value: axis.min * factor }));
}

const options = computed((): ChartOptions<'line'> => {
  const { scale } = look.value;
  const { series, end, allowsLogScale } = props.chart;
  const values = series.flatMap(({ points }) => points.map(({ y }) => y));
  return {
    parsing: false,
    normalized: true,
    interaction: { mode: 'nearest', axis: 'x', intersect: false },
    onClick: ({ x, y }) => x !== null && y !== null && chooseAt(x, y),
    layout: { padding: { right: LINE_LABEL.widthPx * scale, top: 10 * scale } },
    scales: {
      x: createAxis(look.value, {
        type: 'linear',
        grid: { display: false },
        min: start.value,
        max: Math.max(end, 0.001),
        ticks: { maxRotation: 0, autoSkip: false, callback: (value) => tickLabels.get(Number(value)) ?? '' },
        afterBuildTicks: placeTimeTicks,
      }),
      y: createAxis(look.value, {
        ...(allowsLogScale
          ? { type: 'logarithmic', afterBuildTicks: placeLogTicks, ...computePowerOfTenRange(values) }
          : { beginAtZero: true }),
        grid: {
          color: look.value.colour.line,
          tickColor: 'transparent',
          tickLength: 6,
        },
        afterFit: (axis) => (axis.width = AXIS_PX * scale),
        ticks: { maxTicksLimit: allowsLogScale ? 9 : 5, callback: (value) => props.format(Number(value)) },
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
  const toY = (value: number): number =>
    Math.min(Math.max(drawn.scales['y']?.getPixelForValue(value) ?? 0, top), top + height);
  plot.value = { left, top, width, height, toNs: (drawn.scales['x']?.max ?? 0) * 1e9, toY };
}
const cursorLine = computed(() => {
  const { top, height } = plot.value;
  return {
    transform: `translateX(${toX(cursor.atNs / 1e9)}px)`,
    top: `${top}px`,
    height: `${height}px`,
  };
});

function toX(seconds: number): number {
  const { left, width, toNs } = plot.value;
  return left + Math.min(Math.max((seconds - start.value) / (toNs / 1e9 - start.value), 0), 1) * width;
}
function drawElections({ ctx, chartArea }: Chart): void {
  ctx.fillStyle = look.value.colour.leader;
  for (const seconds of props.chart.marked ?? [])
    if (seconds >= start.value) ctx.fillRect(toX(seconds) - 0.5, chartArea.top, 1, chartArea.height);
}

const allPoints = computed(() => listChartPoints(props.chart.series));
/** The names of several lines, beside their ends. Each is above the previous one. */
const lineLabels = computed(() => {
  if (props.chart.series.length < 2) return [];
  let top = Infinity;
  return props.chart.series.flatMap(({ label, colour }, at) => {
    const last = allPoints.value.findLast(({ line }) => line === at);
    if (!last) return [];
    top = Math.min(plot.value.toY(last.y), top - LINE_LABEL.heightPx * look.value.scale);
    return { label, style: { color: colour, top: `${top}px`, left: `${toX(last.x)}px` } };
  });
});

/** Where the arrow keys continue. The ring follows a choice only after a query. */
const position = { line: 0, x: 0 };
watch(
  () => props.ring?.x,
  (x) => (position.x = x ?? position.x),
  { immediate: true },
);
function choose(point: ChartPoint | undefined): void {
  if (!point) return;
  Object.assign(position, point);
  props.onChoose?.(point);
}
function chooseAt(x: number, y: number): void {
  const { left, width, toNs, toY } = plot.value;
  if (width <= 0) return;
  choose(findNearestPoint(allPoints.value, (point) => Math.hypot(toX(point.x) - x, toY(point.y) - y)));
  cursor.pause();
  const fromNs = start.value * 1e9;
  cursor.seek(fromNs + (Math.min(Math.max(x - left, 0), width) / width) * (toNs - fromNs));
}
const KEY_STEPS: Readonly<Record<string, { lines: number; points: number }>> = {
  ArrowLeft: { lines: 0, points: -1 },
  ArrowRight: { lines: 0, points: 1 },
  ArrowUp: { lines: 1, points: 0 },
  ArrowDown: { lines: -1, points: 0 },
};
function onKey(event: KeyboardEvent): void {
  const step = KEY_STEPS[event.key];
  if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  const line = Math.min(Math.max(position.line + step.lines, 0), props.chart.series.length - 1);
  const stops = listChartPoints(
    props.chart.series.map(({ points, measuredPoints }) => ({ points: measuredPoints ?? points })),
  );
  choose(stepAlongLine(stops, { line, x: position.x }, step.points * (event.shiftKey ? 10 : 1)));
}
</script>

<template>
  <div class="flex h-full flex-col">
    <FaultBars
      v-if="chart.faults.length > 0"
      :chart="chart"
      :start="start"
      :width="plot.width"
      :margin="LINE_LABEL.widthPx * look.scale"
      :rows-max="faultRows"
      :style="{ marginLeft: `${plot.left}px` }"
    />
    <div
      class="h-44 min-h-0 grow"
      v-bind="
        onChoose && {
          tabindex: 0,
          role: 'application',
          'aria-label': 'Choose a point with the arrow keys',
          class: 'cursor-pointer',
        }
      "
      @keydown="onKey"
    >
      <ChartCanvas
        type="line"
        :label="label"
        :data="data"
        :options="options"
        :behind="drawElections"
        @layout="placePlot"
      >
        <div class="pointer-events-none *:absolute" aria-hidden="true">
          <div class="left-0 w-px bg-accent" :style="cursorLine"></div>
          <span
            v-for="one in lineLabels"
            :key="one.label"
            class="ml-3 -translate-y-1/2 text-small"
            :style="one.style"
            >{{ one.label }}</span
          >
          <div
            v-if="ring && plot.width > 0"
            class="size-3.5 -translate-1/2 rounded-full border-[2.5px] border-accent bg-page"
            :style="{ left: `${toX(ring.x)}px`, top: `${plot.toY(ring.y)}px` }"
          ></div>
        </div>
      </ChartCanvas>
    </div>
  </div>
</template>
