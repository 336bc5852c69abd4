<script setup lang="ts">
import {
  OTHER_WARNINGS_TITLE,
  type WarningTable,
} from '../../../src-main/explain/summary-layout/warning-table.ts';
import WarningFolds from './WarningFolds.vue';
import WarningRows from './WarningRows.vue';

/** The warnings of server logs that no incident explains. */
defineProps<{ table: WarningTable }>();
</script>

<template>
  <section v-if="table.rows.length > 0" :aria-label="OTHER_WARNINGS_TITLE">
    <h2 class="mt-2 text-[0.9375rem] font-semibold">{{ OTHER_WARNINGS_TITLE }}</h2>
    <WarningRows :rows="table.rows" :span="table.span" />
    <WarningFolds :folds="table.folds.filter(({ continuesRows }) => continuesRows)" :span="table.span" />
  </section>
</template>
