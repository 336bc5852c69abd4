<script setup lang="ts">
import type { Figure } from '../../../src-main/api/index.ts';
import DisclosureHeading from '../DisclosureHeading.vue';
import type { LegendEntry } from './chart-style.ts';
import type { ChartTable } from './chart-table.ts';
import ChartDataTable from './ChartDataTable.vue';
import ChartExport from './ChartExport.vue';
import ChartLegend from './ChartLegend.vue';

/**
 * Wraps a chart with its title, legend and export menu. With `asTable`, it shows the data table instead of
 * the chart.
 */
defineProps<{
  title: string;
  /** A short description of what the chart shows. */
  about?: string;
  legend?: readonly LegendEntry[];
  table: ChartTable;
  asTable: boolean;
  /** An SQL query that returns the chart's data. The `sqlOf` prop names the database file to run it on. */
  sql: string;
  sqlOf: string;
  /** Returns the data as figures for a paper, starting with the one on screen. Absent if there is no data. */
  figures?: (() => Figure[]) | undefined;
  /** The prefix for the names of exported files. */
  file: string;
}>();
/** Bind this for a chart that opens on request. While it is closed, only its title and `about` are shown. */
const isOpen = defineModel<boolean | undefined>('open', { default: undefined });
</script>

<template>
  <section class="flex min-h-0 min-w-0 flex-col py-1.5" :aria-label="title">
    <div class="flex flex-wrap items-center gap-x-3 gap-y-1">
      <slot name="heading">
        <h2 v-if="isOpen === undefined" class="text-title font-semibold">{{ title }}</h2>
        <DisclosureHeading v-else v-model="isOpen">{{ title }}</DisclosureHeading>
        <span class="flex-1 text-t2" :class="about && 'basis-40'">{{ about }}</span>
      </slot>
      <div v-if="isOpen !== false" class="flex flex-wrap items-center gap-x-3 gap-y-1">
        <slot name="options" />
        <ChartExport
          v-bind="{ title, table, sql, sqlOf, figures, file }"
          button-class="button-bare text-t2"
        />
      </div>
    </div>
    <template v-if="isOpen !== false">
      <ChartLegend v-if="!asTable && legend?.length" :entries="legend" />
      <ChartDataTable v-if="asTable" class="min-h-0 flex-1" :label="title" :table="table" />
      <div v-else class="min-h-0 flex-1"><slot /></div>
    </template>
  </section>
</template>
