<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { nextTick, useTemplateRef } from 'vue';

/** The heading of a section or list item that opens on request. The opened content is scrolled into view. */
const { level = 2 } = defineProps<{ level?: 2 | 3 }>();
const isOpen = defineModel<boolean>({ required: true });
const heading = useTemplateRef<HTMLElement>('heading');

async function toggle(): Promise<void> {
  isOpen.value = !isOpen.value;
  await nextTick();
  if (isOpen.value) heading.value?.closest('section, li')?.scrollIntoView({ block: 'nearest' });
}
</script>

<template>
  <component :is="`h${level}`" ref="heading" class="font-semibold">
    <button
      type="button"
      class="-ml-1 flex min-h-7 cursor-pointer items-center gap-1 rounded pr-1 hover:text-accent"
      :aria-expanded="isOpen"
      @click="toggle"
    >
      <ChevronRight class="size-4 text-t2" :class="isOpen && 'rotate-90'" aria-hidden="true" />
      <slot />
    </button>
  </component>
</template>
