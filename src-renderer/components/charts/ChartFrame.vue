<script setup lang="ts">
import { Download } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed, ref, shallowRef, useTemplateRef } from 'vue';
import { toFileStem } from '../../../src-main/api/index.ts';
import type { Figure } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import DisclosureHeading from '../DisclosureHeading.vue';
import type { LegendEntry } from './chart-style.ts';
import type { ChartTable } from './chart-table.ts';
import { downloadTable } from './download-table.ts';
import ChartSql from './ChartSql.vue';
import ChartDataTable from './ChartDataTable.vue';
import FigureDialog from './FigureDialog.vue';
import LegendSwatch from './LegendSwatch.vue';

/**
 * Wraps a chart with its title, legend and export menu. With `asTable`, it shows the data table instead of
 * the chart.
 */
const props = defineProps<{
  title: string;
  /** A short description of what the chart shows. */
  about?: string;
  legend?: readonly LegendEntry[];
  /** Names the parameters whose values the legend lists. */
  legendTitle?: string | undefined;
  table: ChartTable;
  /** Loads the raw data of the chart, with one row per trial. */
  raw?: () => Promise<ChartTable>;
  asTable: boolean;
  /** An SQL query that returns the chart's data. The `sqlOf` prop names the database file to run it on. */
  sql: string;
  sqlOf: string;
  /** Returns the data as figures for a paper, starting with the one on screen. Absent if there is no data. */
  figures?: (() => Figure[]) | undefined;
  /** The prefix for the names of exported files. */
  file: string;
  /** True if exporting this chart is the main action of the page. */
  isMain?: boolean;
}>();
/** Bind this for a chart that opens on request. While it is closed, only its title and `about` are shown. */
const isOpen = defineModel<boolean | undefined>('open', { default: undefined });

const announcer = useAnnouncer();
const sqlOpen = ref(false);
const figureOpen = ref(false);
/** The figures as they were when their dialog was last opened. */
const exported = shallowRef<Figure[]>([]);
const stem = computed(() => `${toFileStem(props.file)}-${toFileStem(props.title)}`);

const menuButton = useTemplateRef<{ $el: HTMLElement }>('menuButton');
/** A dialog would return the focus to the menu item that opened it, which no longer exists. */
function focusMenuButton(event: Event): void {
  event.preventDefault();
  menuButton.value?.$el.focus();
}

function openFigure(): void {
  exported.value = props.figures?.() ?? [];
  figureOpen.value = true;
}
async function saveRaw(): Promise<void> {
  try {
    if (props.raw) downloadTable(`${stem.value}-trials`, await props.raw());
  } catch (cause) {
    announcer.announceError(formatError(cause));
  }
}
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
        <DropdownMenuRoot>
          <DropdownMenuTrigger
            ref="menuButton"
            class="button shrink-0"
            :class="isMain ? 'button-primary' : 'button-bare text-t2'"
            :aria-label="`Export: ${title}`"
            title="Export as a figure, CSV or SQL"
          >
            <Download class="size-4" :stroke-width="1.5" aria-hidden="true" /> Export
          </DropdownMenuTrigger>
          <DropdownMenuPortal>
            <DropdownMenuContent class="menu" align="end" :side-offset="4">
              <DropdownMenuItem class="menu-item" :disabled="!figures" @select="openFigure">
                Figure… <span class="text-t2">PDF, SVG or PNG</span>
              </DropdownMenuItem>
              <DropdownMenuItem
                class="menu-item"
                :disabled="table.rows.length === 0"
                @select="downloadTable(stem, table)"
              >
                CSV <span class="text-t2">chart data</span>
              </DropdownMenuItem>
              <DropdownMenuItem v-if="raw" class="menu-item" @select="saveRaw">
                CSV <span class="text-t2">all trials</span>
              </DropdownMenuItem>
              <DropdownMenuItem class="menu-item" @select="sqlOpen = true">
                SQL <span class="text-t2">query</span>
              </DropdownMenuItem>
            </DropdownMenuContent>
          </DropdownMenuPortal>
        </DropdownMenuRoot>
      </div>
    </div>
    <template v-if="isOpen !== false">
      <div v-if="!asTable && legend?.length" class="flex flex-wrap gap-x-4 py-1">
        <span v-if="legendTitle" class="text-t2">{{ legendTitle }}:</span>
        <span v-for="one in legend" :key="one.name" class="whitespace-nowrap text-t2"
          ><LegendSwatch :entry="one" class="mr-1.5" />{{ one.name }}</span
        >
      </div>
      <ChartDataTable v-if="asTable" class="min-h-0 flex-1" :label="title" :table="table" />
      <div v-else class="min-h-0 flex-1"><slot /></div>
      <slot v-if="!asTable" name="footer" />
    </template>
    <FigureDialog
      v-if="exported[0]"
      :open="figureOpen"
      :figures="exported"
      :initial="exported[0]"
      :stem="`${stem}-figure`"
      @close="figureOpen = false"
      @close-auto-focus="focusMenuButton"
    />
    <ChartSql
      :open="sqlOpen"
      :title="title"
      :sql="sql"
      :of="sqlOf"
      @close="sqlOpen = false"
      @close-auto-focus="focusMenuButton"
    />
  </section>
</template>
