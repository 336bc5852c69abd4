<script setup lang="ts">
import { useViewStore } from '../../stores/view.ts';
import { useFaultsStore } from './faults-store.ts';

/**
 * Links to the Help section that describes a fault: what it does, what is guaranteed and what to look for.
 */
defineProps<{ type: string }>();
const view = useViewStore();
const faults = useFaultsStore();

function show(type: string): void {
  // Close the dialog, which would cover the Help page.
  faults.dialogOpen = false;
  view.showHelp('faults', type);
}
</script>

<template>
  <button
    type="button"
    class="cursor-pointer whitespace-nowrap text-accent hover:underline"
    @click="show(type)"
  >
    About this fault
  </button>
</template>
