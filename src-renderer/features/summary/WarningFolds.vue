<script setup lang="ts">
import type { WarningFold } from '../../../src-main/explain/summary-layout/warning-table.ts';
import QuotedLines from './QuotedLines.vue';
import WarningRows from './WarningRows.vue';

/** Counts of log lines, each of which opens to its messages or sample lines. */
defineProps<{ folds: readonly WarningFold[]; span: string }>();
</script>

<template>
  <template v-for="{ title, rows, lines } in folds" :key="title">
    <details v-if="rows.length + lines.length > 0">
      <summary class="w-fit cursor-pointer py-1 text-t2">{{ title }}</summary>
      <WarningRows v-if="rows.length > 0" :rows="rows" :span="span" />
      <QuotedLines v-else :lines="lines" />
    </details>
    <p v-else class="py-1 pl-3.5 text-t2">{{ title }}</p>
  </template>
</template>
