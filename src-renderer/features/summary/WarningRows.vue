<script setup lang="ts">
import { reactive } from 'vue';
import { replaceUnprintable } from '../../../src-main/api/index.ts';
import { SPARKLINE_BOX, type WarningRow } from '../../../src-main/explain/summary-layout/warning-table.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import QuotedLines from './QuotedLines.vue';

/** A table with one row per message, which opens to sample lines. */
defineProps<{ rows: readonly WarningRow[]; span: string }>();

const opened = reactive(new Set<number>());

function toggle(index: number): void {
  if (!opened.delete(index)) opened.add(index);
}
</script>

<template>
  <table class="mb-2 w-full table-fixed border-b border-line text-left max-sm:block">
    <thead class="text-t2 max-sm:hidden">
      <tr class="*:py-1.5 *:pr-4 *:font-normal">
        <th class="w-19">Level</th>
        <th>Message</th>
        <th class="w-[15%]">Node</th>
        <th class="w-21 text-right">Lines</th>
        <th v-if="span" class="w-[20%]">{{ span }}</th>
        <th class="w-8"><span class="sr-only">Samples</span></th>
      </tr>
    </thead>
    <tbody class="max-sm:block">
      <template v-for="(row, index) in rows" :key="index">
        <tr
          class="border-t border-line *:py-1.5 *:not-last:pr-4 max-sm:flex max-sm:flex-wrap max-sm:items-baseline"
        >
          <td :class="row.isError ? 'text-fault' : 'text-t2'">{{ row.level }}</td>
          <td class="max-sm:order-last max-sm:basis-full max-sm:!pt-0">
            <p class="mono">{{ replaceUnprintable(row.message) }}</p>
            <p class="text-t2">{{ row.note }}</p>
            <p v-if="row.explanation">{{ replaceUnprintable(row.explanation) }}</p>
          </td>
          <td class="font-semibold">{{ replaceUnprintable(row.who) }}</td>
          <td class="text-right tabular-nums">{{ formatCount(row.count) }}</td>
          <td v-if="span" class="max-sm:hidden">
            <svg
              v-if="row.sparkline"
              :viewBox="SPARKLINE_BOX"
              class="border-b border-line fill-t2"
              aria-hidden="true"
            >
              <path :d="row.sparkline" />
            </svg>
          </td>
          <td>
            <button
              v-if="row.samples.length > 0"
              type="button"
              class="min-h-6 cursor-pointer whitespace-nowrap text-accent hover:underline"
              :aria-expanded="opened.has(index)"
              @click="toggle(index)"
            >
              lines
            </button>
          </td>
        </tr>
        <tr v-if="opened.has(index)" class="max-sm:grid max-sm:grid-cols-1">
          <td :colspan="span ? 6 : 5"><QuotedLines :lines="row.samples" /></td>
        </tr>
      </template>
    </tbody>
  </table>
</template>
