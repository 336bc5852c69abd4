<script setup lang="ts">
import { Check, ChevronDown } from '@lucide/vue';
import {
  DropdownMenuCheckboxItem,
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import { formatShortcut } from '../../commands/keys.ts';
import { getCommandShortcut, getCommandAvailability, runCommand } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useNotesStore } from '../notes/notes-store.ts';

/** The "View" menu of the Timeline: its panels, its display options and its less common commands. */
const run = useRunStore();
const timeline = useTimelineStore();
const notes = useNotesStore();

interface Item {
  readonly id: string;
  readonly label: string;
  /** Set for an option, which has a check mark while it is on. */
  readonly isOn?: boolean;
}
const groups = computed(() => {
  const { entry } = run.words;
  const { rulerMode } = timeline;
  const all: Item[][] = [
    [
      { id: 'timeline.legend', label: 'Legend', isOn: timeline.showsLegend },
      { id: 'timeline.table', label: 'Table', isOn: timeline.asTable },
      { id: 'bookmark.list', label: 'List of notes', isOn: notes.isListed },
      { id: 'timeline.heartbeats', label: 'Heartbeats', isOn: timeline.heartbeats },
      { id: 'timeline.standard-error', label: 'Standard error', isOn: timeline.standardError },
      { id: 'timeline.causal', label: 'Causal order', isOn: timeline.arrangement === 'causal' },
    ],
    [
      { id: 'timeline.ruler-absolute', label: 'Run time', isOn: rulerMode === 'absolute' },
      { id: 'timeline.ruler-relative', label: 'Relative time', isOn: rulerMode === 'relative' },
      { id: 'timeline.ruler-wall', label: 'Wall clock (UTC)', isOn: rulerMode === 'wall' },
    ],
    [
      { id: 'timeline.frame', label: 'Zoom to selection' },
      { id: 'follow.entry', label: entry === 'entry' ? 'Follow a log entry…' : `Follow a ${entry}…` },
      { id: 'follow.operation', label: 'Follow a client operation…' },
      { id: 'bookmark.add', label: 'Add a note…' },
    ],
  ];
  return all
    .map((group) => group.filter(({ id }) => getCommandAvailability(id) === true))
    .filter((group) => group.length > 0);
});
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button button-bare !px-2.5">
      View <ChevronDown class="size-3.5 text-t2" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu max-h-(--reka-dropdown-menu-content-available-height) overflow-y-auto"
        align="end"
        :side-offset="4"
      >
        <template v-for="(group, at) in groups" :key="at">
          <DropdownMenuSeparator v-if="at > 0" class="my-1 h-px bg-line" />
          <component
            :is="isOn === undefined ? DropdownMenuItem : DropdownMenuCheckboxItem"
            v-for="{ id, label, isOn } in group"
            :key="id"
            :model-value="isOn"
            class="menu-item"
            @select="runCommand(id)"
          >
            <span class="flex items-center gap-2">
              <Check class="size-3.5" :class="isOn ? '' : 'invisible'" aria-hidden="true" />
              {{ label }}
            </span>
            <kbd v-if="getCommandShortcut(id)" class="key" aria-hidden="true">{{
              formatShortcut(getCommandShortcut(id) ?? '')
            }}</kbd>
          </component>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
