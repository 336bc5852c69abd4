<script setup lang="ts">
import { computed } from 'vue';
import { describeSafety, describeUnmetExpectations, formatPointValues } from '../../../src-main/api/index.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Reports a violation of safety, and lists the unmet expectations of each configuration. */
const store = useExperimentResultsStore();
const isViolated = computed(() => store.points.some(({ violated }) => violated > 0));
const unmet = computed(() =>
  store.points.flatMap((point) => {
    const where = store.points.length > 1 ? `${formatPointValues(point)}: ` : '';
    return describeUnmetExpectations(point).map((line) => `${where}${line}`);
  }),
);
</script>

<template>
  <div v-if="isViolated || unmet.length > 0" class="mt-2 border-l-2 border-fault pl-3">
    <p v-if="isViolated" class="font-semibold text-fault">
      {{ describeSafety(store.points) }}
    </p>
    <ul v-if="unmet.length > 0" class="max-h-24 overflow-y-auto" tabindex="0" aria-label="Unmet expectations">
      <li v-for="line in unmet" :key="line">{{ line }}</li>
    </ul>
  </div>
</template>
