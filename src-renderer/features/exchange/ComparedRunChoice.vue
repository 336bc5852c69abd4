<script setup lang="ts">
import { computed } from 'vue';
import ChoiceRow from '../../components/ChoiceRow.vue';
import { useComparisonRunStore } from '../../stores/other-run.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useViewStore } from '../../stores/view.ts';
import { useImportExportStore } from './exchange-store.ts';

/** In Compare, chooses which of the two runs to share. */
const exchange = useImportExportStore();
const other = useComparisonRunStore();
const run = useRunStore();
const runs = useRunsStore();
const view = useViewStore();
const chosen = computed({
  get: () => exchange.target?.runId ?? '',
  set: (runId) => {
    const found = runs.byId.get(runId);
    if (found) exchange.open({ runId, title: found.title, protocol: found.protocol }, exchange.way);
  },
});
</script>

<template>
  <ChoiceRow
    v-if="view.name === 'compare' && run.runId && other.runId"
    v-model="chosen"
    class="px-2.5"
    label="Run to share"
    :disabled="exchange.busy"
    :choices="[
      { value: run.runId, label: 'Run A' },
      { value: other.runId, label: 'Run B' },
    ]"
  />
</template>
