<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue';
import type { FinalQuestion } from '../../../src-main/api/index.ts';
import GlossaryText from '../../components/GlossaryText.vue';
import { useExercisesStore } from './exercises-store.ts';
import QuestionChoices from './QuestionChoices.vue';
import VerdictLabel from './VerdictLabel.vue';

/** A final question, with the explanation of the student's latest answer. */
const props = defineProps<{ quiz: FinalQuestion }>();
const exercises = useExercisesStore();
const isAnswerable = computed(() => exercises.isOpen || !props.quiz.isPractice);
const answers = computed(() => props.quiz.answers);
const isCorrect = computed(() => props.quiz.isCorrect);
const latest = computed(() => props.quiz.choices.find(({ number }) => number === answers.value.at(-1)));
const verdict = computed(() => {
  if (!isCorrect.value) return 'Not correct.';
  return answers.value.length === 1 && !props.quiz.isPractice ? 'Correct on the first try.' : 'Correct.';
});
const note = computed(() => {
  if (!isAnswerable.value) return 'You have answered this question in another attempt.';
  if (exercises.isPending(props.quiz)) return 'Checking your answer…';
  return props.quiz.isPractice
    ? 'You have answered this question before, so this answer is for practice.'
    : 'Take your time: only a correct first answer earns “understood”.';
});
const feedback = useTemplateRef('feedback');
watch(feedback, (shown) => shown?.scrollIntoView({ block: 'nearest' }));
</script>

<template>
  <QuestionChoices
    :question="quiz"
    :wrong="isCorrect ? answers.slice(0, -1) : answers"
    :right="isCorrect ? latest?.number : undefined"
    :is-closed="isCorrect || !isAnswerable || exercises.isPending(quiz)"
    @choose="exercises.answer(quiz, $event)"
  >
    <p v-if="latest" :key="latest.number" ref="feedback" data-testid="quiz-feedback">
      <VerdictLabel :is-right="isCorrect" class="mr-1.5">{{ verdict }}</VerdictLabel>
      <GlossaryText v-if="latest.why" :text="latest.why" />
      <span v-if="!isCorrect && isAnswerable" class="block text-t2">Choose another answer.</span>
    </p>
    <p v-else class="text-t2">{{ note }}</p>
  </QuestionChoices>
</template>
