<script setup lang="ts">
import { Flag } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed } from 'vue';
import { getNoteText, replaceUnprintable } from '../../../src-main/api/index.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import NoteCard from './NoteCard.vue';
import { useNotesStore } from './notes-store.ts';
import { placeFlags } from './place-flags.ts';

/** Draws the notes in a time range as flags above a drawing, each with as much text as fits. A click shows all of it. */
const props = defineProps<{
  /**
   * Returns the visible time range. It is a function so that the range is read only if there are notes.
   * Otherwise this component would re-render on every frame while the view moves.
   */
  range: () => Viewport;
  /** The left offset, width and top offset of the drawn range, in CSS pixels. */
  leftPx: number;
  widthPx: number;
  topPx: number;
}>();

const notes = useNotesStore();
const when = useTimestampFormatter();
const flags = computed(() =>
  notes.notes.length > 0 ? placeFlags(notes.notes, props.range(), props.widthPx) : [],
);
</script>

<template>
  <PopoverRoot v-for="{ notes: [first, ...others], x, roomPx, isLeftward } in flags" :key="first.id">
    <PopoverTrigger
      class="absolute z-10 flex h-3.5 cursor-pointer items-center gap-1 text-small leading-none text-accent hover:underline"
      :class="isLeftward && '-translate-x-full flex-row-reverse'"
      :style="{ left: `${leftPx + x}px`, top: `${topPx}px`, maxWidth: `${roomPx}px` }"
      data-testid="note-flag"
      @pointerdown.stop
    >
      <Flag
        class="size-3.5 shrink-0"
        :class="isLeftward && '-scale-x-100'"
        fill="currentColor"
        aria-hidden="true"
      />
      <span v-if="others.length > 0" class="shrink-0 font-semibold">{{ others.length + 1 }}</span>
      <span class="sr-only">{{ others.length > 0 ? 'notes from' : 'Note at' }} {{ when(first.atNs) }}: </span>
      <span class="truncate py-0.5">{{ replaceUnprintable(getNoteText(first)) }}</span>
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent
        class="menu grid max-h-(--reka-popover-content-available-height) w-[min(30rem,92vw)] gap-2 overflow-y-auto !p-3"
        :align="isLeftward ? 'end' : 'start'"
        :side-offset="4"
        :collision-padding="8"
      >
        <NoteCard v-for="note in [first, ...others]" :key="note.id" :note="note" @show="notes.goTo(note)" />
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
