<script setup lang="ts">
import { Ellipsis } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import type { RunSummary } from '../../../src-main/api/index.ts';
import { useMenuAction } from '../../commands/menu-action.ts';
import { useImportExportStore } from '../exchange/exchange-store.ts';
import { useLocationStore } from '../places/location-store.ts';

/** The menu of actions in a row of the run list. The parent component can add items through Vue slots. */
defineProps<{
  summary: RunSummary;
  align: 'start' | 'end';
  /** The accessible name of the menu button. */
  label: string;
}>();
const emit = defineEmits<{ rename: [] }>();
const place = useLocationStore();
const exchange = useImportExportStore();
const menu = useMenuAction();
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button button-bare h-6 !min-h-6 text-t2" :aria-label="label">
      <Ellipsis class="size-4" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" :align="align" @close-auto-focus="menu.onClosed">
        <slot name="first" />
        <DropdownMenuItem
          class="menu-item"
          :disabled="summary.status === 'refused'"
          @select="menu.choose(() => emit('rename'))"
        >
          Rename
        </DropdownMenuItem>
        <DropdownMenuItem
          class="menu-item"
          :disabled="summary.status === 'refused'"
          @select="place.navigate(() => place.go({ runId: summary.runId, view: 'what-if' }))"
        >
          What if
        </DropdownMenuItem>
        <DropdownMenuItem
          class="menu-item"
          :disabled="summary.status === 'refused'"
          @select="exchange.open(summary)"
        >
          Share…
        </DropdownMenuItem>
        <slot name="last" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
