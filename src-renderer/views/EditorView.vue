<script setup lang="ts">
import CommandButton from '../components/CommandButton.vue';
import DocumentEditor from '../features/editor/DocumentEditor.vue';
import { useDocumentsStore } from '../stores/documents.ts';

/** The editor for scenarios, exercises and experiments. */
const documents = useDocumentsStore();
</script>

<template>
  <DocumentEditor
    v-if="documents.current"
    :key="documents.openings"
    :opened="documents.current"
    @renamed="documents.current = $event"
  />
  <p v-else class="flex items-center gap-3 p-8 text-t2">
    No file is open.
    <CommandButton command="editor.new-scenario">New scenario</CommandButton>
  </p>
</template>
