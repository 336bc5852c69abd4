<script setup lang="ts">
import { computed } from 'vue';
import { useExercisesStore } from './exercises-store.ts';
import OfferAnswers from './OfferAnswers.vue';

/** Shown when an exercise is solved: the student's prediction, the actual outcome and the explanation. */
const exercises = useExercisesStore();
const guess = computed(() => {
  const { attempt } = exercises;
  const [question] = attempt?.graded.questions ?? [];
  const choices = attempt?.question?.choices;
  if (!choices || !question || question.answer === null || question.truth === null) return null;
  return {
    ask: attempt.question?.ask,
    said: choices[question.answer - 1],
    came: choices[question.truth - 1],
    right: question.right,
  };
});
</script>

<template>
  <p v-if="guess" class="mt-1.5" data-testid="exercise-guess">
    {{ guess.ask }} Your answer: {{ guess.said }}.
    {{ guess.right ? 'That is correct.' : `Correct answer: ${guess.came}.` }}
  </p>
  <OfferAnswers />
  <p class="mt-1.5 max-w-4xl">
    {{ exercises.attempt?.explain }}
    <span class="text-t2">Further reading: {{ exercises.attempt?.source }}.</span>
  </p>
</template>
