<script setup lang="ts">
import { computed, watchEffect } from 'vue';
import { useAnnouncer } from '../stores/announcer.ts';
import { splitError } from '../wording/split-error.ts';

/** Shows the first sentence of an error, and the rest on request. */
const props = defineProps<{ text: string }>();
const announcer = useAnnouncer();
const parts = computed(() => splitError(props.text));

// A store also announces its error, because it cannot know whether the current page shows it.
watchEffect(() => announcer.hideIfPartOf(props.text));
</script>

<template>
  <div role="alert" class="min-w-0 text-fault wrap-anywhere select-text">
    <p>{{ parts.summary }}</p>
    <details v-if="parts.details" :key="text" class="text-t2">
      <summary class="w-fit cursor-pointer py-0.75">Details</summary>
      <p class="max-h-[30vh] overflow-y-auto whitespace-pre-wrap" tabindex="0">{{ parts.details }}</p>
    </details>
  </div>
</template>
