<script setup lang="ts">
import { computed } from 'vue';
import { useRunStore } from '../stores/run.ts';

/** The badge that shows the status of the run: LIVE, REPLAY, TRUNCATED or RECORDING. */
const run = useRunStore();

const badge = computed(() => {
  if (run.live) return { text: 'LIVE', title: 'The cluster is running', tone: 'bg-ok text-on-term' };
  const status = run.info?.status ?? run.summary?.status;
  if (status === 'truncated') {
    return {
      text: 'TRUNCATED',
      title: run.info?.statusReason ?? 'The recording ended before the run shut down gracefully',
      tone: 'bg-transparent text-fault shadow-[inset_0_0_0_1px_var(--fault)]',
    };
  }
  if (status === 'recording') {
    return { text: 'RECORDING', title: 'Another process is still writing this trace', tone: 'text-t1' };
  }
  return { text: 'REPLAY', title: 'A saved trace', tone: '!bg-s2 text-accent' };
});
</script>

<template>
  <span class="badge shrink-0" :class="badge.tone" :title="badge.title">{{ badge.text }}</span>
</template>
