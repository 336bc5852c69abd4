<script setup lang="ts">
import { computed } from 'vue';
import { formatMilliseconds, type WhatIfMeasure, type WhatIfRow } from '../../../src-main/api/index.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';

/**
 * Draws each run of a row as a dot. Durations are placed on a scale from 0 to `max`, with marks for the median and
 * for `baseline`. Runs that only pass or fail are lined up, and the failed ones are filled.
 */
const props = defineProps<{ row: WhatIfRow; unit: WhatIfMeasure['unit']; max: number; baseline: number }>();

/** Its multiples spread evenly, so that equal values do not hide each other. */
const GOLDEN_RATIO = 0.618034;
const toX = (value: number): string => `${(100 * value) / (props.max || 1)}%`;
const label = computed(() => {
  const { values, valueText } = props.row;
  if (props.unit === 'runs' || values.length === 0) return valueText;
  const range = [Math.min(...values), Math.max(...values)].map((ms) => formatMilliseconds(ms));
  return `${pluralize(values.length, 'run')}, from ${range.join(' to ')}`;
});
</script>

<template>
  <div role="img" :aria-label="label" :title="label">
    <div v-if="unit === 'runs'" class="grid max-w-64 grid-cols-20 gap-y-1">
      <span
        v-for="(value, at) in row.values.toSorted((a, b) => b - a)"
        :key="at"
        class="size-2 rounded-full border border-current"
        :class="value > 0 && 'bg-current'"
      ></span>
    </div>
    <svg v-else class="h-8 w-full overflow-visible">
      <line :x1="toX(baseline)" :x2="toX(baseline)" y2="100%" class="stroke-t3" stroke-dasharray="2 3" />
      <circle
        v-for="(value, at) in row.values"
        :key="at"
        :cx="toX(value)"
        :cy="`${20 + 60 * ((at * GOLDEN_RATIO) % 1)}%`"
        r="0.2em"
        class="fill-current opacity-55"
      />
      <line :x1="toX(row.value)" :x2="toX(row.value)" y2="100%" class="stroke-current" stroke-width="3" />
    </svg>
  </div>
</template>
