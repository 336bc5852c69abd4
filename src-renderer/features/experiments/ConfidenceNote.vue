<script setup lang="ts">
import { computed } from 'vue';
import {
  formatConfidenceInterval,
  OPEN_INTERVAL_NOTE,
  formatMeasureAmount,
  formatPointValues,
} from '../../../src-main/api/index.ts';
import FactList from '../../components/FactList.vue';
import InspectorSection from '../../components/InspectorSection.vue';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Shows the confidence intervals of the quantiles for the selected experiment configuration. */
const store = useExperimentResultsStore();
const intervals = computed(() => Object.entries(store.focus?.figures[store.measure]?.intervals ?? {}));
const isOpen = computed(() => intervals.value.some(([, { from, to }]) => from === null || to === null));
const facts = computed(() =>
  intervals.value.map(([name, interval]) => ({
    name,
    value: formatConfidenceInterval(interval, (value) => formatMeasureAmount(value, store.unit)),
  })),
);
</script>

<template>
  <InspectorSection v-if="store.focus && facts.length > 0" title="95% confidence intervals">
    <template #aside>
      <span class="mono text-t2">{{ formatPointValues(store.focus) }}</span>
    </template>
    <FactList :facts="facts" />
    <p v-if="isOpen" class="mt-1 text-small text-t2">{{ OPEN_INTERVAL_NOTE }}</p>
  </InspectorSection>
</template>
