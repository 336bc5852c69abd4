<script setup lang="ts">
import { computed } from 'vue';
import { describeUnmetExpectations, formatPointValues } from '../../../src-main/api/index.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Lists the violated rules and the unmet expectations of each configuration. */
const store = useExperimentResultsStore();
const unmet = computed(() =>
  store.points.flatMap((point) => {
    const where = store.points.length > 1 ? `${formatPointValues(point)}: ` : '';
    return describeUnmetExpectations(point).map((line) => `${where}${line}`);
  }),
);
</script>

<template>
  <div v-if="unmet.length > 0" class="mt-2 border-l-2 border-fault pl-3">
    <ul class="max-h-24 overflow-y-auto" tabindex="0" aria-label="Unmet expectations">
      <li v-for="line in unmet" :key="line">{{ line }}</li>
    </ul>
  </div>
</template>
