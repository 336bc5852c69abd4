<script setup lang="ts">
import { computed } from 'vue';
import { runCommand } from '../commands/registry.ts';
import { useExperimentsStore } from '../features/experiments/experiments-store.ts';
import { useRunStore } from '../stores/run.ts';

/**
 * Shows the selected experiment and its state in the top bar, in place of the run's title. Any open run stays
 * open in the background.
 */
const experiments = useExperimentsStore();
const run = useRunStore();
const summary = computed(() =>
  experiments.page === 'results' ? experiments.byId.get(experiments.openId ?? '') : undefined,
);
const TONES = {
  running: 'bg-ok text-on-term',
  interrupted: 'bg-transparent text-leader shadow-[inset_0_0_0_1px_var(--leader)]',
  complete: '!bg-s2 text-accent',
  refused: 'text-fault',
} as const;
</script>

<template>
  <h1 class="min-w-16 shrink truncate font-semibold">{{ summary?.title ?? 'Experiments' }}</h1>
  <span v-if="summary" class="badge shrink-0 uppercase" :class="TONES[summary.state]">{{
    summary.state
  }}</span>
  <span class="min-w-0 flex-1"></span>
  <button
    v-if="run.runId"
    type="button"
    class="button min-w-0"
    title="Back to the open run"
    @click="runCommand('go.timeline')"
  >
    <span class="truncate">{{ run.summary?.title ?? run.info?.title ?? 'Run' }}</span>
  </button>
</template>
