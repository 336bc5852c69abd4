<script setup lang="ts">
import { computed } from 'vue';
import { describeVoters, toNodeId } from '../../../src-main/api/index.ts';
import type { BrokenRule, Outlook, PastedLogs } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { assignTermHues } from './term-hues.ts';

/** Shows how the text was read, with one row for each node. With an outlook, it adds who can win and what is safe. */
const props = defineProps<{ pasted: PastedLogs; broken: readonly BrokenRule[]; outlook: Outlook | null }>();
const appearance = useAppearanceStore();
const palette = computed(() => createPalette(appearance.tokens));

const indexes = computed(() => {
  const { logs, firstIndex } = props.pasted;
  return Array.from({ length: Math.max(...logs.map(({ length }) => length)) }, (_, at) => firstIndex + at);
});

const rows = computed(() => {
  const { pasted, outlook } = props;
  const hues = assignTermHues(pasted.logs.flat());
  const marked = props.broken.flatMap(({ entries }) => entries);
  const safe = outlook && outlook.safe.length > 0 ? [outlook.safe] : [];
  return [...pasted.logs, ...safe].map((log, node) => {
    const isSafeRow = node === pasted.logs.length;
    const id = isSafeRow ? 'Safe' : toNodeId(node);
    const name = pasted.names[node] || id;
    const cells = log.map((term, at) => {
      const { fill, ink } = palette.value.term(hues.get(term) ?? term).solid;
      const isMarked = marked.some((entry) => entry.node === node && entry.at === at);
      return { term, isMarked, style: { background: fill, color: ink } };
    });
    const candidate = outlook?.candidates[node];
    const votes = outlook && candidate ? describeVoters(outlook, node, pasted) : '';
    return { id, name, isSafeRow, cells, canWin: candidate?.canWin, votes };
  });
});
</script>

<template>
  <div class="overflow-x-auto" role="region" aria-label="The given logs" tabindex="0">
    <table class="border-collapse">
      <thead v-if="indexes.length > 0" class="text-t2">
        <tr>
          <th scope="row" class="pr-3 text-left font-normal">Index</th>
          <th v-for="index in indexes" :key="index" scope="col" class="mono px-px font-normal">
            {{ index }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.id" :class="row.isSafeRow && 'border-t border-line *:pt-1.5'">
          <th
            scope="row"
            class="sticky left-0 bg-(--page) py-0.5 pr-3 text-left font-semibold whitespace-nowrap"
          >
            {{ row.name }}
            <span v-if="row.name !== row.id" class="ml-0.5 font-normal text-t2">{{ row.id }}</span>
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
            v-if="row.cells.length < Math.max(1, indexes.length)"
            :colspan="Math.max(1, indexes.length - row.cells.length)"
            class="h-7 text-t2"
          >
            {{ row.cells.length === 0 ? 'empty' : '' }}
          </td>
          <td v-if="row.votes" class="sticky right-0 bg-(--page) py-0.5 pl-4">
            <div class="flex items-center gap-3">
              <span class="w-[4.75rem] shrink-0 font-semibold" :class="!row.canWin && 'text-t3'">
                {{ row.canWin ? 'Can win' : 'Cannot win' }}
              </span>
              <span class="min-w-40 leading-4 text-t2">{{ row.votes }}</span>
            </div>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
