<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import CommandButton from '../../components/CommandButton.vue';
import FileInput from '../../components/FileInput.vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useRunLibraryStore } from './library-store.ts';

/**
 * The button that opens a trace. It uses the native file dialog in the desktop app, and a file input in a
 * browser.
 */
const connection = useConnectionStore();
const library = useRunLibraryStore();
const runs = useRunsStore();
/** The progress of copying the file that is being opened. */
const copying = computed(() => {
  const [first] = runs.incoming;
  if (!first || first.ofBytes === 0) return null;
  return `Copying ${Math.floor((100 * first.bytes) / first.ofBytes)}%`;
});
const text = computed(() => copying.value ?? (library.busy === 'file' ? 'Opening…' : 'Open…'));
const field = useTemplateRef('field');
const hasDialog = computed(() => connection.capabilities?.openDialog.available === true);
</script>

<template>
  <CommandButton v-if="hasDialog" command="run.open" label="Open a trace or logs…" hide-key>
    {{ text }}
  </CommandButton>
  <template v-else>
    <button
      type="button"
      class="button"
      aria-label="Open a trace or logs…"
      title="Or drop the file anywhere on this window"
      :disabled="library.busy !== null"
      @click="field?.click()"
    >
      {{ text }}
    </button>
    <FileInput
      ref="field"
      multiple
      accept=".qlab,.ndjson,.jsonl,.edn,.json,.log,.txt,.csv,.gz,.tgz,.tar,.zip"
      aria-label="Trace file"
      @choose="library.openFiles($event)"
    />
  </template>
</template>
