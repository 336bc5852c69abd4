<script setup lang="ts">
import { ChevronLeft, ChevronRight, ChevronsRight } from '@lucide/vue';
import { useRunStore } from '../../stores/run.ts';

/** The buttons that page through the log matrix. */
defineProps<{
  /** True if the log matrix scrolls automatically to show the newest entries. */
  atEnds: boolean;
}>();
const emit = defineEmits<{ turn: [pages: number]; ends: [] }>();
const run = useRunStore();
</script>

<template>
  <span class="flex items-center gap-0.5">
    <button
      type="button"
      class="button button-bare"
      :aria-label="`Earlier ${run.words.entries}`"
      data-repeats
      @click="emit('turn', -1)"
    >
      <ChevronLeft class="size-4" />
    </button>
    <button
      type="button"
      class="button button-bare"
      :aria-label="`Later ${run.words.entries}`"
      data-repeats
      @click="emit('turn', 1)"
    >
      <ChevronRight class="size-4" />
    </button>
    <button
      type="button"
      class="button button-bare"
      aria-label="Follow the ends of the logs"
      :disabled="atEnds"
      @click="emit('ends')"
    >
      <ChevronsRight class="size-4" />
    </button>
  </span>
</template>
