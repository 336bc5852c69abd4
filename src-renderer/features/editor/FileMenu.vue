<script setup lang="ts">
import { Ellipsis } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import { getCommandAvailability, runCommand } from '../../commands/registry.ts';

/** The less frequent actions on the edited file, and its name. */
defineProps<{ name: string }>();

const LABELS = {
  'editor.undo': 'Undo',
  'editor.redo': 'Redo',
  'editor.duplicate': 'Duplicate',
  'editor.versions': 'Earlier versions…',
  'editor.rename': 'Rename the file…',
  'editor.export': 'Export…',
  'editor.delete': 'Move to the trash',
  'editor.help': 'Help',
};
const items = computed(() => Object.entries(LABELS).filter(([id]) => getCommandAvailability(id) === true));
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger
      class="button button-bare w-8 text-t2"
      aria-label="More actions for this file"
      title="More"
    >
      <Ellipsis class="size-4" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu w-64" align="end" :side-offset="4" :collision-padding="8">
        <DropdownMenuItem v-for="[id, label] in items" :key="id" class="menu-item" @select="runCommand(id)">{{
          label
        }}</DropdownMenuItem>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
        <DropdownMenuLabel class="px-2 py-1 text-t2">
          Name on the command line
          <span class="mono block wrap-anywhere select-text">{{ name }}</span>
        </DropdownMenuLabel>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
