<script setup lang="ts">
import {
  ContextMenuContent,
  ContextMenuItem,
  ContextMenuPortal,
  ContextMenuRoot,
  ContextMenuTrigger,
} from 'reka-ui';
import { ref } from 'vue';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useNotesStore } from './notes-store.ts';

/** Gives the element in its slot a context menu that adds a note at the time under the pointer. */
const props = defineProps<{ getTimeAt: (event: MouseEvent) => number; isDisabled?: boolean }>();

const notes = useNotesStore();
const cursor = useCursorStore();
const run = useRunStore();
const when = useTimestampFormatter();
const atNs = ref(0);

/** The keyboard's menu key has no pointer, so it uses the cursor. */
function locate(event: MouseEvent): void {
  const hasPointer = event.button === 2 || event.ctrlKey;
  atNs.value = Math.min(Math.max(hasPointer ? props.getTimeAt(event) : cursor.atNs, 0), run.endNs);
}
</script>

<template>
  <ContextMenuRoot>
    <ContextMenuTrigger as-child :disabled="isDisabled || !HAS_LAB" @contextmenu="locate"
      ><slot
    /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent class="menu">
        <ContextMenuItem class="menu-item" @select="notes.begin(atNs)"
          >Add a note at {{ when(atNs) }}</ContextMenuItem
        >
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
