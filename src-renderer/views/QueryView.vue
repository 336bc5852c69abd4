<script setup lang="ts">
import { refDebounced } from '@vueuse/core';
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue';
import { formatMilliseconds, toFileStem } from '../../src-main/api/index.ts';
import { defineCommands } from '../commands/registry.ts';
import { downloadTable } from '../components/charts/download-table.ts';
import ChoiceRow from '../components/ChoiceRow.vue';
import CommandButton from '../components/CommandButton.vue';
import WorkPane from '../components/WorkPane.vue';
import { useQueryStore } from '../features/query/query-store.ts';
import QueryLibrary from '../features/query/QueryLibrary.vue';
import ResultChart from '../features/query/ResultChart.vue';
import ResultTable from '../features/query/ResultTable.vue';
import SqlEditor from '../features/query/SqlEditor.vue';
import { useActionWithError } from '../stores/attempt.ts';
import { usePanel } from '../stores/panels.ts';
import { useRunStore } from '../stores/run.ts';
import { useViewStore } from '../stores/view.ts';
import { pluralize } from '../../src-main/explain/wording/format.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/** The SQL view: runs the user's SQL on the trace, and shows the rows as a table or a chart. */
const run = useRunStore();
const view = useViewStore();
const query = useQueryStore();
const { attempt } = useActionWithError();
const exporting = useActionWithError();
const isExporting = ref(false);
const showsLibrary = usePanel('sql-library', true);
const editor = useTemplateRef('editor');
const file = computed(() => toFileStem(run.summary?.title ?? 'trace'));
const isSlow = refDebounced(
  computed(() => query.isRunning),
  300,
);
const status = computed(() => {
  if (query.isRunning && isSlow.value) return 'Running…';
  if (query.wasCancelled) return 'The query was cancelled.';
  if (query.result === null) return '';
  const { rows, isTruncated, tookMs } = query.result;
  const count = `${pluralize(rows.length, 'row')} in ${formatMilliseconds(tookMs)}`;
  return isTruncated ? `First ${count} (row limit reached)` : count;
});

watch(() => run.runId, query.describe, { immediate: true });

async function exportRows(): Promise<void> {
  isExporting.value = true;
  const stem = `${file.value}-query`;
  downloadTable(stem, await query.loadAllRows().finally(() => (isExporting.value = false)));
}
watch(
  () => query.result,
  () => (exporting.error.value = null),
);

const hasRows = computed(() => query.result !== null && !query.error);
const hasResult = (): true | string => query.result !== null || 'run a query first.';
onUnmounted(
  defineCommands([
    {
      id: 'query.run',
      title: 'SQL: run the query',
      group: 'View',
      keys: ['Ctrl+Enter'],
      when: () => query.sql.trim() !== '' || 'type a query or choose a preset first.',
      run: query.execute,
    },
    {
      id: 'query.cancel',
      title: 'SQL: cancel the running query',
      group: 'View',
      keys: ['Escape'],
      when: () => query.isRunning,
      run: query.cancel,
    },
    {
      id: 'query.edit',
      title: 'SQL: go to the editor',
      group: 'View',
      keys: ['/'],
      run: () => editor.value?.focus(),
    },
    {
      id: 'query.table',
      title: 'SQL: switch the result between table and chart',
      group: 'View',
      keys: ['T'],
      run: () => (query.form = query.form === 'table' ? 'chart' : 'table'),
    },
    {
      id: 'query.export',
      title: 'SQL: export the result as CSV',
      group: 'View',
      keys: [],
      when: () => (isExporting.value ? 'an export is in progress.' : hasResult()),
      run: () => exporting.attempt(exportRows),
    },
  ]),
);
</script>

<template>
  <WorkPane v-model:open="showsLibrary" inspector-label="Presets, history and tables">
    <template #toolbar>
      <CommandButton command="query.run" class="button-primary">Run query</CommandButton>
      <CommandButton v-if="query.isRunning && isSlow" command="query.cancel">Cancel</CommandButton>
      <button type="button" class="link ml-auto" @click="view.showHelp('sql')">SQL help</button>
      <button v-if="!showsLibrary" type="button" class="button" @click="showsLibrary = true">Presets</button>
    </template>

    <div class="flex h-full flex-col">
      <SqlEditor
        ref="editor"
        v-model="query.sql"
        class="h-[28%] min-h-16 shrink-0"
        :tables="query.description?.tables"
      />
      <div
        class="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3"
        :class="hasRows || status ? 'min-h-10 py-1' : ''"
      >
        <ChoiceRow
          v-if="hasRows"
          v-model="query.form"
          label="Show the result as"
          bare
          :choices="[
            { value: 'table', label: 'Table' },
            { value: 'chart', label: 'Chart' },
          ]"
        />
        <span class="min-w-0 flex-1 text-t2" role="status" data-testid="query-status">{{ status }}</span>
        <CommandButton v-if="hasRows" command="query.export">Export CSV</CommandButton>
      </div>
      <ErrorMessage
        v-if="exporting.error.value"
        class="error-text m-3"
        :text="`Nothing was exported. ${exporting.error.value}`"
      />
      <ErrorMessage v-if="query.error" class="error-text m-3" :text="query.error" />
      <p v-else-if="query.result === null" class="p-3 text-t2">
        Choose a preset, or type a query and run it.
      </p>
      <ResultTable
        v-else-if="query.form === 'table'"
        v-model:page="query.page"
        class="min-h-0 flex-1"
        :result="query.result"
        @go="(target) => attempt(() => query.showOnTimeline(target))"
      />
      <ResultChart
        v-else-if="query.chart"
        v-model="query.chart"
        class="min-h-0 flex-1"
        :result="query.result"
        :sql="query.result.sql"
        :file="file"
      />
      <p v-else class="p-3 text-t2">A chart needs a column of numbers, and this result has none.</p>
    </div>

    <template #inspector><QueryLibrary /></template>
  </WorkPane>
</template>
