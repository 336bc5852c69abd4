<script setup lang="ts">
import { Check, CircleHelp } from '@lucide/vue';
import { computed } from 'vue';
import { formatTimestamp, type GradedObjective } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useExercisesStore } from './exercises-store.ts';

/**
 * One line for each finished step and for the latest open prediction, in the order in which they happened. In a saved
 * run, a step links to its event.
 */
const exercises = useExercisesStore();
const run = useRunStore();
const cursor = useCursorStore();
const selection = useSelectionStore();
const prediction = computed(() => {
  const asked = exercises.attempt?.questions.findLast(
    ({ isPrediction, answer, stepsSinceOutcome }) =>
      isPrediction && answer !== null && stepsSinceOutcome === null,
  );
  return asked && { ...asked, say: asked.choices.find(({ number }) => number === asked.answer)?.say };
});
const steps = computed(() => {
  const { objectives = [], bonus = [] } = exercises.graded ?? {};
  return [...objectives, ...bonus].filter(({ verdict }) => verdict === 'met');
});

const lines = computed(() => {
  const ofSteps = steps.value.map((step, at) => ({ step, number: at + 1 }));
  // Null stands for the prediction.
  return prediction.value
    ? [
        ...ofSteps.slice(0, prediction.value.stepsBefore),
        null,
        ...ofSteps.slice(prediction.value.stepsBefore),
      ]
    : ofSteps;
});

function show({ event, atNs }: GradedObjective): void {
  if (event === null || atNs === null) return;
  cursor.seek(atNs);
  selection.select('event', event);
}
</script>

<template>
  <ol class="mb-4 grid grid-cols-1 gap-1.5 text-body text-t2 empty:hidden" aria-label="Finished steps">
    <li v-for="line in lines" :key="line?.number ?? 'prediction'" class="flex gap-2" :title="line?.step.text">
      <template v-if="line">
        <Check class="mt-px size-4 shrink-0 text-t3" aria-hidden="true" />
        <span class="min-w-0 flex-1 truncate">{{ line.step.text }}</span>
        <button
          v-if="!run.live && line.step.atNs !== null"
          type="button"
          class="link shrink-0 tabular-nums"
          :aria-label="`Step ${line.number} done at ${formatTimestamp(line.step.atNs)}`"
          title="Go to the event that completed this step"
          @click="show(line.step)"
        >
          {{ formatTimestamp(line.step.atNs) }}
        </button>
      </template>
      <template v-else-if="prediction">
        <CircleHelp class="mt-px size-4 shrink-0 text-t3" aria-hidden="true" />
        <div>
          <p>{{ prediction.ask }}</p>
          <p>You predicted: <b class="font-semibold">{{ prediction.say }}</b></p>
        </div>
      </template>
    </li>
  </ol>
</template>
