<script setup lang="ts">
import { computed } from 'vue';
import { queryTrace, type RunId } from '../../../src-main/api/index.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useBridge } from '../../stores/bridge.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useReuseStore } from './reuse-store.ts';

/** The buttons of a dialog that turn a run into a scenario or an exercise. */
const props = defineProps<{ runId: RunId }>();
const emit = defineEmits<{ opened: [] }>();
const reuse = useReuseStore();
reuse.error = null;
const bridge = useBridge();
useRunsStore().ensureChoices();
const { answer } = useLoader(
  () => ({}),
  () => queryTrace(bridge, props.runId, 'info', {}),
  { source: () => props.runId },
);
const run = useRunStore();
/** The open run is known already, so its dialog does not grow when the answer arrives. */
const info = computed(() => answer.value ?? (run.runId === props.runId ? run.info : null));

async function finish(creating: Promise<boolean>): Promise<void> {
  if (await creating) emit('opened');
}
</script>

<template>
  <div
    v-if="reuse.canSaveAsScenario(info)"
    class="flex flex-wrap items-center gap-2 border-t border-line pt-3"
  >
    <span class="flex-1 text-t2">{{
      reuse.busy ? `Writing the ${reuse.busy}…` : 'Reuse the actions of this run'
    }}</span>
    <button
      type="button"
      class="button"
      :aria-disabled="!!reuse.busy || undefined"
      @click="finish(reuse.saveAsScenario(runId))"
    >
      Save as scenario
    </button>
    <button
      v-if="reuse.canMakeExercise(info)"
      type="button"
      class="button"
      :aria-disabled="!!reuse.busy || undefined"
      @click="finish(reuse.makeExercise({ runId }))"
    >
      Make an exercise
    </button>
    <ErrorMessage v-if="reuse.error" :text="reuse.error" class="w-full" />
  </div>
</template>
