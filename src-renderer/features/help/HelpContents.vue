<script setup lang="ts">
import { computed } from 'vue';
import { LICENCES_PAGE, SHORTCUTS_PAGE, useHelpStore } from './help-store.ts';

/** Lists the pages, by part of the manual. A part without guides is collapsed until one of its pages is shown. */
const props = defineProps<{ shown: string }>();
const emit = defineEmits<{ page: [name: string] }>();
const help = useHelpStore();

const ROW =
  'block w-full cursor-pointer rounded-md px-2.5 py-1 text-left hover:bg-s2 hover:text-t1 aria-[current]:bg-s3 aria-[current]:font-medium aria-[current]:text-t1';

const parts = computed(() => {
  const listed = help.pages.filter(({ name }) => name !== LICENCES_PAGE);
  const titles = new Set(listed.map(({ part }) => part));
  const others = [
    { name: SHORTCUTS_PAGE, title: 'Keyboard shortcuts' },
    ...help.pages.filter(({ name }) => name === LICENCES_PAGE),
  ];
  return [
    ...[...titles].map((title) => {
      const pages = listed.filter(({ part }) => part === title);
      return { title, pages, isFold: title !== undefined && pages[0]?.kind !== 'guide' };
    }),
    { title: undefined, pages: others, isFold: false },
  ];
});
</script>

<template>
  <div class="flex min-h-full flex-col gap-3">
    <component
      :is="isFold ? 'details' : 'div'"
      v-for="({ title, pages, isFold }, at) in parts"
      :key="at"
      :open="(isFold && pages.some(({ name }) => name === props.shown)) || undefined"
      class="last:mt-auto last:text-t2"
    >
      <summary v-if="isFold" class="cursor-pointer px-2.5 pb-0.5 text-small text-t3">{{ title }}</summary>
      <p v-else-if="title" class="px-2.5 pb-0.5 text-small text-t3">{{ title }}</p>
      <ul :aria-label="title">
        <li v-for="page in pages" :key="page.name">
          <button
            type="button"
            :class="ROW"
            :aria-current="shown === page.name ? 'page' : undefined"
            @click="emit('page', page.name)"
          >
            {{ page.title }}
          </button>
        </li>
      </ul>
    </component>
  </div>
</template>
