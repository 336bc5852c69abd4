<script setup lang="ts">
import { useTemplateRef } from 'vue';
import { runCommand } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useOpeningCursor } from '../ending/opening-cursor.ts';
import PlaybackButtons from '../playback/PlaybackButtons.vue';
import TimeReadout from './TimeReadout.vue';
import TimeTrack from './TimeTrack.vue';

/** The bar under every view of a run. It shows the whole run, and moves the cursor that all views share. */
const run = useRunStore();
const compare = useCompareStore();
const buttons = useTemplateRef('buttons');
useOpeningCursor();

/** The bar shows run A of a comparison. Run B follows it only while A is the active run. */
function activate(): void {
  if (compare.active === 'b') compare.shown.b?.cursor.pause();
  compare.active = 'a';
}

function goToIncident(direction: 'next' | 'previous'): void {
  activate();
  runCommand(`playback.${direction}-incident`);
}
</script>

<template>
  <section
    class="flex h-16 shrink-0 items-stretch gap-3 border-t border-line bg-s1 pr-4 pl-2.5 max-sm:h-auto max-sm:flex-wrap max-sm:justify-between max-sm:gap-y-0 max-sm:pb-1"
    aria-label="Time bar"
    @pointerdown.capture="activate"
    @click.capture="activate"
    @keydown.page-up.exact.prevent="goToIncident('next')"
    @keydown.page-down.exact.prevent="goToIncident('previous')"
  >
    <template v-if="run.info">
      <PlaybackButtons ref="buttons" />
      <!-- After a drag the focus is on Play, so that the arrow keys still step through events. -->
      <TimeTrack @grab="buttons?.focus()" @step="activate" />
      <TimeReadout />
    </template>
  </section>
</template>
