<script setup lang="ts">
import { computed } from 'vue';
import { HAS_LAB } from '../../bridge/replay.ts';
import { getCommandAvailability } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useWhatIfPlaceStore } from '../../stores/place/what-if-place.ts';
import { useWhatIfStore } from './what-if-store.ts';

/** The buttons below the answer, which try something else. */
const store = useWhatIfStore();
const place = useWhatIfPlaceStore();
/** The label of the link to the incident's other result, or null if it has none. */
const otherLabel = computed(() => {
  if (!store.result?.isCustom) return store.custom ? 'Show the last custom change' : null;
  if (store.usual?.changes[0]?.name === 'fix') return 'Back to the fix';
  return HAS_LAB || store.usual ? 'Back to the usual changes' : null;
});
const isOutdated = computed(
  () =>
    HAS_LAB && !store.progress && store.result?.isCustom === false && store.result.corrections !== undefined,
);

function showOther(): void {
  store.reset();
  place.change = store.result?.isCustom ? null : 'custom';
}
</script>

<template>
  <div class="flex flex-wrap items-center gap-2 empty:hidden">
    <CommandButton v-if="store.progress" command="what-if.cancel">Cancel</CommandButton>
    <CommandButton v-else-if="HAS_LAB && store.result" command="run.try-settings"
      >Try your own change…</CommandButton
    >
    <button v-else-if="HAS_LAB" type="button" class="button" @click="store.compute()">Try again</button>
    <button v-if="isOutdated" type="button" class="button" @click="store.compute()">Compute again</button>
    <CommandButton v-if="getCommandAvailability('what-if.run-once') !== false" command="what-if.run-once"
      >Run once…</CommandButton
    >
    <button v-if="otherLabel && !store.progress" type="button" class="link ml-2 min-h-6" @click="showOther">
      {{ otherLabel }}
    </button>
  </div>
</template>
