<script setup lang="ts">
import { pluralizePlain } from '../../../../src-main/api/index.ts';
import ErrorMessage from '../../../components/ErrorMessage.vue';
import type { ExerciseEditor } from './exercise-editor.ts';

/** What the teacher should know before handing the exercise out. It is below the page, so that the page does not move. */
const props = defineProps<{ editor: ExerciseEditor }>();
const { error, problem, checkResult, areResultsOutdated, isFileShown } = props.editor;
</script>

<template>
  <div
    aria-live="polite"
    data-testid="exercise-notices"
    class="max-h-[30vh] shrink-0 overflow-y-auto border-line bg-s1 px-6 wrap-anywhere select-text *:mx-auto *:my-2 *:max-w-190 has-[*]:border-t"
  >
    <ErrorMessage v-if="error" :text="error" />
    <p v-if="problem && !isFileShown">{{ problem }}</p>
    <p v-if="checkResult && 'failure' in checkResult">The check could not run. {{ checkResult.failure }}</p>
    <div v-else-if="checkResult && 'problems' in checkResult">
      <p><span class="font-semibold text-fault">The check failed.</span> {{ checkResult.problems[0] }}</p>
      <details v-if="checkResult.problems.length > 1">
        <summary class="w-fit cursor-pointer text-t2">
          {{ pluralizePlain(checkResult.problems.length - 1, 'more problem') }}
        </summary>
        <p v-for="(more, at) in checkResult.problems.slice(1)" :key="at" class="mt-1">{{ more }}</p>
      </details>
    </div>
    <p v-if="areResultsOutdated" class="text-t2">
      This is now a different revision, so results for the version that you opened are outdated. They are
      listed separately. Make a new pack for your students, or undo the edit.
    </p>
  </div>
</template>
