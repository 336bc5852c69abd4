<script setup lang="ts">
import { nextTick, onMounted, useTemplateRef } from 'vue';
import { useViewStore, VIEW_TITLES } from '../stores/view.ts';

/** The frame of the pages of Learn, with a tab for each. */
const view = useViewStore();
const tabs = useTemplateRef('tabs');

const PAGES = [
  ['exercises', 'Tour and exercises'],
  ['why', VIEW_TITLES.why],
  ['change-a-rule', VIEW_TITLES['change-a-rule']],
  ['given-logs', VIEW_TITLES['given-logs']],
  ['incidents', VIEW_TITLES.incidents],
  ['stages', VIEW_TITLES.stages],
] as const;

// The tab that the user pressed disappears with the other page, so its twin takes the focus.
onMounted(async () => {
  await nextTick();
  if (PAGES.some(([name]) => name === view.before) && document.activeElement?.matches('body, main'))
    tabs.value?.querySelector<HTMLElement>('[aria-current]')?.focus();
});
</script>

<template>
  <div class="h-full overflow-y-auto px-8 pt-2 pb-9 [scrollbar-gutter:stable]" data-page-scroll tabindex="-1">
    <div class="@container mx-auto max-w-[60rem]">
      <nav ref="tabs" aria-label="Pages of Learn" class="mb-5 flex flex-wrap border-b border-line">
        <button
          v-for="[name, title] in PAGES"
          :key="name"
          type="button"
          class="-mb-px h-9 cursor-pointer border-y-2 border-transparent px-3 font-medium text-t2 hover:text-t1 focus-visible:-outline-offset-4 aria-[current]:border-b-accent aria-[current]:text-t1"
          :aria-current="view.name === name ? 'page' : undefined"
          @click="view.show(name)"
        >
          {{ title }}
        </button>
      </nav>
      <slot />
    </div>
  </div>
</template>
