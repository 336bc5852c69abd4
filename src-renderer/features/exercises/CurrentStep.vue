<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import type { GradedObjective } from '../../../src-main/api/index.ts';
import GlossaryText from '../../components/GlossaryText.vue';
import ExerciseOffers from './ExerciseOffers.vue';
import { useExercisesStore } from './exercises-store.ts';
import OfferAnswers from './OfferAnswers.vue';
import SubmitEvent from './SubmitEvent.vue';

/** The one objective that the student is working on, with its status, countdown, buttons and hints. */
const props = defineProps<{ objectives: readonly GradedObjective[]; isBonus: boolean }>();
const exercises = useExercisesStore();
const at = computed(() => props.objectives.findIndex(({ verdict }) => verdict !== 'met'));
const step = computed(() => props.objectives[at.value]);
/** The explanation of the bonus objective that was met last. */
const explained = computed(() =>
  props.isBonus ? props.objectives.findLast(({ verdict }) => verdict === 'met')?.reason : undefined,
);
const isSetback = computed(() => step.value?.verdict === 'failed' || exercises.attempt?.guidance.isSetback);
const countdown = computed(() => {
  const { guidance, gradedToNs = null } = exercises.attempt ?? {};
  if (!guidance?.wait || gradedToNs === null) return null;
  const { totalMs, endNs } = guidance.wait;
  return { totalMs, leftMs: Math.max(0, (endNs - gradedToNs) / 1e6) };
});
const hints = computed(() =>
  props.isBonus ? [] : (exercises.attempt?.hints.slice(0, exercises.hints) ?? []),
);
const guess = computed(() => {
  const { question, asksForEvent, graded } = exercises.attempt ?? {};
  if (props.isBonus || asksForEvent) return undefined;
  return question?.choices.find(({ number }) => number === graded?.questions[0]?.answer)?.say;
});
const hintList = useTemplateRef('hintList');
watch(
  () => hints.value.length,
  () => hintList.value?.lastElementChild?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
);
</script>

<template>
  <div class="lesson-columns">
    <div>
      <template v-if="step">
        <p>
          <strong class="mr-1.5 font-semibold"
            >{{ isBonus ? 'Bonus step' : 'Step' }} {{ at + 1 }} of {{ objectives.length }}.</strong
          >
          <GlossaryText :text="step.text" />
        </p>
        <p
          class="mt-1"
          :class="isSetback ? 'border-l-2 border-fault pl-2 font-semibold text-fault' : 'text-t2'"
          aria-live="polite"
        >
          {{ step.reason }}
        </p>
      </template>
      <p v-else class="font-semibold">You have completed the bonus task.</p>
      <p v-if="countdown" class="mt-1 flex items-center gap-3" role="timer">
        <span class="font-semibold tabular-nums">Wait {{ Math.ceil(countdown.leftMs / 1000) }} s</span>
        <span class="h-1.5 w-48 overflow-hidden rounded-sm bg-s3" aria-hidden="true">
          <span
            class="block h-full bg-accent"
            :style="{ width: `${(100 * countdown.leftMs) / countdown.totalMs}%` }"
          ></span>
        </span>
      </p>
    </div>
    <div class="grid content-start gap-1.5">
      <template v-if="exercises.isOpen">
        <SubmitEvent v-if="exercises.attempt?.asksForEvent && at === 0 && !isBonus" />
        <ExerciseOffers />
      </template>
      <OfferAnswers />
      <p v-if="explained"><GlossaryText :text="explained" /></p>
      <p v-if="guess" class="text-body text-t2">Your prediction: {{ guess }}</p>
      <ol v-if="hints.length > 0" ref="hintList" aria-label="Hints">
        <li v-for="(hint, number) in hints" :key="hint">
          <span class="mr-1.5 text-t2">Hint {{ number + 1 }}.</span><GlossaryText :text="hint" />
        </li>
      </ol>
    </div>
  </div>
</template>
