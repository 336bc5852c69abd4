<script setup lang="ts">
import type { Chart, ChartData, ChartOptions, Scale } from 'chart.js';
import { computed } from 'vue';
import { formatMeasurement } from '../../../src-main/explain/wording/format.ts';
import type { BoxPlotStats } from '../../../src-main/explain/charts/box-plot.ts';
import type { AxisScale } from '../../../src-main/api/index.ts';
import { createAxis, createValueAxis } from './axes.ts';
import ChartCanvas from './ChartCanvas.vue';
import { useChartStyle } from './chart-style.ts';

/**
 * One box of the box plot, for one configuration of an experiment. Outliers are dots that link to their
 * trials.
 */
interface BoxRow {
  readonly name: string;
  readonly colour: string;
  /**
   * The box statistics. A statistic that is unknown because trials timed out is Infinity. The box or
   * whisker then runs to the right edge.
   */
  readonly box: BoxPlotStats;
  /**
   * The box statistics, computed as if each timed-out trial had finished at its timeout. They are a lower
   * bound for the true statistics.
   */
  readonly least: BoxPlotStats;
  /** The number of trials that timed out. */
  readonly open: number;
  /** The quartiles and median from a published paper, drawn for comparison. Null if there are none. */
  readonly published: {
    readonly quarter: number;
    readonly median: number;
    readonly threeQuarters: number;
  } | null;
}
const props = defineProps<{
  label: string;
  unit: string;
  rows: readonly BoxRow[];
  scale?: AxisScale | undefined;
}>();
/** `outlier` is the index among the row's outliers, or null if the box itself was clicked. */
const emit = defineEmits<{ choose: [row: number, outlier: number | null] }>();

const look = useChartStyle();
const HIT_PX = 8;

/** Returns the x position of a value. Infinity is drawn at the right edge. */
function placeOf(axis: Scale, value: number): number {
  return value === Infinity ? axis.right : axis.getPixelForValue(value);
}

const xAxis = computed(() => {
  const values = props.rows.flatMap(({ least }) => [least.low, least.high]);
  return createValueAxis(look.value, values, props.unit, props.scale);
});

const options = computed((): ChartOptions<'bar'> => {
  const { colour, scale } = look.value;
  return {
    indexAxis: 'y',
    interaction: { mode: 'index', axis: 'y', intersect: false },
    layout: { padding: { right: 12 * scale } },
    onClick: (event, items, chart) => {
      const [item] = items;
      const row = props.rows[item?.index ?? -1];
      const axis = chart.scales['x'];
      if (!item || !row || !axis || event.x === null) return;
      const at = event.x;
      const hit = row.box.outliers.findIndex((ms) => Math.abs(placeOf(axis, ms) - at) < HIT_PX * scale);
      emit('choose', item.index, hit === -1 ? null : hit);
    },
    scales: {
      x: xAxis.value,
      y: createAxis(look.value, { grid: { display: false }, ticks: { color: colour.t2, autoSkip: false } }),
    },
    plugins: {
      tooltip: {
        callbacks: {
          label: (item) => {
            const row = props.rows[item.dataIndex];
            if (!row) return '';
            const read = (part: 'quarter' | 'median' | 'threeQuarters'): string =>
              row.box[part] === Infinity
                ? `at least ${formatMeasurement(row.least[part])}`
                : formatMeasurement(row.box[part]);
            return `median ${read('median')} ${props.unit}, quartiles ${read('quarter')} and ${read('threeQuarters')}`;
          },
          footer: ([item]) => {
            const { box, open = 0 } = props.rows[item?.dataIndex ?? -1] ?? {};
            const outliers = box?.outliers ?? [];
            return [
              ...(open === 0 ? [] : [`${open} with only a lower bound`]),
              ...(outliers.length === 0 ? [] : [`Outliers: ${outliers.length}. Click one to see its trial`]),
            ];
          },
        },
      },
    },
  };
});

/**
 * Turns the bars into box plots. It draws the median, whiskers and outliers, and the published
 * quartiles as a dashed line above the box.
 */
function drawWhiskers(chart: Chart): void {
  const { colour, scale } = look.value;
  const { ctx, scales } = chart;
  const axis = scales['x'];
  if (!axis) return;
  const bars = chart.getDatasetMeta(0).data;
  for (const [at, { box, published, colour: hue }] of props.rows.entries()) {
    const bar = bars[at];
    if (!bar) continue;
    const { y, height } = bar.getProps(['y', 'height']) as { y: number; height: number };
    const half = height / 2;
    const line = (fromX: number, fromY: number, toX: number, toY: number): void => {
      ctx.beginPath();
      ctx.moveTo(fromX, fromY);
      ctx.lineTo(toX, toY);
      ctx.stroke();
    };
    const x = (ms: number): number => placeOf(axis, ms);
    ctx.strokeStyle = hue;
    ctx.lineWidth = 1.25 * scale;
    line(x(box.low), y, x(box.quarter), y);
    line(x(box.threeQuarters), y, x(box.high), y);
    line(x(box.low), y - half / 2, x(box.low), y + half / 2);
    if (box.high !== Infinity) line(x(box.high), y - half / 2, x(box.high), y + half / 2);
    else {
      // The upper whisker ends at a timed-out trial, so draw an arrowhead to show that the true value is
      // larger.
      line(x(box.high) - half / 2, y - half / 2, x(box.high), y);
      line(x(box.high) - half / 2, y + half / 2, x(box.high), y);
    }
    ctx.strokeStyle = colour.t1;
    ctx.lineWidth = 2 * scale;
    if (box.median !== Infinity) line(x(box.median), y - half, x(box.median), y + half);
    ctx.fillStyle = hue;
    for (const ms of box.outliers) {
      ctx.beginPath();
      ctx.arc(x(ms), y, 2 * scale, 0, 2 * Math.PI);
      ctx.fill();
    }
    if (published === null) continue;
    const above = y - half - 3 * scale;
    ctx.strokeStyle = colour.t2;
    ctx.lineWidth = scale;
    ctx.setLineDash([3 * scale, 2 * scale]);
    line(x(published.quarter), above, x(published.threeQuarters), above);
    ctx.setLineDash([]);
    line(x(published.median), above - 2 * scale, x(published.median), above + 2 * scale);
  }
}

const data = computed((): ChartData<'bar'> => {
  const { scale } = look.value;
  const { rows } = props;
  const { max } = xAxis.value;
  const boxes = {
    data: rows.map(({ box }): [number, number] => [
      Math.min(box.quarter, max),
      Math.min(box.threeQuarters, max),
    ]),
    backgroundColor: rows.map(({ colour }) => `${colour}55`),
    borderColor: rows.map(({ colour }) => colour),
    borderWidth: scale,
    borderSkipped: false as const,
    maxBarThickness: 18 * scale,
    categoryPercentage: 0.7,
  };
  return { labels: rows.map(({ name }) => name), datasets: [boxes] };
});
</script>

<template>
  <ChartCanvas type="bar" :label="label" :data="data" :options="options" :in-front="drawWhiskers" />
</template>
