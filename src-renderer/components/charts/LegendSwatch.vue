<script setup lang="ts">
import { computed } from 'vue';
import { drawSwatch, getSeriesDashes, SWATCH_WIDTH, toSvgPath } from '../../../src-main/api/index.ts';
import { useChartStyle, type LegendEntry } from './chart-style.ts';

/** The sample of a series in a legend. */
const props = defineProps<{ entry: LegendEntry }>();
const look = useChartStyle();
const isLine = computed(() => ['line', 'dashed', 'faint'].includes(props.entry.form ?? ''));
const paths = computed(() => {
  const { pen: index, colour: stroke } = props.entry;
  if (index === undefined) return [];
  const palette = { ground: look.value.colour.s0 };
  return drawSwatch([0, 4], { index, stroke, dashes: getSeriesDashes(index), palette });
});
</script>

<template>
  <svg
    v-if="paths.length > 0"
    class="inline-block h-3.5 w-10 align-middle"
    :viewBox="`0 0 ${SWATCH_WIDTH} 8`"
    aria-hidden="true"
  >
    <path v-for="(path, at) in paths" :key="at" v-bind="toSvgPath(path)" />
  </svg>
  <i
    v-else-if="isLine"
    class="inline-block w-3.5 align-middle"
    :class="[entry.form === 'faint' ? 'border-t' : 'border-t-2', entry.form === 'dashed' && 'border-dashed']"
    :style="{ borderColor: entry.colour }"
  ></i>
  <i
    v-else
    class="inline-block"
    :class="entry.form === 'mark' ? 'h-3 w-px align-middle' : 'size-2 rounded-xs'"
    :style="{ background: entry.colour, opacity: entry.form === 'band' ? 0.4 : 1 }"
  ></i>
</template>
