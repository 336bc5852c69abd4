<script setup lang="ts">
import { reactive } from 'vue';
import ModalDialog from '../../../components/ModalDialog.vue';
import type { NewQuiz } from './insert-quiz.ts';

/** Asks for the final question of an exercise. It keeps what was typed while it is closed. */
defineProps<{ open: boolean }>();
const emit = defineEmits<{ add: [quiz: NewQuiz]; close: [] }>();
const quiz = reactive<NewQuiz>({
  ask: '',
  choices: Array.from({ length: 4 }, () => ({ say: '', why: '' })),
  right: 0,
});
</script>

<template>
  <ModalDialog
    :open="open"
    title="Add a question"
    class="top-[10vh] max-h-[84vh] w-[min(42rem,92vw)] overflow-y-auto"
    @close="emit('close')"
  >
    <template #description
      >Students answer it after the last step, and see the choices in random order.</template
    >
    <form class="grid gap-3" @submit.prevent="emit('add', quiz)">
      <label class="grid gap-1">
        <span class="text-t2">Question</span>
        <input v-model.trim="quiz.ask" class="field" required pattern=".*\S.*" maxlength="400" />
      </label>
      <div class="grid grid-cols-[auto_1fr_1fr] items-center gap-2">
        <span class="text-t2">Correct</span>
        <span class="text-t2">Choices (at least two)</span>
        <span class="text-t2">Why it is right or wrong (optional)</span>
        <template v-for="(choice, at) in quiz.choices" :key="at">
          <input
            v-model="quiz.right"
            type="radio"
            name="right"
            :value="at"
            class="mx-auto size-3.5 accent-(--accent)"
            :aria-label="`Choice ${at + 1} is correct`"
          />
          <input
            v-model.trim="choice.say"
            class="field min-w-0"
            :required="at < 2 || at === quiz.right"
            pattern=".*\S.*"
            maxlength="400"
            :aria-label="`Choice ${at + 1}`"
          />
          <input
            v-model.trim="choice.why"
            class="field min-w-0"
            maxlength="400"
            :aria-label="`Explanation ${at + 1}`"
          />
        </template>
      </div>
      <div class="flex justify-end gap-2">
        <button type="button" class="button" @click="emit('close')">Cancel</button>
        <button type="submit" class="button button-primary">Add</button>
      </div>
    </form>
  </ModalDialog>
</template>
