<script setup lang="ts">
import { computed } from 'vue';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from './chart-table.ts';
import { formatCell } from './chart-table.ts';

/** Shows a chart's data as a table of at most `ROWS_MAX` rows, without empty columns. The CSV export contains everything. */
const props = defineProps<{ label: string; table: ChartTable }>();
const ROWS_MAX = 1_000;
const rows = computed(() => props.table.rows.slice(0, ROWS_MAX));
const columns = computed(() =>
  props.table.columns
    .map((column, at) => ({ ...column, at }))
    .filter(({ at }) => rows.value.length === 0 || rows.value.some(({ cells }) => cells[at] !== null)),
);
</script>

<template>
  <div class="overflow-auto" tabindex="0" role="region" :aria-label="`${label} as a table`">
    <table class="table-plain">
      <thead class="sticky top-0 bg-page">
        <tr>
          <th
            v-for="column in columns"
            :key="column.name"
            scope="col"
            class="align-bottom !whitespace-normal"
            :class="column.at > 0 && 'text-right'"
          >
            {{ column.heading ?? column.name }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, number) in rows" :key="number" class="hover:bg-s2">
          <td
            v-for="column in columns"
            :key="column.at"
            class="mono whitespace-nowrap"
            :class="column.at > 0 && 'text-right'"
          >
            <button
              v-if="column.at === 0 && row.go"
              type="button"
              class="cursor-pointer text-accent hover:underline"
              @click="row.go()"
            >
              {{ row.title ?? formatCell(row.cells[column.at] ?? null, column) }}
            </button>
            <template v-else>{{ formatCell(row.cells[column.at] ?? null, column) }}</template>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="table.rows.length === 0" class="px-2 py-1.5 text-t2">No data yet.</p>
    <p v-else-if="table.rows.length > rows.length" class="px-2 py-1.5 text-t2">
      Export as CSV to see {{ pluralize(table.rows.length - rows.length, 'more row') }}.
    </p>
  </div>
</template>
