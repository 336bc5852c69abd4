<script setup lang="ts">
import { computed } from 'vue';
import { describeSafety, describeUnmetExpectations } from '../../../src-main/api/index.ts';
import { formatGridPointName } from './grid-points.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Says whether the trials were checked for safety, and lists the unmet expectations of each configuration. */
const store = useExperimentResultsStore();
const isViolated = computed(() => store.points.some(({ violated }) => violated > 0));
const unmet = computed(() =>
  store.points.flatMap((point) => {
    const where = store.points.length > 1 ? `${formatGridPointName(point)}: ` : '';
    return describeUnmetExpectations(point).map((line) => `${where}${line}`);
  }),
);
</script>

<template>
  <div :class="unmet.length > 0 && 'mt-2 border-l-2 border-fault pl-3'">
    <p :class="isViolated ? 'font-semibold text-fault' : 'text-small text-t2'">
      {{ describeSafety(store.points) }}
    </p>
    <ul v-if="unmet.length > 0" class="max-h-24 overflow-y-auto" tabindex="0" aria-label="Unmet expectations">
      <li v-for="line in unmet" :key="line">{{ line }}</li>
    </ul>
  </div>
</template>
