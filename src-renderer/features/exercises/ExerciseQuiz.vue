<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import type { ShownQuestion } from '../../../src-main/api/index.ts';
import GlossaryText from '../../components/GlossaryText.vue';
import { useExercisesStore } from './exercises-store.ts';
import QuestionChoices from './QuestionChoices.vue';
import VerdictLabel from './VerdictLabel.vue';

/** The final question, with the explanation of the student's latest answer. */
const props = defineProps<{ quiz: ShownQuestion }>();
const exercises = useExercisesStore();
const isAnswerable = computed(() => exercises.attempt?.isQuizAnswerable === true);
const answers = computed(() => exercises.graded?.quiz?.answers ?? []);
const isCorrect = computed(() => exercises.graded?.quiz?.isCorrect === true);
const latest = computed(() => props.quiz.choices.find(({ number }) => number === answers.value.at(-1)));
const verdict = computed(() => {
  if (!isCorrect.value) return 'Not correct.';
  return exercises.graded?.understood ? 'Correct on the first try.' : 'Correct.';
});
const note = computed(() => {
  if (!isAnswerable.value) return 'You have answered this question in another attempt.';
  if (exercises.isQuizPending) return 'Checking your answer…';
  return exercises.attempt?.understanding === 'unanswered'
    ? 'Take your time: only a correct first answer earns “understood”.'
    : 'You have answered this question before, so this answer is for practice.';
});
const feedback = useTemplateRef('feedback');
watch(feedback, (shown) => shown?.scrollIntoView({ block: 'nearest' }));
</script>

<template>
  <QuestionChoices
    :question="quiz"
    :wrong="isCorrect ? answers.slice(0, -1) : answers"
    :right="isCorrect ? latest?.number : undefined"
    :is-closed="isCorrect || !isAnswerable || exercises.isQuizPending"
    @choose="exercises.answer(quiz, $event)"
  >
    <p v-if="latest?.why" :key="latest.number" ref="feedback" data-testid="quiz-feedback">
      <VerdictLabel :is-right="isCorrect" class="mr-1.5">{{ verdict }}</VerdictLabel>
      <GlossaryText :text="latest.why" />
      <span v-if="!isCorrect && isAnswerable" class="block text-t2">Choose another answer.</span>
    </p>
    <p v-else class="text-t2">{{ note }}</p>
  </QuestionChoices>
</template>
