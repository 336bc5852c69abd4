<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watchEffect } from 'vue';
import { hasBallots, measureColumns, type NodeLogsSlice } from '../../../src-main/api/index.ts';
import {
  cutValue,
  getShownValue,
  VALUE_COLUMNS_MAX,
} from '../../../src-main/explain/wording/entry-values.ts';
import { defineCommands } from '../../commands/registry.ts';
import { useCanvasSize } from '../../components/surface.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { formatCount as grouped } from '../../../src-main/explain/wording/format.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { useLogsAtCursor } from './logs-at-cursor.ts';
import { countPageColumns } from './log-paging.ts';
import LogsPager from './LogsPager.vue';
import { findAdjacentCell, getCellEntryTerm, buildLogMatrixRows } from './matrix-rows.ts';
import type { LogMatrixCell } from './matrix-rows.ts';
import { ROW_LABEL_WIDTH_PX } from '../../../src-main/explain/timeline/layout.ts';
import { watchSelectedEntry } from './selected-entry.ts';
import { getChosenValue } from './describe-slots.ts';
import SlotLegend from './SlotLegend.vue';
import SlotsTable from './SlotsTable.vue';

/**
 * A grid of all nodes' logs at the cursor, with one row per node and one column per index. Colour shows the
 * term. Committed entries are solid and others dashed, as on the nodes. For Paxos, the columns are slots, colour
 * shows the ballot's proposer, and a log may have holes.
 */
const run = useRunStore();
const view = useViewStore();
const cursor = useCursorStore();
const clusterState = useClusterState();
const appearance = useAppearanceStore();
const following = useFollowedItemStore();
const timeline = useTimelineStore();
const palette = computed(() => createPalette(appearance.tokens, run.words));

/** The minimum cell width, including the gap next to it. */
const CELL_PX = 36;
const DIGIT_PX = 7.5;
/** The space around and between the term and the value of a cell. */
const VALUE_PADDING_PX = 18;
const termColumns = computed(() =>
  Math.max(0, ...clusterState.nodes.map(({ term }) => run.words.number(term).length)),
);
/** The cell width that fits the longest term or ballot number. */
const cellPx = computed(() => Math.max(CELL_PX, Math.ceil(termColumns.value * DIGIT_PX) + 6));
const frame = ref<HTMLElement | null>(null);
const size = useCanvasSize(frame);
/** The width of each column from index 1, while the cells show values. */
const valueWidths = shallowRef<readonly number[]>([]);
const count = computed(() =>
  Math.min(
    countPageColumns(valueWidths.value, cellPx.value, size.value.widthPx - ROW_LABEL_WIDTH_PX - 12),
    200,
  ),
);
const { answer, error, indexes, lastIndex, atEnds, reveal, turn, toEnds } = useLogsAtCursor(count);
watchSelectedEntry(reveal);
// The query depends on `count`, so the widths cannot be declared after its answer.
watchEffect(() => (valueWidths.value = measureValueColumns(answer.value)));
const rows = computed(() =>
  answer.value ? buildLogMatrixRows(answer.value, indexes.value, run.words, view.namesNoOps) : [],
);
/** True for Paxos, where each slot is accepted, chosen and learned independently. */
const isSlots = computed(() => hasBallots(run.protocol));
const values = computed(() => {
  const given = answer.value;
  return given && isSlots.value ? indexes.value.map((_, at) => getChosenValue(given, at)) : [];
});
const commitMax = computed(() => Math.max(0, ...rows.value.map((row) => row.commit)));

const note = computed(() => {
  const more = run.system
    ? `The logs are inferred from the messages of ${run.isProgram ? 'your program' : run.system.name}.`
    : 'Underlined: the last applied entry.';
  return `Each entry shows its term. Solid: the node knows it is committed. Dashed: it does not. ${more}`;
});

function styleOf(cell: LogMatrixCell): Record<string, string> {
  if (cell.ballot === null) return {};
  const { hue, solid } = palette.value.term(cell.ballot);
  return cell.committed ? { background: solid.fill, color: solid.ink } : { '--hue': hue };
}

function measureValueColumns(logs: NodeLogsSlice | null): number[] {
  const widths: number[] = [];
  for (const { labels = [] } of logs?.nodes ?? [])
    for (const [at, label] of labels.entries()) {
      const value = getShownValue(label, view.namesNoOps);
      const columns =
        value === null ? 0 : termColumns.value + measureColumns(cutValue(value, VALUE_COLUMNS_MAX));
      widths[at] = Math.max(widths[at] ?? cellPx.value, columns * DIGIT_PX + VALUE_PADDING_PX);
    }
  return widths;
}

function getColumnStyle(index: number): Record<string, string> {
  const width = `${((valueWidths.value[index - 1] ?? cellPx.value) - 2) / 16}rem`;
  return { width, minWidth: width };
}

