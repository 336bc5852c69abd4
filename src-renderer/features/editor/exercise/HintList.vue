<script setup lang="ts">
import { removeItem } from './exercise-edits.ts';
import InlineText from './InlineText.vue';
import { usePageContext } from './page-context.ts';
import PageAction from './PageAction.vue';
import type { TextField } from './read-exercise-words.ts';

defineProps<{ hints: readonly TextField[] }>();
const page = usePageContext();
</script>

<template>
  <p v-for="(hint, at) in hints" :key="at" class="flex items-start gap-2 text-sm/6">
    <span class="shrink-0 text-t2">Hint {{ at + 1 }}:</span>
    <InlineText :field="hint" class="flex-1" placeholder="Where should the student look?" />
    <PageAction
      :aria-label="`Remove ${hint.label.toLowerCase()}`"
      @click="page.change(removeItem(hint.path, hints.length))"
      >Remove hint</PageAction
    >
  </p>
</template>
