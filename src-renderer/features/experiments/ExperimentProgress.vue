<script setup lang="ts">
import { computed } from 'vue';
import { formatEstimatedDuration, type ResultsId } from '../../../src-main/api/index.ts';
import { formatCount, pluralize } from '../../../src-main/explain/wording/format.ts';
import ProgressBar from '../../components/ProgressBar.vue';
import { useExperimentsStore } from './experiments-store.ts';

/** Shows an experiment's progress, with buttons to stop or resume it. */
const props = defineProps<{ id: ResultsId }>();
const experiments = useExperimentsStore();

const summary = computed(() => experiments.byId.get(props.id));
const running = computed(() => (experiments.running?.id === props.id ? experiments.running : null));
const at = computed(() => {
  const now = running.value;
  if (now && now.wanted > 0) return { done: now.done, wanted: now.wanted };
  return { done: summary.value?.done ?? 0, wanted: summary.value?.wanted ?? null };
});
const share = computed(() => (at.value.wanted ? Math.min(1, at.value.done / at.value.wanted) : 0));
const left = computed(() => {
  if (running.value?.stopping) return 'stopping…';
  const seconds = running.value?.secondsLeft;
  if (typeof seconds === 'number') return `${formatEstimatedDuration(Math.ceil(seconds) * 1e9)} left`;
  return running.value ? 'starting…' : (summary.value?.state ?? '');
});
const isWhole = computed(() => summary.value?.state === 'complete' && !running.value);
const trials = computed(() => {
  const { done, wanted } = at.value;
  return wanted === null || isWhole.value
    ? pluralize(done, 'trial')
    : `${formatCount(done)} of ${pluralize(wanted, 'trial')}`;
});
</script>

<template>
  <div class="flex min-h-7 flex-wrap items-center gap-x-3 text-t2">
    <ProgressBar v-if="!isWhole" label="Trials completed" :share="share" />
    <span class="tabular-nums">{{ trials }}</span>
    <span v-if="!isWhole" class="tabular-nums">{{ left }}</span>
    <button
      v-if="running"
      type="button"
      class="button !min-h-7"
      :disabled="running.stopping"
      @click="experiments.stop()"
    >
      Stop
    </button>
    <button
      v-else-if="summary?.state === 'interrupted' && !summary.isFromOtherCode"
      type="button"
      class="button !min-h-7"
      :disabled="experiments.obstacle !== null"
      @click="experiments.resume(id)"
    >
      Resume
    </button>
  </div>
</template>