function textOf({ ballot, removed }: LogMatrixCell): string {
  if (ballot === null) return removed ? run.words.number(removed.term) : '';
  return ballot === 0 ? '?' : run.words.number(ballot);
}

/**
 * Returns the term of the entry that was overwritten in this cell, as a label. Returns an empty string if
 * there is no such entry or the label does not fit next to the current term.
 */
function replacedIn(cell: LogMatrixCell): string {
  const before = cell.term !== null && cell.removed ? run.words.number(cell.removed.term) : '';
  return before.length + textOf(cell).length > 3 ? '' : before;
}

/** Starts following the cell's log entry, which shows how it was replicated across the cluster. */
function follow(cell: LogMatrixCell): void {
  const term = getCellEntryTerm(cell);
  if (term !== null) void following.follow({ kind: 'entry', index: cell.index, term });
}
function isFollowed(cell: LogMatrixCell): boolean {
  const term = getCellEntryTerm(cell);
  return following.followed?.fates.some((fate) => fate.index === cell.index && fate.term === term) ?? false;
}

/** The key of the focused cell. Only one cell is reachable with Tab; the arrow keys move to the others. */
const focused = ref('');
const stop = computed(() => {
  const cells = rows.value.flatMap(({ node, cells: ofNode }) =>
    ofNode.filter((cell) => getCellEntryTerm(cell) !== null).map(({ index }) => `${node} ${index}`),
  );
  return cells.includes(focused.value) ? focused.value : cells.at(-1);
});
function moveFocus(event: KeyboardEvent, node: string, index: number): void {
  const next = findAdjacentCell(event.key, rows.value, node, index);
  if (next === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  if (next !== null)
    frame.value?.querySelector<HTMLElement>(`[data-cell="${next.node} ${next.index}"]`)?.focus();
}

const dispose = defineCommands([
  {
    id: 'timeline.logs-earlier',
    get title() {
      return `${run.words.logs}: show earlier ${run.words.entries}`;
    },
    group: 'View',
    keys: ['['],
    run: () => turn(-1),
  },
  {
    id: 'timeline.logs-later',
    get title() {
      return `${run.words.logs}: show later ${run.words.entries}`;
    },
    group: 'View',
    keys: [']'],
    run: () => turn(1),
  },
  {
    id: 'timeline.logs-ends',
    get title() {
      return `${run.words.logs}: follow the latest ${run.words.entries}`;
    },
    group: 'View',
    keys: ['\\'],
    run: toEnds,
  },
]);
onUnmounted(dispose);
</script>

<template>
  <div ref="frame" class="flex h-full min-h-0 flex-col bg-s0">
    <p v-if="error" class="px-4 py-2 text-fault">{{ error }}</p>
    <div
      class="@container min-h-0 flex-1 overflow-auto"
      tabindex="0"
      :aria-label="`${run.words.logs} of all nodes at the cursor`"
      role="region"
    >
      <template v-if="isSlots && timeline.asTable && answer">
        <LogsPager class="pl-3.5" :at-ends="atEnds" @turn="turn" @ends="toEnds" />
        <SlotsTable :window="answer" :rows="rows" :indexes="indexes" />
      </template>
      <table v-else-if="!error" class="border-separate border-spacing-x-0.5 border-spacing-y-0.5">
        <thead>
          <tr>
            <th scope="col" class="sticky left-0 w-30 min-w-30 bg-s0 pl-3.5 text-left font-normal">
              <LogsPager :at-ends="atEnds" @turn="turn" @ends="toEnds" />
            </th>
            <th
              v-for="(index, at) in indexes"
              :key="at"
              scope="col"
              :style="getColumnStyle(index)"
              class="mono h-6 p-0 text-left align-bottom font-normal whitespace-nowrap text-t3"
            >
              <span class="block w-0" :class="at % 3 === 0 || valueWidths.length > 0 ? '' : 'sr-only'">{{
                grouped(index)
              }}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="row.node">
            <th scope="row" class="sticky left-0 bg-s0 pl-4 text-left font-semibold">
              {{ row.node }}
              <span
                v-if="row.promise"
                class="mono ml-1 font-normal text-t2"
                :title="`${row.node} has promised ballot ${run.words.number(row.promise)}`"
                ><span class="sr-only">promised</span><span aria-hidden="true">≥</span>
                {{ run.words.number(row.promise) }}</span
              >
              <span class="sr-only">, {{ run.words.commit }} {{ row.commit }}</span>
            </th>
            <td
              v-if="row.snapshot"
              :colspan="row.snapshot.columns"
              :title="row.snapshot.title"
              class="snapshot h-4.5 max-w-0 overflow-hidden rounded-xs px-1.5 py-0 text-right whitespace-nowrap outline-1 -outline-offset-1 outline-learner"
              data-testid="snapshot-block"
            >
              {{ row.snapshot.text }}
            </td>
            <td
              v-for="(cell, at) in row.cells"
              :key="at"
              :title="(!cursor.playing && cell.title) || undefined"
              class="mono relative h-4.5 rounded-xs p-0 text-center whitespace-nowrap"
              :class="[
                cell.term === null && cell.removed
                  ? 'cursor-pointer text-fault line-through outline-1 -outline-offset-1 outline-dashed outline-fault'
                  : cell.term === null
                    ? `outline-1 -outline-offset-1 outline-dotted ${cell.hole ? 'outline-t2' : 'outline-line'}`
                    : 'cursor-pointer hover:outline-1 hover:outline-t1',
                cell.term !== null && !cell.committed
                  ? 'bg-s1 outline-1 -outline-offset-1 outline-(--hue) outline-dashed'
                  : '',
                isFollowed(cell)
                  ? 'z-1 font-bold !outline-2 !outline-offset-1 !outline-t1 !outline-solid'
                  : '',
                cell.unknownHere && !cell.isOverruled ? 'ring-2 ring-ok ring-inset' : '',
              ]"
              :style="styleOf(cell)"
              :data-followed="isFollowed(cell) || undefined"
              @click="follow(cell)"
            >
              <s v-if="replacedIn(cell)" class="text-[0.625rem]" aria-hidden="true">{{ replacedIn(cell) }}</s>
              {{ textOf(cell) }}
              <bdi v-if="cell.value" class="font-semibold">{{ cutValue(cell.value, VALUE_COLUMNS_MAX) }}</bdi>
              <span v-if="cell.term === null && cell.title" class="sr-only">{{ cell.title }}</span>
              <button
                v-if="getCellEntryTerm(cell) !== null && !cursor.playing"
                type="button"
                class="absolute inset-0 cursor-pointer"
                :tabindex="stop === `${row.node} ${cell.index}` ? 0 : -1"
                :data-cell="`${row.node} ${cell.index}`"
                :aria-label="`Follow ${cell.title}`"
                @focus="focused = `${row.node} ${cell.index}`"
                @keydown="moveFocus($event, row.node, cell.index)"
              ></button>
              <span
                v-if="cell.outbid"
                class="absolute -top-0.5 left-[calc(50%-1px)] h-1.5 w-0.5 bg-t1"
                aria-hidden="true"
              ></span>
              <span
                v-if="cell.appliedMark"
                class="absolute inset-x-0 -bottom-0.5 h-0.5 bg-t1"
                aria-hidden="true"
              ></span>
              <span
                v-if="cell.commitMark && !isSlots"
                class="absolute -inset-y-0.5 -right-0.5 w-0.5 bg-ok"
                aria-hidden="true"
              ></span>
            </td>
          </tr>
        </tbody>
        <tfoot v-if="rows.length > 0 && isSlots">
          <tr>
            <th
              scope="row"
              class="sticky left-0 bg-s0 pl-4 text-left align-top leading-3 font-normal text-t2"
            >
              chosen
            </th>
            <td
              v-for="(value, at) in values"
              :key="at"
              :title="value && `Chosen in slot ${grouped(indexes[at] ?? 0)}: ${value.whole}`"
              class="max-w-0 p-0 text-center align-top text-[0.6875rem] leading-3 tracking-tight text-t2 tabular-nums"
            >
              <template v-if="value">
                <span class="sr-only">{{ value.whole }}</span>
                <!-- Truncate the start of the value instead of the end, because generated values differ
                     only in their trailing counter. -->
                <span class="block truncate [direction:rtl]" aria-hidden="true"
                  ><bdi>{{ value.short }}</bdi></span
                >
              </template>
            </td>
          </tr>
        </tfoot>
        <tfoot v-else-if="rows.length > 0">
          <tr>
            <td class="sticky left-0 bg-s0"></td>
            <td v-for="(index, at) in indexes" :key="at" class="h-5 p-0 align-top whitespace-nowrap">
              <span v-if="index === commitMax" class="block w-0 pl-6 text-ok"
                >{{ run.words.commit }} {{ grouped(commitMax) }}</span
              >
            </td>
          </tr>
        </tfoot>
      </table>
      <p v-if="rows.length > 0 && lastIndex === 0" class="px-4 py-1 text-t3">
        No {{ run.words.entry }} has been {{ run.words.appended }} at this point.
      </p>
      <p v-if="!isSlots && lastIndex > 0" class="sticky left-0 px-4 pb-1 text-small text-t2">
        {{ note }}
      </p>
      <SlotLegend v-if="isSlots && !timeline.asTable && lastIndex > 0" />
    </div>
  </div>
</template>

<style scoped>
.snapshot {
  background: color-mix(in srgb, var(--learner) 18%, var(--s0));
  color: var(--t1);
}
</style>
