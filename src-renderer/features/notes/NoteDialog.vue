<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useNotesStore } from './notes-store.ts';

/** The dialog for writing or editing a note. */
const notes = useNotesStore();
const when = useTimestampFormatter();
const draft = computed(() => notes.draft);

const isAsking = ref(false);
const field = useTemplateRef('field');
watch(
  () => draft.value?.text,
  () => (isAsking.value = false),
);

/** Escape or a stray click must not discard what the user has typed. */
function close(): void {
  if (draft.value?.text.trim() === draft.value?.savedText.trim()) notes.discard();
  else isAsking.value = true;
}

function keepEditing(): void {
  isAsking.value = false;
  field.value?.focus();
}
</script>

<template>
  <ModalDialog
    :open="draft !== null"
    :title="draft?.id === null ? 'Add a note' : 'Edit the note'"
    class="top-[16vh] w-[min(34rem,92vw)]"
    @close="close"
  >
    <template #description>
      At <span class="mono">{{ draft ? when(draft.atNs) : '' }}</span>. The note appears on Summary, and in
      what you share.
    </template>
    <form v-if="draft" class="flex flex-col gap-2" @submit.prevent="notes.save()">
      <textarea
        ref="field"
        v-model="draft.text"
        class="field min-h-32 py-1.5 text-t1"
        aria-label="Note"
        placeholder="What happened here, and why it matters"
        @keydown.ctrl.enter.prevent="notes.save()"
        @keydown.meta.enter.prevent="notes.save()"
      ></textarea>
      <ErrorMessage v-if="notes.error" :text="notes.error" />
      <div class="mt-1 flex items-center justify-end gap-2">
        <p class="mr-auto" role="alert">{{ isAsking ? 'Discard what you typed?' : '' }}</p>
        <button v-if="isAsking" type="button" class="button" @click="keepEditing">Keep editing</button>
        <button type="button" class="button" @click="notes.discard()">
          {{ isAsking ? 'Discard' : 'Cancel' }}
        </button>
        <button type="submit" class="button button-primary" :aria-disabled="notes.busy">Save</button>
      </div>
    </form>
  </ModalDialog>
</template>
