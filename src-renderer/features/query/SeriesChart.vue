<script setup lang="ts">
import type { Chart, ChartConfiguration } from 'chart.js';
import { ref } from 'vue';
import { getTooltipStyle, useChartStyle } from '../../components/charts/chart-style.ts';
import { useChart } from '../../components/charts/chart.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { getSeriesColour, toShownLabel, type ChartData } from './chart-data.ts';

/** Draws series as grouped bars or as lines. */
const props = defineProps<{ kind: 'bar' | 'line'; data: ChartData; xTitle: string; yTitle: string }>();

const appearance = useAppearanceStore();
const look = useChartStyle();
const canvas = ref<HTMLCanvasElement | null>(null);

function configuration(): ChartConfiguration<'bar' | 'line'> {
  const { colour, mono, sans } = look.value;
  const axis = (text: string) => ({
    grid: { color: colour.line },
    border: { color: colour.line },
    ticks: { color: colour.t3, font: mono },
    title: { display: true, text, color: colour.t3, font: sans },
  });
  const x = axis(props.xTitle);
  return {
    type: props.kind,
    data: { labels: [], datasets: [] },
    options: {
      interaction: { mode: props.kind === 'bar' ? 'index' : 'nearest', intersect: false },
      scales: {
        x: props.kind === 'bar' ? { ...x, grid: { display: false } } : { ...x, type: 'linear' },
        y: { ...axis(props.yTitle), beginAtZero: true },
      },
      plugins: { tooltip: getTooltipStyle(look.value) },
    },
  };
}

function update(chart: Chart<'bar' | 'line'>): void {
  const { scale } = look.value;
  const { labels, series } = props.data;
  chart.data.labels = labels.map(toShownLabel);
  chart.data.datasets = series.map(({ name, points }, at) => {
    const ink = getSeriesColour(appearance.tokens, at);
    const common = { label: toShownLabel(name), backgroundColor: ink, borderColor: ink };
    if (props.kind === 'line') {
      const data = points.map(({ x, y }) => ({ x, y: y ?? NaN }));
      return { ...common, data, borderWidth: 1.5 * scale, pointRadius: points.length > 200 ? 0 : 2 * scale };
    }
    const heights = new Map(points.map(({ x, y }) => [x, y]));
    return {
      ...common,
      data: labels.map((_label, x) => heights.get(x) ?? null),
      maxBarThickness: 36 * scale,
    };
  });
}

useChart<'bar' | 'line'>(canvas, configuration, update);
</script>

<template>
  <div class="relative h-full min-h-0 w-full min-w-0">
    <canvas
      ref="canvas"
      role="img"
      :aria-label="`Chart of ${yTitle} by ${xTitle}. The values are available as a table.`"
    ></canvas>
  </div>
</template>
