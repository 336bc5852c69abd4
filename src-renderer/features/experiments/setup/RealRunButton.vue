<script setup lang="ts">
import { formatRealRunSize, type RealRun } from '../../../../src-main/api/index.ts';
import { useExperimentsStore } from '../experiments-store.ts';
import { useExperimentFigureStore } from '../figure/figure-store.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';

/** Repeats the open simulated experiment with few trials on real processes. Its tooltip says how long that takes. */
const props = defineProps<{ run: RealRun }>();
const experiments = useExperimentsStore();
const store = useExperimentResultsStore();
const chart = useExperimentFigureStore();

function start(): void {
  if (store.outcome) void experiments.repeatOnProcesses(store.outcome, props.run, chart.choice);
}
</script>

<template>
  <button
    type="button"
    class="button shrink-0"
    :disabled="experiments.obstacle !== null"
    :title="experiments.obstacle ?? formatRealRunSize(run)"
    @click="start"
  >
    Run on {{ run.system === undefined ? 'real processes' : `a real ${run.system}` }}
  </button>
</template>
