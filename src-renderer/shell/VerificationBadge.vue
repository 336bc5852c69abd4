<script setup lang="ts">
import { computed } from 'vue';
import { useRunStore } from '../stores/run.ts';
import { describeTraceVerification } from '../wording/verification.ts';

/**
 * Shows the result of the integrity check of an imported trace file, including any damage. Hidden once the
 * file is known to be intact.
 */
const run = useRunStore();
const words = computed(() => {
  const verification = run.summary?.verification;
  return verification ? describeTraceVerification(verification) : null;
});
const damage = computed(() => {
  const verification = run.summary?.verification;
  return verification?.state === 'damaged' ? verification.text : null;
});
</script>

<template>
  <span
    v-if="words?.showInRunBar"
    class="min-w-0 shrink truncate tabular-nums"
    :class="words.tone"
    :title="words.title"
    data-testid="verification"
    >{{ damage ?? words.text }}</span
  >
</template>
