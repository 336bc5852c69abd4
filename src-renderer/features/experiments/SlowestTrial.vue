<script setup lang="ts">
import { computed } from 'vue';
import {
  describeCondition,
  formatMeasureAmount,
  isCensoredMeasure,
  renameLabels,
} from '../../../src-main/api/index.ts';
import { formatSplitVotes } from '../../../src-main/explain/wording/election-times.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/** Names the trial with the highest value, and opens it. */
const store = useExperimentResultsStore();
const slowest = computed(() => {
  if (store.slowest === null) return null;
  const { point, row, value, isOfAll } = store.slowest;
  const votes = row.parts['splitVotes'] ?? 0;
  const labels = renameLabels(point.labels, store.outcome?.names ?? {});
  const parts = [
    store.unit === 'ms' ? 'Slowest trial' : 'Trial with the highest value',
    isOfAll ? ': ' : ' among those loaded: ',
    row.open ? (isCensoredMeasure(store.measure) ? 'timed out at ' : 'at least ') : '',
    formatMeasureAmount(value, store.unit),
    store.points.length > 1 ? ` ${describeCondition({ labels })}` : '',
    votes > 0 ? `, after ${formatSplitVotes(votes)}` : '',
  ];
  const hasTrace = row.recorded || store.outcome?.engine === 'simulation';
  return { text: `${parts.join('')}.`, point: point.point, trial: row.trial, hasTrace };
});
</script>

<template>
  <div v-if="slowest" class="flex flex-wrap items-center gap-x-3">
    <p data-testid="slowest-trial">{{ slowest.text }}</p>
    <button
      v-if="slowest.hasTrace"
      type="button"
      class="link"
      :disabled="store.opening !== null"
      @click="store.openTrial(slowest.point, slowest.trial)"
    >
      {{ store.opening === slowest.trial ? 'Opening…' : 'Open this trial' }}
    </button>
  </div>
</template>
