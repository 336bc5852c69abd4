<script setup lang="ts">
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import { chooseTicks } from '../../../src-main/explain/drawing/ticks.ts';

/** The time axis below the dots of all rows, from 0 to `max` milliseconds. */
const props = defineProps<{ max: number }>();

const { width } = useElementSize(useTemplateRef('axis'));
const ticks = computed(() => {
  const toNs = (props.max || 1) * 1e6;
  return chooseTicks({ fromNs: 0, toNs }, width.value).map(({ atNs, label }) => ({
    label,
    x: `${(100 * atNs) / toNs}%`,
  }));
});
</script>

<template>
  <svg ref="axis" class="h-6 w-full overflow-visible" data-testid="dots-axis">
    <g v-for="{ x, label } in ticks" :key="label">
      <line :x1="x" :x2="x" y2="5" class="stroke-t3" />
      <text :x="x" y="1.5em" text-anchor="middle" class="mono fill-t2 text-small">{{ label }}</text>
    </g>
  </svg>
</template>
