<script setup lang="ts">
import { computed } from 'vue';
import { useDocumentsStore } from '../../stores/documents.ts';
import { useExercisesStore } from './exercises-store.ts';

/** Stops the attempt and returns to the editor, if the editor has the attempted exercise open. */
const documents = useDocumentsStore();
const exercises = useExercisesStore();

const isEdited = computed(() => {
  const name = exercises.attempt?.name ?? exercises.begun?.name ?? '';
  // The name of an attempt at the user's own exercise ends with the file's revision.
  const names = [name, name.replace(/-[0-9a-f]{8}$/, '')];
  return documents.current?.kind === 'exercise' && names.includes(documents.current.name);
});
</script>

<template>
  <button v-if="isEdited" type="button" class="link mt-3" @click="exercises.leave('editor')">
    Back to the editor
  </button>
</template>
