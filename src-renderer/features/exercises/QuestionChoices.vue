<script setup lang="ts">
import { Check, X } from '@lucide/vue';
import type { ShownQuestion } from '../../../src-main/api/index.ts';
import GlossaryText from '../../components/GlossaryText.vue';

/** A multiple-choice question. The slot holds the feedback, and choices are identified by their `number`. */
defineProps<{
  question: ShownQuestion;
  wrong?: readonly number[];
  right?: number | undefined;
  isClosed?: boolean;
}>();
defineEmits<{ choose: [number: number] }>();
</script>

<template>
  <div
    class="lesson-columns"
    :class="question.choices.length > 4 && '!grid-cols-[1fr_3fr]'"
    role="group"
    aria-labelledby="exercise-question"
  >
    <div>
      <p id="exercise-question"><GlossaryText :text="question.ask" /></p>
      <div class="mt-1.5" role="status"><slot /></div>
    </div>
    <div class="grid content-start gap-1" :class="question.choices.length > 4 && 'grid-cols-2 text-body'">
      <button
        v-for="{ number, say } in question.choices"
        :key="number"
        type="button"
        class="button justify-between bg-s1 py-0.5 text-left whitespace-normal"
        :class="{ 'border-fault': wrong?.includes(number), 'border-ok !text-t1': number === right }"
        :aria-disabled="isClosed || wrong?.includes(number) || undefined"
        @click="isClosed || wrong?.includes(number) || $emit('choose', number)"
      >
        {{ say }}
        <X v-if="wrong?.includes(number)" class="size-4 shrink-0 text-fault" aria-label="wrong" />
        <Check v-if="number === right" class="size-4 shrink-0 text-ok" aria-label="correct" />
      </button>
    </div>
  </div>
</template>
