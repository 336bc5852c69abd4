<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { DocumentId, DocumentVersion } from '../../../src-main/api/index.ts';
import { defineCommands } from '../../commands/registry.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useAutosave } from './autosave.ts';
import { createEditorCommands } from './editor-commands.ts';
import { useEditorMemory } from './editor-memory.ts';
import { useExerciseEditor } from './exercise/exercise-editor.ts';
import ExerciseActions from './exercise/ExerciseActions.vue';
import ExerciseNotices from './exercise/ExerciseNotices.vue';
import ExercisePage from './exercise/ExercisePage.vue';
import ExperimentPane from './ExperimentPane.vue';
import FileMenu from './FileMenu.vue';
import { useLiveStatus } from './live-status.ts';
import { nameAfterTitle } from './name-after-title.ts';
import RenameDialog from './RenameDialog.vue';
import ScenarioPane from './ScenarioPane.vue';
import VersionsDialog from './VersionsDialog.vue';
import YamlEditor from './YamlEditor.vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import AddStepMenu from './steps/AddStepMenu.vue';
import { useSessionState } from '../../stores/place/session-state.ts';
import { formatDocumentId, useDocumentsStore } from '../../stores/documents.ts';

/** One file: its text beside what it does, or the page of an exercise. Another file needs a new instance. */
const props = defineProps<{ opened: DocumentId }>();
const emit = defineEmits<{ renamed: [id: DocumentId] }>();

const file = useAutosave(props.opened);
const { id, text, notice } = file;
const { kind, isBuiltIn } = id.value;
const memory = useEditorMemory(id, useDocumentsStore().takeIsNew());
const status = useLiveStatus(kind, text, memory);
const { latest, lastValid } = status;
const exercise = kind === 'exercise' ? useExerciseEditor(file, status, memory) : undefined;
/** Set while the exercise page covers the text, which still holds the undo history. */
const pageWords = computed(() => (memory.isFileShown.value ? undefined : exercise?.words.value));
const editor = useTemplateRef('editor');
const caret = useSessionState(`caret.${formatDocumentId(id.value)}`, 0);
const isRenaming = ref(false);
const shownVersions = shallowRef<DocumentVersion[] | null>(null);
nameAfterTitle(file, status, memory);
watch(id, (now) => emit('renamed', now));
watch(
  () => lastValid.value?.text,
  (valid) => {
    if (valid !== undefined) file.keepVersion(valid);
  },
);

const error = computed(() => file.error.value ?? status.error.value);
const readyText = computed(() =>
  file.isSaved.value && lastValid.value?.text === text.value ? text.value : null,
);
const problemLine = computed(
  () => latest.value?.text.slice(0, latest.value.problem?.from).split('\n').length,
);
const state = computed(() => {
  if (isBuiltIn) return `Built-in ${kind} · Read-only`;
  if (text.value === null) return `My ${kind}s`;
  if (file.error.value !== null) return `My ${kind}s · Not saved`;
  return `My ${kind}s · ${file.isSaved.value ? 'Saved' : 'Saving…'}`;
});

function restore(earlier: string): void {
  file.edit(earlier);
  shownVersions.value = null;
}

/** Moves the focus from a closed dialog to the text, where Undo works. */
function focusText(event: Event): void {
  event.preventDefault();
  editor.value?.moveCaret(caret.value);
}

onUnmounted(defineCommands(createEditorCommands(file, status, memory, isRenaming, shownVersions)));
</script>

<template>
  <div class="@container flex h-full flex-col">
    <header
      class="flex min-h-11 shrink-0 flex-wrap items-center gap-x-4 border-b border-line bg-s1 py-1 pr-2 pl-4"
    >
      <div class="flex min-w-64 flex-1 items-baseline gap-4">
        <h1 class="truncate text-title font-semibold">{{ lastValid?.title ?? id.name }}</h1>
        <span class="shrink-0 text-t2" data-testid="file-state">{{ state }}</span>
      </div>
      <div v-if="text !== null" class="flex items-center gap-2">
        <CommandButton v-if="isBuiltIn" command="editor.duplicate">Duplicate</CommandButton>
        <template v-if="kind === 'scenario'">
          <CommandButton command="editor.make-exercise">Make an exercise</CommandButton>
          <CommandButton command="editor.run" hide-key class="button-primary">
            {{ lastValid?.needsSimulation ? 'Run in the simulation' : 'Run on real processes' }}
          </CommandButton>
        </template>
        <ExerciseActions v-if="exercise" :editor="exercise" />
        <FileMenu :name="id.name" />
      </div>
    </header>
    <ErrorMessage v-if="error" class="error-text m-3" :text="error" />
    <p v-if="notice" role="status" class="flex justify-between gap-3 border-b border-line bg-s2 px-4 py-2">
      {{ notice }}
      <button type="button" class="link shrink-0" @click="notice = null">Dismiss</button>
    </p>
    <ExercisePage
      v-if="exercise && pageWords && text !== null"
      :editor="exercise"
      :words="pageWords"
      :text="text"
      :is-read-only="isBuiltIn"
      @replace="(changed, isTyped) => editor?.replaceText(changed, isTyped)"
    />
    <div
      v-if="text !== null"
      v-show="!pageWords"
      class="grid min-h-0 flex-1 grid-cols-1"
      :class="exercise ? 'grid-rows-1' : 'grid-rows-2 @2xl:grid-cols-2 @2xl:grid-rows-1'"
    >
      <div class="flex min-h-0 flex-col border-line @max-2xl:border-b @2xl:border-r">
        <!-- Below the text, the status message would cover this row. -->
        <div v-if="!isBuiltIn" class="flex h-11 shrink-0 items-center gap-3 border-b border-line px-6">
          <span v-if="kind === 'exercise'" class="mono text-t2">{{ id.name }}</span>
          <AddStepMenu v-else :kind="kind" :text="text" :caret="caret" @edit="editor?.applyEdit($event)" />
          <button
            v-if="latest?.problem"
            type="button"
            class="link ml-auto !text-fault"
            @click="editor?.moveCaret(latest.problem.from)"
          >
            Go to the error in line {{ problemLine }}
          </button>
        </div>
        <YamlEditor
          ref="editor"
          class="flex-1"
          :kind="kind"
          :text="text"
          :is-read-only="isBuiltIn"
          :checked="latest"
          :caret="caret"
          :snapshot="memory.snapshot"
          @leave="memory.snapshot = $event"
          @change="file.edit"
          @caret="caret = $event"
        />
      </div>
      <section
        v-if="!exercise"
        class="relative overflow-y-auto px-7 py-5 wrap-anywhere select-text"
        aria-label="Preview"
        tabindex="0"
      >
        <ScenarioPane v-if="kind === 'scenario'" :status="status" :text="text" :caret="caret" />
        <ExperimentPane v-else-if="kind === 'experiment'" :name="id.name" :ready-text="readyText" />
      </section>
    </div>
    <ExerciseNotices v-if="exercise" :editor="exercise" />
    <VersionsDialog
      v-if="shownVersions && text !== null"
      :versions="shownVersions"
      :text="text"
      @restore="restore"
      @close="shownVersions = null"
      @close-auto-focus="focusText"
    />
    <RenameDialog
      v-if="isRenaming"
      :file="file"
      @renamed="memory.isUnnamed = false"
      @close="isRenaming = false"
    />
  </div>
</template>
