<script setup lang="ts">
import { computed } from 'vue';
import GlossaryText from '../../components/GlossaryText.vue';
import { useExercisesStore } from './exercises-store.ts';
import OfferAnswers from './OfferAnswers.vue';
import VerdictLabel from './VerdictLabel.vue';

/** Shown when an exercise is solved: the student's prediction next to what happened, and the explanation. */
const exercises = useExercisesStore();
const guess = computed(() => {
  const [graded] = exercises.graded?.questions ?? [];
  const question = exercises.attempt?.question;
  if (!question || !graded || graded.right === null) return null;
  const say = (wanted: number | null) => question.choices.find(({ number }) => number === wanted)?.say;
  return { ask: question.ask, said: say(graded.answer), came: say(graded.truth), isRight: graded.right };
});
const isPrediction = computed(() => exercises.attempt?.asksForEvent === false);
</script>

<template>
  <div class="lesson-columns">
    <div>
      <p><GlossaryText :text="exercises.attempt?.explain ?? ''" /></p>
      <p class="mt-1 text-body text-t2">Further reading: {{ exercises.attempt?.source }}.</p>
    </div>
    <div>
      <div v-if="guess" data-testid="exercise-guess">
        <p class="text-body text-t2">{{ guess.ask }}</p>
        <dl class="mt-1.5 grid grid-cols-2 gap-3">
          <div class="border-l-2 pl-2" :class="guess.isRight ? 'border-ok' : 'border-fault'">
            <dt>
              <VerdictLabel :is-right="guess.isRight"
                >{{ guess.isRight ? 'Right' : 'Wrong' }}
                {{ isPrediction ? 'prediction' : 'at first' }}</VerdictLabel
              >
            </dt>
            <dd>{{ guess.said }}</dd>
          </div>
          <div class="border-l-2 border-t3 pl-2">
            <dt class="font-semibold">{{ isPrediction ? 'What happened' : 'Correct answer' }}</dt>
            <dd>{{ guess.came }}</dd>
          </div>
        </dl>
      </div>
      <OfferAnswers />
    </div>
  </div>
</template>
