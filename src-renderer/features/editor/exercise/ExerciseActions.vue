<script setup lang="ts">
import { computed } from 'vue';
import CommandButton from '../../../components/CommandButton.vue';
import { useRunLibraryStore } from '../../runs/library-store.ts';
import type { ExerciseEditor } from './exercise-editor.ts';

/** The state of the check and the main commands, for the editor's header. */
const props = defineProps<{ editor: ExerciseEditor }>();
const { checkResult, isChecking, isFileShown, isStarting, problem } = props.editor;
const library = useRunLibraryStore();
const tryTitle = computed(
  () => problem.value ?? (library.running ? 'This stops and saves the running cluster.' : undefined),
);
</script>

<template>
  <span class="mr-2" aria-live="polite" data-testid="exercise-check">
    <span v-if="isChecking" class="text-t2">Checking…</span>
    <span
      v-else-if="checkResult && 'passed' in checkResult"
      class="text-ok"
      :title="`The check passed: ${checkResult.passed}.`"
      >✓ Checked</span
    >
  </span>
  <CommandButton
    v-if="!checkResult || !('passed' in checkResult)"
    :command="isChecking ? 'editor.cancel-check' : 'editor.check'"
  >
    {{ isChecking ? 'Cancel' : 'Check' }}
  </CommandButton>
  <CommandButton command="editor.show-file">{{
    isFileShown ? 'Show the exercise' : 'Show the file'
  }}</CommandButton>
  <CommandButton command="editor.try" class="button-primary" :title="tryTitle">
    {{ isStarting ? 'Preparing…' : 'Try as a student' }}
  </CommandButton>
</template>
