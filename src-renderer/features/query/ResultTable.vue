<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { findNumericColumns, type ResultCell, type ResultRows } from './result.ts';
import { findRowTarget, type RowTarget } from './row-target.ts';

/** Shows one page of a query's rows. A row that refers to an event or a time has a button that goes there. */
const props = defineProps<{ result: ResultRows }>();
const page = defineModel<number>('page', { required: true });
defineEmits<{ go: [target: RowTarget] }>();

const PAGE_ROWS = 100;
const CELL_LENGTH_MAX = 2_000;
const numeric = computed(() => findNumericColumns(props.result));
const first = computed(() => page.value * PAGE_ROWS);
const pages = computed(() => Math.ceil(props.result.rows.length / PAGE_ROWS));
const rows = computed(() =>
  props.result.rows
    .slice(first.value, first.value + PAGE_ROWS)
    .map((cells) => ({ cells, target: findRowTarget(props.result.columns, cells) })),
);
const hasTargets = computed(() => rows.value.some(({ target }) => target !== null));
const scroller = useTemplateRef('scroller');
watch(rows, () => scroller.value?.scrollTo({ top: 0 }));

function format(cell: ResultCell): string {
  const text = String(cell ?? 'NULL');
  return text.length > CELL_LENGTH_MAX ? `${text.slice(0, CELL_LENGTH_MAX)}…` : text;
}
function turn(by: number): void {
  page.value = Math.min(Math.max(page.value + by, 0), pages.value - 1);
}
</script>

<template>
  <div class="flex flex-col">
    <div
      ref="scroller"
      class="relative min-h-0 flex-1 overflow-auto px-1 focus-visible:-outline-offset-2"
      tabindex="0"
      role="region"
      aria-label="Result rows"
    >
      <table class="table-plain !w-auto [font-variant-ligatures:none]">
        <thead class="sticky top-0 bg-s0">
          <tr>
            <th v-if="hasTargets" scope="col"><span class="sr-only">Timeline</span></th>
            <th
              v-for="(name, at) in result.columns"
              :key="at"
              scope="col"
              class="max-w-96 truncate"
              :class="numeric[at] && 'text-right'"
            >
              {{ name }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ cells, target }, number) in rows" :key="number" class="hover:bg-s2">
            <td v-if="hasTargets">
              <button
                v-if="target"
                type="button"
                class="min-h-6 cursor-pointer text-accent hover:underline"
                :aria-label="`Show row ${first + number + 1} in the Timeline`"
                @click="$emit('go', target)"
              >
                Show
              </button>
            </td>
            <td
              v-for="(cell, at) in cells"
              :key="at"
              class="mono max-w-96 truncate"
              :class="[numeric[at] && 'text-right', cell === null && 'text-t3 italic']"
              :title="typeof cell === 'string' ? format(cell) : undefined"
            >
              {{ format(cell) }}
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="rows.length === 0" class="px-2 py-1.5 text-t2">The query returned no rows.</p>
    </div>
    <div v-if="pages > 1" class="flex items-center gap-2 border-t border-line px-3 py-1">
      <button type="button" class="chip" :aria-disabled="page === 0" data-repeats @click="turn(-1)">
        Previous page
      </button>
      <button type="button" class="chip" :aria-disabled="page === pages - 1" data-repeats @click="turn(1)">
        Next page
      </button>
      <span class="text-t2">Rows {{ formatCount(first + 1) }} to {{ formatCount(first + rows.length) }}</span>
    </div>
  </div>
</template>
