<script setup lang="ts">
import type { WhyQuestion } from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import RelatedQuestions from './RelatedQuestions.vue';

/** What follows the answer in the last step of a question's tour. */
defineProps<{ question: WhyQuestion }>();
</script>

<template>
  <div class="mt-4 grid justify-items-start gap-4">
    <RelatedQuestions :question="question" />
    <div class="flex flex-wrap gap-2">
      <CommandButton v-if="question.fix" command="why.compare">Compare the timelines</CommandButton>
      <CommandButton command="rules.from-question">Change this rule</CommandButton>
    </div>
  </div>
</template>
