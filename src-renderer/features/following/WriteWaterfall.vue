<script setup lang="ts">
import { computed, type CSSProperties } from 'vue';
import type { WaterfallRow } from '../../../src-main/explain/writes/waterfall.ts';
import { WRITE_PART_COLOURS } from './part-colours.ts';

/** The path of a write, as bars on a common time axis. In a narrow panel, each bar is below its text. */
const props = defineProps<{ rows: readonly WaterfallRow[] }>();
/** Work that did not delay the write is cut off at this multiple of the write's duration. */
const SCALE_MAX = 1.5;

/** A bar on the path is filled, another one that the quorum needed is outlined, and the rest are grey. */
function paint({ part, isOnPath, isNeeded }: WaterfallRow): CSSProperties {
  if (isOnPath) return { background: WRITE_PART_COLOURS[part] };
  if (isNeeded) return { border: `1.5px solid ${WRITE_PART_COLOURS[part]}` };
  return { background: 'color-mix(in srgb, var(--down) 35%, transparent)' };
}

const bars = computed(() => {
  const startNs = Math.min(...props.rows.map(({ fromNs }) => fromNs));
  const measure = (rows: readonly WaterfallRow[]): number =>
    Math.max(1, ...rows.map(({ toNs }) => toNs - startNs));
  const scaleNs = Math.min(
    measure(props.rows),
    SCALE_MAX * measure(props.rows.filter(({ isOnPath }) => isOnPath)),
  );
  const toPercent = (ns: number): number => Math.min((ns - startNs) / scaleNs, 1) * 100;
  return props.rows.map((row) => ({
    ...row,
    isCut: row.toNs - startNs > scaleNs,
    style: {
      marginLeft: `${toPercent(row.fromNs)}%`,
      width: `${toPercent(row.toNs) - toPercent(row.fromNs)}%`,
      ...paint(row),
    },
  }));
});
</script>

<template>
  <ol class="@container" aria-label="Path of the write">
    <li
      v-for="({ label, text, isNeeded, isCut, style }, at) in bars"
      :key="at"
      class="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-2 py-0.5 @xl:min-h-6.5 @xl:grid-cols-[min(17.5rem,35%)_minmax(0,1fr)] @xl:pl-2.5"
    >
      <span :class="!isNeeded && 'text-t3'">{{ label }}</span>
      <span class="contents items-center @xl:flex @xl:pr-44">
        <span
          class="col-span-full row-start-2 h-1.5 min-w-0.75 shrink-0 rounded-xs @xl:h-4"
          :class="isCut && 'mask-r-from-85%'"
          :style="style"
        ></span>
        <span class="whitespace-nowrap text-t3 tabular-nums @xl:ml-2.5">{{ text }}</span>
      </span>
    </li>
  </ol>
</template>
