<script setup lang="ts">
import { computed } from 'vue';
import type { TimeChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import { measureTextWidth } from '../../../src-main/explain/drawing/text-width.ts';
import { FAULT_ROWS_MAX, SPAN_ROW_HEIGHT_PX } from '../../../src-main/explain/timeline/layout.ts';
import { useChartStyle } from './chart-style.ts';
import { layOutFaultBars } from './fault-bars.ts';

/** The faults of a chart over time, as bars above its plot. */
const props = defineProps<{
  chart: TimeChartDescription;
  /** The start of the time axis, in seconds. */
  start: number;
  /** The width of the plot, and of the margin on its right that labels may use, in pixels. */
  width: number;
  margin: number;
  rowsMax: number | undefined;
}>();
const look = useChartStyle();
const context = document.createElement('canvas').getContext('2d');
const LABEL_PADDING_PX = 16;
const LABEL_PX_MIN = 40;

const bars = computed(() => {
  const { start, width, margin, chart } = props;
  if (!context || width <= 0) return [];
  const { sans, scale } = look.value;
  const toX = (seconds: number): number =>
    Math.min(Math.max((seconds - start) / (chart.end - start), 0), 1) * width;
  return layOutFaultBars(
    chart.faults.map(({ title, from, to, isInstant }) => ({
      title,
      left: toX(from),
      right: toX(isInstant ? from : to),
    })),
    {
      width: width + margin,
      rows: props.rowsMax ?? FAULT_ROWS_MAX,
      measure: (text) =>
        measureTextWidth(context, `${sans.size}px ${sans.family}`, text) + LABEL_PADDING_PX * scale,
    },
  );
});
const rowPx = computed(() => SPAN_ROW_HEIGHT_PX * look.value.scale);
const rows = computed(() => Math.max(1, ...bars.value.map(({ row }) => row + 1)));
</script>

<template>
  <ul class="relative shrink-0 text-small" :style="{ height: `${rows * rowPx}px` }" aria-label="Faults">
    <li
      v-for="({ titles, text, left, right, label, row }, at) in bars"
      :key="at"
      class="absolute h-4.5 rounded-xs"
      :class="right - left < LABEL_PADDING_PX / 2 ? 'bg-fault/60' : 'bg-fault/15'"
      :style="{ left: `${left}px`, width: `${right - left}px`, top: `${row * rowPx}px` }"
      :title="titles.join('\n')"
    >
      <!-- The plain fault colour has too little contrast on the bar. -->
      <span
        :class="
          label.right - label.left < LABEL_PX_MIN
            ? 'sr-only'
            : 'absolute truncate pl-2 leading-4.5 text-[color-mix(in_srgb,var(--fault)_85%,var(--t1))]'
        "
        :style="{ left: `${label.left - left}px`, maxWidth: `${label.right - label.left}px` }"
        >{{ text }}</span
      >
    </li>
  </ul>
</template>
