<script setup lang="ts">
import { computed } from 'vue';
import { useRunStore } from '../stores/run.ts';
import { describeVerification } from '../wording/verification.ts';

/**
 * Shows the verification status of an external trace, including any damage. Hidden once the trace is verified
 * as sound.
 */
const run = useRunStore();
const words = computed(() => {
  const verification = run.summary?.verification;
  return verification ? describeVerification(verification) : null;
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
