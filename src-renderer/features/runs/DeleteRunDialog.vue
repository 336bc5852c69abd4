<script setup lang="ts">
import {
  AlertDialogAction,
  AlertDialogCancel,
  AlertDialogContent,
  AlertDialogDescription,
  AlertDialogOverlay,
  AlertDialogPortal,
  AlertDialogRoot,
  AlertDialogTitle,
} from 'reka-ui';
import type { RunSummary } from '../../../src-main/api/index.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunLibraryStore } from './library-store.ts';

const summary = defineModel<RunSummary | null>({ required: true });
const library = useRunLibraryStore();
const connection = useConnectionStore();

function remove(): void {
  if (summary.value) void library.remove(summary.value.runId);
}
</script>

<template>
  <AlertDialogRoot :open="summary !== null" @update:open="(open) => !open && (summary = null)">
    <AlertDialogPortal>
      <AlertDialogOverlay class="fixed inset-0 z-40 bg-s0/70" />
      <AlertDialogContent class="menu fixed top-[20vh] left-1/2 w-[min(28rem,92vw)] -translate-x-1/2 !p-4">
        <AlertDialogTitle class="mb-1.5 text-title font-semibold break-words">
          Delete “{{ summary?.title }}”?
        </AlertDialogTitle>
        <AlertDialogDescription class="mb-4 text-t2 break-words">
          Its trace is moved to the trash folder in
          {{ connection.capabilities?.dataFolder ?? 'the data folder' }}, and stays there until you choose
          “Free up space” in Settings.
        </AlertDialogDescription>
        <div class="flex justify-end gap-2">
          <AlertDialogCancel class="button">Cancel</AlertDialogCancel>
          <AlertDialogAction class="button button-fault" @click="remove">Delete</AlertDialogAction>
        </div>
      </AlertDialogContent>
    </AlertDialogPortal>
  </AlertDialogRoot>
</template>
