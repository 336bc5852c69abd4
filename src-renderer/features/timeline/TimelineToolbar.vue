<script setup lang="ts">
import { ChevronsLeftRight, ImageDown, Minus, Plus, Table2 } from '@lucide/vue';
import ChoiceRow from '../../components/ChoiceRow.vue';
import CommandButton from '../../components/CommandButton.vue';
import RoleLegend from '../../components/RoleLegend.vue';
import { useHasRoomForLegend } from '../../components/window-width.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import FilterField from './FilterField.vue';
import MarkLegend from './MarkLegend.vue';
import TimelineMenu from './TimelineMenu.vue';

/** The Timeline toolbar. Common controls are in one row, and the rest are in the menu at its end. */
defineProps<{
  /** The number of messages that match the filter, as text. Null if no filter is active. */
  passing: string | null;
}>();
const run = useRunStore();
const timeline = useTimelineStore();
const ICON = { class: 'size-4', 'stroke-width': 1.5, 'aria-hidden': true };
const hasRoomForLegend = useHasRoomForLegend();
</script>

<template>
  <template v-if="!timeline.asTable">
    <ChoiceRow
      v-model="timeline.arrangement"
      label="Order"
      bare
      :choices="[
        { value: 'time', label: 'Time' },
        { value: 'causal', label: 'Causal' },
      ]"
    />
    <ChoiceRow
      v-model="timeline.rulerMode"
      label="Ruler"
      bare
      :choices="[
        { value: 'absolute', label: 'Run' },
        { value: 'relative', label: 'Relative' },
        { value: 'wall', label: 'Wall clock' },
      ]"
    />
  </template>
  <FilterField :shown="passing" />
  <RoleLegend v-if="!timeline.asTable && hasRoomForLegend" />
  <div class="flex items-center">
    <CommandButton command="timeline.zoom-out" label="Zoom out" hide-key class="button-bare">
      <Minus v-bind="ICON" />
    </CommandButton>
    <CommandButton command="timeline.zoom-in" label="Zoom in" hide-key class="button-bare">
      <Plus v-bind="ICON" />
    </CommandButton>
    <CommandButton command="timeline.fit" label="Show the whole run" hide-key class="button-bare">
      <ChevronsLeftRight v-bind="ICON" />
    </CommandButton>
    <CommandButton v-if="run.live && timeline.follow !== 'edge'" command="timeline.follow" class="ml-1.5"
      >Follow live</CommandButton
    >
    <span class="mx-1.5 h-4 w-px bg-line" aria-hidden="true"></span>
    <CommandButton
      command="timeline.table"
      label="Show as table"
      hide-key
      class="button-bare"
      :class="timeline.asTable ? '!bg-s3' : ''"
      :aria-pressed="timeline.asTable"
    >
      <Table2 v-bind="ICON" />
    </CommandButton>
    <CommandButton command="timeline.image" label="Export image" hide-key class="button-bare">
      <ImageDown v-bind="ICON" />
    </CommandButton>
    <MarkLegend v-if="!timeline.asTable" />
    <TimelineMenu />
  </div>
</template>
