<script setup lang="ts">
import { Check, Ellipsis } from '@lucide/vue';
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
import { HAS_LAB } from '../bridge/replay.ts';
import { formatShortcut } from '../commands/keys.ts';
import { useMenuAction } from '../commands/menu-action.ts';
import {
  getCommandAvailability,
  getCommandShortcut,
  menuCommands,
  runCommand,
  type CommandGroup,
} from '../commands/registry.ts';
import { useRunsStore } from '../stores/runs.ts';
import { useViewStore } from '../stores/view.ts';
import RunFacts from './RunFacts.vue';

/** The run's "More" menu: the commands that have a `menu` label and apply now, then facts about the run. */
const SECTIONS: readonly (readonly CommandGroup[])[] = [
  ['View', 'Playback', 'Follow'],
  ['Cluster', 'Faults'],
  ['Go to', 'Run', 'Window'],
];
/** An exercise lists its own commands first, and none that would lead away from it. */
const LESSON_SECTIONS: typeof SECTIONS = [
  ['Run'],
  ['View', 'Playback', 'Follow'],
  ['Cluster', 'Faults'],
  ['Window'],
];

const view = useViewStore();
// Whether a run can become a scenario or an exercise depends on the lab's profiles.
if (HAS_LAB) useRunsStore().ensureChoices();
const commands = computed(() =>
  menuCommands.value.filter(
    ({ id, group }) => view.lessonTabs === null || group !== 'Run' || id.startsWith('exercise.'),
  ),
);
const sections = computed(() =>
  (view.lessonTabs === null ? SECTIONS : LESSON_SECTIONS)
    .map((groups) =>
      groups
        .flatMap((group) => commands.value.filter((command) => command.group === group))
        .map(({ id, menu, isOn }) => {
          const state = getCommandAvailability(id);
          const reason = typeof state === 'string' ? `Unavailable: ${state}` : undefined;
          return { id, label: menu, isOn: isOn?.(), key: getCommandShortcut(id), reason };
        }),
    )
    .filter((items) => items.length > 0),
);
const menu = useMenuAction();
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger
      class="button button-bare w-8 text-t2"
      aria-label="More actions for this run"
      title="More"
    >
      <Ellipsis class="size-4" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu max-h-(--reka-dropdown-menu-content-available-height) w-72 overflow-y-auto"
        align="end"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="menu.onClosed"
      >
        <template v-for="(items, at) in sections" :key="at">
          <component
            :is="item.isOn === undefined ? DropdownMenuItem : DropdownMenuCheckboxItem"
            v-for="item in items"
            :key="item.id"
            class="menu-item !gap-1.5 !pl-1"
            :model-value="item.isOn"
            :disabled="item.reason !== undefined"
            :title="item.reason"
            @select="menu.choose(() => runCommand(item.id))"
          >
            <Check class="size-3.5 shrink-0" :class="!item.isOn && 'invisible'" aria-hidden="true" />
            <span class="flex-1">{{ item.label }}</span>
            <span v-if="item.key" class="text-small text-t3" aria-hidden="true">{{
              formatShortcut(item.key)
            }}</span>
          </component>
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
        </template>
        <RunFacts />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
