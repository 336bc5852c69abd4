<script setup lang="ts">
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import { describeRemarks, describeRenaming, describeVoters, toNodeId } from '../../../src-main/api/index.ts';
import type { GivenEntry, LogsAnswer, PastedLogs } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { assignTermHues } from './term-hues.ts';

/** Shows how the text was read, with one row for each node. With an answer, it adds who can win and what is safe. */
const props = defineProps<{ pasted: PastedLogs; marked: readonly GivenEntry[]; answer: LogsAnswer | null }>();
const appearance = useAppearanceStore();
const palette = computed(() => createPalette(appearance.tokens));

const indexes = computed(() => {
  const { nodes, firstIndex } = props.pasted;
  return Array.from(
    { length: Math.max(...nodes.map(({ log = [] }) => log.length)) },
    (_, at) => firstIndex + at,
  );
});

const columns = computed(() => Math.max(1, indexes.value.length));

/** In rem: the width of an entry, and that of a name and an answer together. */
const WIDTHS = { entry: 1.625, rest: 18.5 };
const { width } = useElementSize(useTemplateRef('frame'));
/** An answer that does not fit beside its log goes below it, so that it needs no scrolling. */
const isBeside = computed(
  () => width.value / appearance.tokens.rem >= columns.value * WIDTHS.entry + WIDTHS.rest,
);

const VERDICTS = new Map([
  [true, 'Can win'],
  [false, 'Cannot win'],
  [undefined, 'Unknown'],
]);

const rows = computed(() => {
  const { pasted, marked } = props;
  const hues = assignTermHues(pasted.nodes.flatMap(({ log = [] }) => log));
  const showsIds = describeRenaming(pasted) === '' && pasted.nodes.every(({ log }) => log);
  const safe: typeof pasted.nodes = props.answer?.safe?.length ? [{ log: props.answer.safe }] : [];
  return [...pasted.nodes, ...safe].map((given, node) => {
    const { log = [], last } = given;
    const isSafeRow = node === pasted.nodes.length;
    const id = isSafeRow ? 'Safe' : toNodeId(node);
    const name = pasted.names[node] || id;
    const cells = log.map((term, at) => {
      const { fill, ink } = palette.value.term(hues.get(term) ?? term).solid;
      const isMarked = marked.some((entry) => entry.node === node && entry.at === at);
      return { term, isMarked, style: { background: fill, color: ink } };
    });
    const candidacy = props.answer?.candidacies[node];
    const answer = candidacy && {
      verdict: VERDICTS.get(candidacy.canWin),
      tone: candidacy.canWin ? 'text-t1' : 'text-t3',
      votes: describeVoters(candidacy, node, pasted),
    };
    const ending = last ? `last index ${last.index}, last term ${last.term}` : 'unknown';
    const standIn = given.log ? 'empty' : ending;
    return {
      id,
      name,
      hasId: showsIds && name !== id,
      remarks: describeRemarks(given),
      isSafeRow,
      cells,
      standIn,
      answer,
    };
  });
});
</script>

<template>
  <div ref="frame" class="@container overflow-x-auto" role="region" aria-label="The given logs" tabindex="0">
    <table class="border-collapse">
      <thead v-if="indexes.length > 0" class="text-t2">
        <tr>
          <th scope="row" class="sticky left-0 bg-(--page) pr-3 text-left font-normal">Index</th>
          <th v-for="index in indexes" :key="index" scope="col" class="mono px-px font-normal">
            {{ index }}
          </th>
        </tr>
      </thead>
      <tbody v-for="row in rows" :key="row.id">
        <tr :class="row.isSafeRow && 'border-t border-line *:pt-1.5'">
          <th
            scope="row"
            class="sticky left-0 z-1 bg-(--page) py-0.5 pr-3 text-left font-semibold whitespace-nowrap"
          >
            {{ row.name }}
            <span v-if="row.hasId" class="ml-0.5 font-normal text-t2">{{ row.id }}</span>
            <span v-if="row.remarks" class="block font-normal text-t2">{{ row.remarks }}</span>
          </th>
          <td v-for="(cell, at) in row.cells" :key="at" class="px-px py-0.5">
            <div
              class="mono h-6 min-w-6 rounded-sm text-center leading-6"
              :class="cell.isMarked && 'relative outline-2 outline-offset-1 outline-fault'"
              :style="cell.style"
            >
              {{ cell.term }}
            </div>
          </td>
          <td
            v-if="row.cells.length < columns"
            :colspan="columns - row.cells.length"
            class="h-7 whitespace-nowrap text-t2"
          >
            {{ row.cells.length === 0 ? row.standIn : '' }}
          </td>
          <template v-if="row.answer && isBeside">
            <td class="px-3 font-semibold whitespace-nowrap" :class="row.answer.tone">
              {{ row.answer.verdict }}
            </td>
            <td class="min-w-36 py-0.5 leading-4 text-t2">{{ row.answer.votes }}</td>
          </template>
        </tr>
        <tr v-if="row.answer && !isBeside">
          <td :colspan="columns + 1" class="pb-1.5">
            <p class="sticky left-0 max-w-[100cqw] text-t2">
              <span class="mr-2 font-semibold" :class="row.answer.tone">{{ row.answer.verdict }}</span>
              {{ row.answer.votes }}
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
