<script setup lang="ts">
import { Check, CircleHelp } from '@lucide/vue';
import { computed } from 'vue';
import { formatTimestamp, type GradedObjective } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useExercisesStore } from './exercises-store.ts';

/** One line for each finished step and for the latest open prediction. In a saved run, a step links to its event. */
const exercises = useExercisesStore();
const run = useRunStore();
const cursor = useCursorStore();
const selection = useSelectionStore();
const prediction = computed(() => {
  const asked = exercises.attempt?.questions.findLast(
    ({ isPrediction, answer, stepsSinceOutcome }) =>
      isPrediction && answer !== null && stepsSinceOutcome === null,
  );
  return asked && { ask: asked.ask, say: asked.choices.find(({ number }) => number === asked.answer)?.say };
});
const steps = computed(() => {
  const { objectives = [], bonus = [] } = exercises.graded ?? {};
  return [...objectives, ...bonus].filter(({ verdict }) => verdict === 'met');
});

function show({ event, atNs }: GradedObjective): void {
  if (event === null || atNs === null) return;
  cursor.seek(atNs);
  selection.select('event', event);
}
</script>

<template>
  <ol class="mb-4 grid grid-cols-1 gap-1.5 text-body text-t2 empty:hidden" aria-label="Finished steps">
    <li v-for="(step, at) in steps" :key="step.id" class="flex gap-2" :title="step.text">
      <Check class="mt-px size-4 shrink-0 text-t3" aria-hidden="true" />
      <span class="min-w-0 flex-1 truncate">{{ step.text }}</span>
      <button
        v-if="!run.live && step.atNs !== null"
        type="button"
        class="link shrink-0 tabular-nums"
        :aria-label="`Step ${at + 1} done at ${formatTimestamp(step.atNs)}`"
        title="Go to the event that completed this step"
        @click="show(step)"
      >
        {{ formatTimestamp(step.atNs) }}
      </button>
    </li>
    <li v-if="prediction" class="flex gap-2">
      <CircleHelp class="mt-px size-4 shrink-0 text-t3" aria-hidden="true" />
      <div>
        <p>{{ prediction.ask }}</p>
        <p>You predicted: <b class="font-semibold">{{ prediction.say }}</b></p>
      </div>
    </li>
  </ol>
</template>
