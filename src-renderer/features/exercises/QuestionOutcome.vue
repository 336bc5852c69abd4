<script setup lang="ts">
import { computed } from 'vue';
import type { StepQuestion } from '../../../src-main/api/index.ts';
import GlossaryText from '../../components/GlossaryText.vue';
import VerdictLabel from './VerdictLabel.vue';

/** Shows whether the student's first answer to a question was right, and why. */
const props = defineProps<{ question: StepQuestion }>();
const chosen = computed(() => props.question.choices.find(({ number }) => number === props.question.answer));
const correct = computed(() => props.question.choices.find(({ number }) => number === props.question.truth));
const why = computed(() => [...new Set([chosen.value?.why, correct.value?.why])].filter(Boolean).join(' '));
</script>

<template>
  <div class="lesson-note" data-testid="exercise-guess">
    <p class="text-body text-t2">{{ question.ask }}</p>
    <p class="mb-1 text-body text-t2">
      {{ question.isPrediction ? 'You predicted' : 'You answered' }}:
      <b class="font-semibold">{{ chosen?.say }}</b>
    </p>
    <VerdictLabel :is-right="question.right === true">
      {{ question.right ? 'Right' : 'Wrong' }} {{ question.isPrediction ? 'prediction' : 'at first' }}
    </VerdictLabel>
    <p v-if="!question.right">Correct answer: {{ correct?.say }}</p>
    <p v-if="why"><GlossaryText :text="why" /></p>
  </div>
</template>
