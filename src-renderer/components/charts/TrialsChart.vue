<script setup lang="ts">
import type { Chart, ChartData, ChartOptions } from 'chart.js';
import { computed, shallowRef } from 'vue';
import type { FigurePoint } from '../../../src-main/api/index.ts';
import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { formatMeasurement } from '../../../src-main/explain/wording/format.ts';
import { createBaseAxis, createValueAxis } from './axes.ts';
import type { ChartSelection, PlotBounds } from './brush.ts';
import { selectionToPixelRect, createSelectionFromCorners, isInChartSelection } from './brush.ts';
import ChartCanvas from './ChartCanvas.vue';
import { useChartStyle } from './chart-style.ts';

/** A scatter plot of values by trial number. Dragging selects the trials in a rectangle, and clicking opens one. */
const props = defineProps<{
  label: string;
  chart: ChartDescription;
  unit: string;
  brush: ChartSelection | null;
}>();
const emit = defineEmits<{ brush: [brush: ChartSelection | null]; choose: [trial: number] }>();

const look = useChartStyle();
const plot = shallowRef<PlotBounds | null>(null);
/** The start and current position of the pointer during a drag. */
const drag = shallowRef<{ from: readonly [number, number]; to: readonly [number, number] } | null>(null);
/** A shorter pointer movement counts as a click. */
const DRAG_PX_MIN = 5;

const dots = computed(() => props.chart.series.flatMap(({ points }) => points));
const yAxis = computed(() =>
  createValueAxis(
    look.value,
    dots.value.map(({ y }) => y),
  ),
);

const data = computed((): ChartData<'scatter'> => ({
  datasets: props.chart.series.map(({ colour, points, isLowerBound }) => ({
    data: points.map(({ x, y }) => ({ x, y })),
    pointStyle: isLowerBound ? 'triangle' : 'circle',
    pointRadius: (dots.value.length > 400 ? 1.75 : 2.5) * look.value.scale,
    pointHoverRadius: 4 * look.value.scale,
    pointBackgroundColor: points.map(({ x, y }) =>
      props.brush === null || isInChartSelection(props.brush, x, y) ? colour : look.value.colour.down,
    ),
    pointBorderWidth: 0,
  })),
}));

const options = computed((): ChartOptions<'scatter'> => {
  const max = Math.max(...dots.value.map(({ x }) => x), 1) + 1;
  const ticks = { maxRotation: 0, precision: 0, includeBounds: false };
  return {
    parsing: false,
    interaction: { mode: 'nearest', intersect: false },
    layout: { padding: { right: 10 * look.value.scale, top: 4 * look.value.scale } },
    scales: { x: createBaseAxis(look.value, { min: 0, max, ticks }, 'trial'), y: yAxis.value },
    plugins: {
      tooltip: {
        callbacks: {
          title: ([item]) => `trial ${item?.parsed.x ?? ''}`,
          label: ({ datasetIndex, dataIndex }) => {
            const { points = [], isLowerBound } = props.chart.series[datasetIndex] ?? {};
            return `${isLowerBound ? 'at least ' : ''}${formatMeasurement(points[dataIndex]?.y ?? 0)} ${props.unit}`;
          },
          footer: () => 'Click to open the trial, or drag to select',
        },
      },
    },
  };
});

function placePlot({ chartArea: { left, top, width, height }, scales: { x, y } }: Chart): void {
  if (x && y) plot.value = { left, top, width, height, trials: [x.min, x.max], values: [y.min, y.max] };
}
const shown = computed(() => {
  if (!plot.value) return null;
  const brush = drag.value
    ? createSelectionFromCorners(drag.value.from, drag.value.to, plot.value)
    : props.brush;
  return brush && selectionToPixelRect(brush, plot.value);
});

function placeOf(event: PointerEvent): [number, number] {
  const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
  return [event.clientX - box.left, event.clientY - box.top];
}
function onDown(event: PointerEvent): void {
  if (event.button !== 0 || !(event.currentTarget instanceof HTMLElement)) return;
  event.currentTarget.setPointerCapture(event.pointerId);
  drag.value = { from: placeOf(event), to: placeOf(event) };
}
function onMove(event: PointerEvent): void {
  if (drag.value) drag.value = { ...drag.value, to: placeOf(event) };
}
function onUp(): void {
  const ended = drag.value;
  drag.value = null;
  if (!ended || !plot.value) return;
  const [[fromX, fromY], [toX, toY]] = [ended.from, ended.to];
  if (Math.hypot(toX - fromX, toY - fromY) >= DRAG_PX_MIN) {
    emit('brush', createSelectionFromCorners(ended.from, ended.to, plot.value));
    return;
  }
  const nearest = dotNear(ended.from);
  if (nearest) emit('choose', nearest.x);
  else emit('brush', null);
}

const HIT_PX = 8;
function dotNear([x, y]: readonly [number, number]): FigurePoint | undefined {
  const place = plot.value;
  if (!place) return undefined;
  const distance = ({ x: trial, y: value }: FigurePoint): number => {
    const { left, top } = selectionToPixelRect({ trials: [trial, trial], values: [value, value] }, place);
    return Math.hypot(left - x, top - y);
  };
  const [first, ...others] = dots.value;
  if (!first) return undefined;
  const found = others.reduce((best, dot) => (distance(dot) < distance(best) ? dot : best), first);
  return distance(found) <= HIT_PX ? found : undefined;
}
</script>

<template>
  <ChartCanvas
    type="scatter"
    :label="label"
    :data="data"
    :options="options"
    class="cursor-crosshair touch-none"
    @layout="placePlot"
    @pointerdown="onDown"
    @pointermove="onMove"
    @pointerup="onUp"
    @pointercancel="drag = null"
  >
    <div
      v-if="shown"
      class="pointer-events-none absolute border border-accent bg-accent/10"
      :style="{
        left: `${shown.left}px`,
        top: `${shown.top}px`,
        width: `${shown.width}px`,
        height: `${shown.height}px`,
      }"
      aria-hidden="true"
    ></div>
  </ChartCanvas>
</template>
