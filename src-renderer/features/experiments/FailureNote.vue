<script setup lang="ts">
import { computed } from 'vue';
import { formatPointValues } from '../../../src-main/api/index.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Reports the trials that have no value because they failed. The conclusion describes those with nothing to measure. */
const store = useExperimentResultsStore();
const failed = computed(() => store.points.filter((point) => point.failure !== null));
const text = computed(() => {
  const sum = (amounts: number[]): number => amounts.reduce((one, other) => one + other, 0);
  const showed = sum(store.points.map(({ trials }) => trials));
  const without = sum(failed.value.map((point) => point.failed));
  return `${formatCount(without)} of ${pluralize(showed + without, 'trial')} produced no result.`;
});
const where = computed(() => {
  const [first] = failed.value;
  return first === undefined || Object.keys(first.labels).length === 0
    ? ''
    : `, at ${formatPointValues(first)}`;
});
</script>

<template>
  <p v-if="failed[0]" class="mt-2 border-l-2 border-fault pl-3" role="status">
    <span class="font-semibold text-fault">{{ text }}</span>
    First failure{{ where }}: {{ failed[0].failure }}
  </p>
</template>
