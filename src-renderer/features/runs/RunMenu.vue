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
import { useImportExportStore } from '../exchange/exchange-store.ts';
import { useLocationStore } from '../places/location-store.ts';

/** The menu of actions in a row of the run list. The parent component can add items through Vue slots. */
const props = defineProps<{
  summary: RunSummary;
  align: 'start' | 'end';
  /** The accessible name of the menu button. */
  label: string;
  /**
   * True while the run is being renamed, so that closing the menu does not take the focus from the name
   * field.
   */
  renaming: boolean;
}>();
const emit = defineEmits<{ rename: [] }>();
const place = useLocationStore();
const exchange = useImportExportStore();

function keepFocus(event: Event): void {
  if (props.renaming) event.preventDefault();
}
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button button-bare h-6 !min-h-6 text-t2" :aria-label="label">
      <Ellipsis class="size-4" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" :align="align" @close-auto-focus="keepFocus">
        <slot name="first" />
        <DropdownMenuItem class="menu-item" :disabled="summary.status === 'refused'" @select="emit('rename')">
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
