<script setup lang="ts">
import { addHint } from './exercise-edits.ts';
import HintList from './HintList.vue';
import InlineText from './InlineText.vue';
import { usePageContext } from './page-context.ts';
import PageAction from './PageAction.vue';
import PageBlock from './PageBlock.vue';
import type { StepWords } from './read-exercise-words.ts';

/** A step with what the lab checks, and its hints. The slot holds a further action. */
defineProps<{ step: StepWords; number: number; completion: string | undefined }>();
const page = usePageContext();
const HINTS_MAX = 3;
</script>

<template>
  <PageBlock class="grid grid-cols-[1.375rem_minmax(0,1fr)]">
    <span class="font-bold whitespace-nowrap">{{ number }}</span>
    <div>
      <div class="flex items-start gap-4">
        <InlineText :field="step.text" class="flex-1" placeholder="What should the student do?" />
        <PageAction v-if="step.hints.length < HINTS_MAX" @click="page.change(addHint(step))"
          >Add a hint</PageAction
        >
        <slot />
      </div>
      <p class="min-h-lh text-body text-t2">
        {{ step.isBonus ? 'Bonus task.' : '' }} {{ completion && `Done when ${completion}` }}
      </p>
      <InlineText v-if="step.explain" :field="step.explain" class="text-sm/6 text-t2" />
      <HintList :hints="step.hints" />
    </div>
  </PageBlock>
</template>
