<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import type { GradedObjective } from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import GlossaryText from '../../components/GlossaryText.vue';
import { useRunStore } from '../../stores/run.ts';
import ExerciseOffers from './ExerciseOffers.vue';
import { useExercisesStore } from './exercises-store.ts';
import OfferAnswers from './OfferAnswers.vue';
import SubmitEvent from './SubmitEvent.vue';

/** The one objective that the student is working on, with its instruction, status, buttons and hints. */
const props = defineProps<{ objectives: readonly GradedObjective[]; isBonus: boolean }>();
const exercises = useExercisesStore();
const run = useRunStore();
const at = computed(() => props.objectives.findIndex(({ verdict }) => verdict !== 'met'));
const step = computed(() => props.objectives[at.value]);
/** The explanation of the bonus objective that was met last. */
const explained = computed(() =>
  props.isBonus ? props.objectives.findLast(({ verdict }) => verdict === 'met')?.reason : undefined,
);
const guidance = computed(() => exercises.attempt?.guidance);
/** The instruction as a sentence, split so that the odd parts are the labels of controls. */
const instruction = computed(() => {
  const text = exercises.isOpen ? (guidance.value?.instruction ?? '') : '';
  // The highlighted button is directly above, so it needs no instruction.
  const isButton = exercises.attempt?.offers.some(({ label }) => text === `click “${label}”`);
  return text === '' || isButton ? [] : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`.split(/[“”]/);
});
const countdown = computed(() => {
  const [wait, gradedToNs] = [guidance.value?.wait, exercises.attempt?.gradedToNs ?? null];
  if (!wait || gradedToNs === null) return null;
  const { totalMs, endNs } = wait;
  return { totalMs, leftMs: Math.max(0, (endNs - gradedToNs) / 1e6) };
});
const hints = computed(() => exercises.hints.filter(({ isRead }) => isRead).map(({ text }) => text));
const hintList = useTemplateRef('hintList');
watch(
  () => hints.value.length,
  () => hintList.value?.lastElementChild?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
);
</script>

<template>
  <div class="grid grid-cols-1 gap-3">
    <p v-if="explained" class="lesson-note"><GlossaryText :text="explained" /></p>
    <template v-if="step && guidance">
      <p><GlossaryText :text="step.text" /></p>
      <!-- The buttons come before the text that changes, so that they do not move under the pointer. -->
      <template v-if="exercises.isOpen && !guidance.mustRestart">
        <SubmitEvent v-if="exercises.attempt?.asksForEvent && at === 0 && !isBonus" />
        <ExerciseOffers />
      </template>
      <div class="grid gap-3" aria-live="polite">
        <p v-if="guidance.setback" class="border-l-2 border-fault pl-2 text-fault">{{ guidance.setback }}</p>
        <CommandButton
          v-if="exercises.canUndoFault"
          command="exercise.undo-fault"
          class="button-primary justify-self-start text-body"
          >Undo the fault</CommandButton
        >
        <p v-else-if="instruction.length > 0" class="text-t2" data-testid="instruction">
          <span
            v-for="(part, place) in instruction"
            :key="place"
            :class="place % 2 === 1 && 'font-semibold text-t1'"
            >{{ part }}</span
          >
        </p>
        <p v-if="!run.live" class="lesson-note">The run stopped before this step was finished.</p>
        <p v-else-if="guidance.status" class="lesson-note">{{ guidance.status }}</p>
      </div>
    </template>
    <p v-else class="font-semibold">You have completed the bonus task.</p>
    <p v-if="countdown" class="flex items-center gap-3" role="timer">
      <span class="font-semibold tabular-nums">Wait {{ Math.ceil(countdown.leftMs / 1000) }} s</span>
      <span class="h-1.5 flex-1 overflow-hidden rounded-sm bg-s3" aria-hidden="true">
        <span
          class="block h-full bg-accent"
          :style="{ width: `${(100 * countdown.leftMs) / countdown.totalMs}%` }"
        ></span>
      </span>
    </p>
    <OfferAnswers />
    <ol v-if="hints.length > 0" ref="hintList" class="grid gap-1.5" aria-label="Hints">
      <li v-for="(hint, number) in hints" :key="hint">
        <span class="mr-1.5 text-t2">Hint {{ number + 1 }}.</span><GlossaryText :text="hint" />
      </li>
    </ol>
  </div>
</template>
