<script setup lang="ts">
import { computed, type CSSProperties } from 'vue';
import type { EndCell, EndState } from '../../../src-main/api/index.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { findNodeDifferences } from '../../../src-main/explain/end-state/find-differences.ts';
import { VALUE_COLUMNS_MAX } from '../../../src-main/explain/wording/entry-values.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** What each node holds at the end of one run. It marks the nodes that differ in the `other` run. */
const props = defineProps<{ label: string; end: EndState; other?: EndState | undefined }>();
const appearance = useAppearanceStore();
const palette = computed(() => createPalette(appearance.tokens));
const differs = computed(() => findNodeDifferences(props.end, props.other));

function getCellStyle({ hue, isCommitted }: EndCell): CSSProperties {
  const { solid, hue: line } = palette.value.term(hue);
  return isCommitted
    ? { background: solid.fill, color: solid.ink, borderColor: solid.fill }
    : { borderColor: line, borderStyle: 'dashed' };
}
</script>

<template>
  <section class="grid max-w-full grid-cols-[minmax(0,auto)] content-start gap-y-1.5" :aria-label="label">
    <h2 class="text-[1rem] font-bold">{{ label }}</h2>
    <div class="overflow-x-auto" tabindex="0" role="group" aria-label="Nodes">
      <table class="w-full">
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th v-for="position in end.positions" :key="position" scope="col" class="whitespace-nowrap">
              {{ position }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="({ id, state, cells }, row) in end.nodes"
            :key="id"
            :data-differs="differs[row] || undefined"
          >
            <th scope="row" class="whitespace-nowrap">
              <b class="font-semibold">{{ id }}</b> <span class="text-t2">{{ state }}</span>
              <span v-if="differs[row]" class="sr-only">(differs)</span>
            </th>
            <td v-for="(cell, at) in cells" :key="at" class="whitespace-nowrap">
              <span v-if="cell === 'snapshot'" class="text-t2">in snapshot</span>
              <span
                v-else-if="cell"
                class="mono inline-block rounded-sm border px-1.5"
                :class="cell.value.length > VALUE_COLUMNS_MAX && 'whitespace-normal'"
                :style="getCellStyle(cell)"
              >
                {{ cell.term }} <b class="font-bold">{{ cell.value }}</b>
                <span v-if="cell.isCommitted" class="sr-only">({{ end.committed }})</span>
              </span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="w-0 min-w-full" :class="end.harm && 'font-semibold text-violation'">
      {{ end.outcome ?? end.harm ?? 'The checks found no violation.' }}
    </p>
  </section>
</template>
