<script setup lang="ts">
import { ChevronsLeftRight, Minus, Plus } from '@lucide/vue';
import CommandButton from '../../components/CommandButton.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import FilterField from './FilterField.vue';
import TimelineMenu from './TimelineMenu.vue';

/** The Timeline toolbar: the filter, the zoom, and the buttons that show more. */
defineProps<{
  /** The number of messages that match the filter, as text. Null if no filter is active. */
  passing: string | null;
}>();
const run = useRunStore();
const cursor = useCursorStore();
const timeline = useTimelineStore();
const ICON = { class: 'size-4', 'stroke-width': 1.5, 'aria-hidden': true };
</script>

<template>
  <FilterField :shown="passing" />
  <div class="flex items-center gap-0.5">
    <template v-if="!timeline.asTable">
      <!-- While the cursor is in the past, the time bar leads back to the present. -->
      <CommandButton
        v-if="run.live && cursor.atEdge && timeline.follow !== 'edge'"
        command="timeline.follow"
        hide-key
        class="mr-1.5"
        >Follow live</CommandButton
      >
      <CommandButton command="timeline.zoom-out" data-repeats label="Zoom out" hide-key class="button-bare">
        <Minus v-bind="ICON" />
      </CommandButton>
      <CommandButton command="timeline.zoom-in" data-repeats label="Zoom in" hide-key class="button-bare">
        <Plus v-bind="ICON" />
      </CommandButton>
      <CommandButton command="timeline.fit" label="Show the whole run" hide-key class="button-bare">
        <ChevronsLeftRight v-bind="ICON" />
      </CommandButton>
    </template>
    <CommandButton
      v-if="run.coverage.logs !== 'none'"
      command="timeline.logs"
      hide-key
      class="button-bare ml-2 !px-2.5 aria-pressed:bg-s3"
      :aria-pressed="timeline.showsLogs"
      >{{ run.words.logs }}</CommandButton
    >
    <TimelineMenu />
  </div>
</template>
