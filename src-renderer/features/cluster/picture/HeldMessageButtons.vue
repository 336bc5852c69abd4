<script setup lang="ts">
import { computed } from 'vue';
import { getCommandAvailability } from '../../../commands/registry.ts';
import { useSelectionStore } from '../../../stores/selection.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';
import { useHeldMessagesStore } from '../../faults/held-store.ts';
import type { HeldMarker } from '../topology/held-markers.ts';

/**
 * Invisible buttons over the envelopes that the canvas draws. A click delivers the message, or selects it if the
 * run or the exercise does not allow that.
 */
defineProps<{ markers: readonly HeldMarker[] }>();
const held = useHeldMessagesStore();
const selection = useSelectionStore();
const exercises = useExercisesStore();
const canDeliver = computed(
  () =>
    getCommandAvailability('held.step') === true && exercises.attempt?.tools.includes('release') !== false,
);

function nameOf({ message }: HeldMarker): string {
  return `${canDeliver.value ? 'Deliver' : 'Held'} ${message.type} from ${message.from} to ${message.to}`;
}
function onClick({ message }: HeldMarker): void {
  // The control store shows the error of a refused command.
  if (canDeliver.value) held.release([message], 'deliver').catch(() => undefined);
  else selection.select('message', message.id);
}
</script>

<template>
  <div v-if="markers.length > 0" role="group" aria-label="Messages waiting on links">
    <button
      v-for="marker in markers"
      :key="`${marker.message.from}>${marker.message.to} ${marker.place}`"
      type="button"
      class="absolute size-6.5 -translate-1/2 cursor-pointer rounded-md outline-accent hover:outline-2"
      :style="{ left: `${marker.x}px`, top: `${marker.y}px` }"
      :title="nameOf(marker)"
      :aria-label="nameOf(marker)"
      @click="onClick(marker)"
    ></button>
  </div>
</template>
