<script setup lang="ts">
import type { MissingLifecycleStep } from '../../../src-main/api/index.ts';
import { formatMissingSteps } from '../../../src-main/explain/following/missing-steps.ts';

/** Lists the expected steps of an operation or a log entry that never happened. */
defineProps<{ steps: readonly MissingLifecycleStep[] }>();
</script>

<template>
  <ul
    v-if="steps.length > 0"
    class="list-disc pl-4 text-t2 marker:text-fault"
    aria-label="Steps that never happened"
  >
    <li v-for="text in formatMissingSteps(steps)" :key="text">{{ text }}</li>
  </ul>
</template>
