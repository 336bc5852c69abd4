<script setup lang="ts">
import { computed } from 'vue';
import { toNodeId } from '../../../src-main/api/index.ts';
import type { BrokenRule, PastedLogs } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** Shows how the text was read: one row for each node, and a cell with the term of each entry. */
const props = defineProps<{ pasted: PastedLogs; marked: BrokenRule['entries'] }>();
const appearance = useAppearanceStore();
const palette = computed(() => createPalette(appearance.tokens));

const rows = computed(() =>
  props.pasted.logs.map((log, node) => {
    const [id, name] = [toNodeId(node), props.pasted.names[node]];
    const cells = log.map((term, at) => {
      const { fill, ink } = palette.value.term(term).solid;
      const isMarked = props.marked.some((entry) => entry.node === node && entry.at === at);
      return { term, isMarked, style: { background: fill, color: ink } };
    });
    return { id, name: name === id ? '' : name, cells };
  }),
);
</script>

<template>
  <div class="overflow-x-auto" role="region" aria-label="The given logs" tabindex="0">
    <table class="-ml-1 border-separate border-spacing-1">
      <tbody>
        <tr v-for="row in rows" :key="row.id">
          <th scope="row" class="h-6 pr-2 text-left font-semibold whitespace-nowrap">
            {{ row.id }} <span v-if="row.name" class="ml-1 font-normal text-t2">{{ row.name }}</span>
          </th>
          <td v-if="row.cells.length === 0" colspan="3" class="text-t2">empty</td>
          <td
            v-for="(cell, at) in row.cells"
            :key="at"
            class="mono w-7 min-w-7 rounded-sm p-0 text-center"
            :class="cell.isMarked && 'outline-2 outline-offset-1 outline-fault'"
            :style="cell.style"
            :title="`Index ${at + 1}, term ${cell.term}`"
          >
            {{ cell.term }}
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
