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
import { toFileStem, listChangedRuleNotes } from '../../../src-main/api/index.ts';
import type { Figure } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from './chart-table.ts';
import { downloadTable } from './download-table.ts';
import ChartSql from './ChartSql.vue';
import FigureDialog from './FigureDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';

/** The export menu of a chart, with its dialogs. */
const props = defineProps<{
  title: string;
  table: ChartTable;
  /** Loads the raw data of the chart, with one row per trial. */
  raw?: () => Promise<ChartTable>;
  /** An SQL query that returns the chart's data. The `sqlOf` prop names the database file to run it on. */
  sql: string;
  sqlOf: string;
  /** Returns the data as figures for a paper, starting with the one on screen. Absent if there is no data. */
  figures?: (() => Figure[]) | undefined;
  /** The prefix for the names of exported files. */
  file: string;
  buttonClass?: string;
}>();

const announcer = useAnnouncer();
const run = useRunStore();
const view = useViewStore();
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
  const notes = view.needsRun && run.info ? listChangedRuleNotes(run.info) : [];
  exported.value = (props.figures?.() ?? []).map((figure) =>
    notes.length === 0 ? figure : { ...figure, note: [figure.note, ...notes].filter(Boolean).join(' ') },
  );
  figureOpen.value = true;
}
async function save(name: string, load = props.table.loadWhole): Promise<void> {
  try {
    downloadTable(name, (await load?.()) ?? props.table);
  } catch (cause) {
    announcer.announceError(formatError(cause));
  }
}
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger
      ref="menuButton"
      class="button shrink-0"
      :class="buttonClass"
      :aria-label="`Export: ${title}`"
      title="Export as a figure, CSV or SQL"
    >
      <Download class="size-4" :stroke-width="1.5" aria-hidden="true" /> Export
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" align="end" :side-offset="4">
        <DropdownMenuItem class="menu-item" :disabled="!figures" @select="openFigure">
          Figure… <span class="text-t2">{{ HAS_LAB ? 'PDF, SVG or PNG' : 'SVG or PNG' }}</span>
        </DropdownMenuItem>
        <DropdownMenuItem class="menu-item" :disabled="table.rows.length === 0" @select="save(stem)">
          CSV <span class="text-t2">chart data</span>
        </DropdownMenuItem>
        <DropdownMenuItem v-if="raw" class="menu-item" @select="save(`${stem}-trials`, raw)">
          CSV <span class="text-t2">all trials</span>
        </DropdownMenuItem>
        <DropdownMenuItem class="menu-item" @select="sqlOpen = true">
          SQL <span class="text-t2">query</span>
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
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
</template>
