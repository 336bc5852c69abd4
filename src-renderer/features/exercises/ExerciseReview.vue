<script setup lang="ts">
import { computed } from 'vue';
import GlossaryText from '../../components/GlossaryText.vue';
import { useExercisesStore } from './exercises-store.ts';
import OfferAnswers from './OfferAnswers.vue';
import QuestionOutcome from './QuestionOutcome.vue';

/** Shown when an exercise is solved: whether the student's predictions were right, and the explanation. */
const exercises = useExercisesStore();
const judged = computed(
  () => exercises.attempt?.questions.filter((one) => one.stepsSinceOutcome !== null) ?? [],
);
/** The student has already seen the outcomes of earlier steps, so they follow the explanation. */
const latest = computed(() => judged.value.filter((one) => one.stepsSinceOutcome === 0));
const earlier = computed(() => judged.value.filter((one) => one.stepsSinceOutcome !== 0));
</script>

<template>
  <div class="grid gap-3">
    <QuestionOutcome v-for="question in latest" :key="question.id" :question="question" />
    <OfferAnswers />
    <p><GlossaryText :text="exercises.attempt?.explain ?? ''" /></p>
    <QuestionOutcome v-for="question in earlier" :key="question.id" :question="question" />
    <p class="text-body text-t2">Further reading: {{ exercises.attempt?.source }}.</p>
  </div>
</template>
