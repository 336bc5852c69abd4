<script setup lang="ts">
import { X } from '@lucide/vue';
import CommandButton from '../../components/CommandButton.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSampleRunStore } from './sample-store.ts';

/** The caption bar of the sample run. It explains what is happening at the cursor and what to do next. */
const sample = useSampleRunStore();
const cursor = useCursorStore();
</script>

<template>
  <section
    v-if="sample.caption"
    class="flex min-h-10 shrink-0 items-center gap-3 border-b border-line bg-s2 px-3 py-1"
    aria-label="About this sample"
    data-testid="sample-guide"
  >
    <p class="min-w-0 flex-1" aria-live="polite">
      <strong class="mr-1.5 font-semibold">{{ sample.caption.title }}.</strong>
      <span class="text-t2">{{ sample.caption.note }}</span>
    </p>
    <CommandButton v-if="sample.isOver" command="run.start" class="button-primary shrink-0">
      Start a cluster
    </CommandButton>
    <CommandButton
      command="playback.toggle"
      class="min-w-30 shrink-0"
      :class="!sample.isOver && 'button-primary'"
    >
      {{ cursor.playing ? 'Pause' : 'Play' }}
    </CommandButton>
    <button
      type="button"
      class="button button-bare shrink-0"
      title="Close"
      aria-label="Close the explanation"
      @click="sample.leave()"
    >
      <X class="size-4" :stroke-width="1.5" aria-hidden="true" />
    </button>
  </section>
</template>
