<script setup lang="ts">
import type { ExperimentResults } from '../../../../src-main/api/index.ts';

/** What an experiment measured, the file that ran, and where its results are. */
defineProps<{ results: ExperimentResults }>();
</script>

<template>
  <div class="grid max-w-3xl gap-2 py-2 text-t2">
    <p v-if="results.description">{{ results.description }}</p>
    <p>Measures: {{ results.measures.map(({ title }) => title).join('; ') }}.</p>
    <p>{{ results.safety }}</p>
    <p v-if="results.published">
      Published curves: {{ results.published.title }}. {{ results.published.source }}.
    </p>
    <p>The results are saved in <span class="mono wrap-anywhere">{{ results.file }}</span></p>
    <p>This file ran, with the system, the configurations and the number of trials shown above:</p>
    <pre class="mono border-l-2 border-line pl-3 whitespace-pre-wrap wrap-anywhere">{{ results.text }}</pre>
  </div>
</template>
