<script setup lang="ts">
import type { RunId } from '../../../src-main/api/index.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useReuseStore } from './reuse-store.ts';

/** The buttons of a dialog that turn a run into a scenario or an exercise. */
defineProps<{ runId: RunId }>();
const emit = defineEmits<{ opened: [] }>();
const reuse = useReuseStore();
reuse.error = null;

async function finish(creating: Promise<boolean>): Promise<void> {
  if (await creating) emit('opened');
}
</script>

<template>
  <div class="flex flex-wrap items-center gap-2 border-t border-line pt-3">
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
