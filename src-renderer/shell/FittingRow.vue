<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core';
import { useTemplateRef } from 'vue';

/**
 * A row that shows as many of its buttons as fit, in order. No button is clipped, and hidden ones cannot be
 * focused.
 */
const row = useTemplateRef<HTMLElement>('row');
useResizeObserver(row, () => {
  const [start, ...buttons] = row.value?.children ?? [];
  for (const button of buttons)
    button.toggleAttribute(
      'inert',
      button.getBoundingClientRect().top > (start?.getBoundingClientRect().bottom ?? 0),
    );
});
</script>

<template>
  <!-- Buttons that do not fit wrap to a hidden second line. The padding keeps focus rings from being
       clipped. -->
  <div
    ref="row"
    class="-m-1 flex h-9 min-w-0 shrink-[10000] flex-wrap justify-end gap-x-2 gap-y-3 overflow-hidden p-1"
  >
    <span class="-mr-2 h-7 w-0"></span>
    <slot />
  </div>
</template>
