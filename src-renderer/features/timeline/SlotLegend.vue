<script setup lang="ts">
import { SLOT_SYMBOLS } from '../../wording/legend-symbols.ts';

/** The legend of the slot grid, with the same markers as the grid. */
</script>

<template>
  <ul
    class="sticky left-0 flex flex-wrap items-center gap-x-3 gap-y-0.5 bg-s0 px-4 py-0.5 text-xs text-t2 @min-[50rem]:bottom-0"
    aria-label="Slot legend"
  >
    <li class="whitespace-nowrap"><span class="mono" aria-hidden="true">≥</span> promised</li>
    <li
      v-for="{ word, means, mark } in SLOT_SYMBOLS"
      :key="word"
      class="flex items-center gap-1 whitespace-nowrap"
      :title="means"
    >
      <span class="relative h-3 w-4 rounded-xs" :class="mark" aria-hidden="true"></span>{{ word }}
    </li>
  </ul>
</template>

<style scoped>
.mark-accepted,
.mark-unknown,
.mark-outbid {
  outline: 1px dashed var(--t2);
  outline-offset: -1px;
}
.mark-applied {
  background: color-mix(in srgb, var(--t2) 35%, var(--s0));
}
.mark-chosen {
  background: var(--t2);
}
.mark-unknown {
  box-shadow: inset 0 0 0 2px var(--ok);
}
.mark-nothing {
  outline: 1px dotted var(--t3);
  outline-offset: -1px;
}
.mark-outbid::before {
  position: absolute;
  top: -2px;
  left: calc(50% - 1px);
  width: 2px;
  height: 6px;
  background: var(--t1);
  content: '';
}
.mark-applied::after {
  position: absolute;
  right: 0;
  bottom: -2px;
  left: 0;
  height: 2px;
  background: var(--t1);
  content: '';
}
</style>
