<script setup lang="ts">
import { computed } from 'vue';
import ErrorMessage from '../../components/ErrorMessage.vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useNotesStore } from './notes-store.ts';

/** The dialog for writing or editing a note. */
const notes = useNotesStore();
const when = useTimestampFormatter();
const draft = computed(() => notes.draft);

/** A stray click must not discard what the user has typed. */
function keepText(event: Event): void {
  if (draft.value?.text) event.preventDefault();
}
</script>

<template>
  <ModalDialog
    :open="draft !== null"
    :title="draft?.id === null ? 'Add a note' : 'Edit the note'"
    class="top-[16vh] w-[min(34rem,92vw)]"
    @close="notes.discard()"
    @interact-outside="keepText"
  >
    <template #description>
      At <span class="mono">{{ draft ? when(draft.atNs) : '' }}</span>. The note appears on Summary, and in
      what you share.
    </template>
    <form v-if="draft" class="flex flex-col gap-2" @submit.prevent="notes.save()">
      <textarea
        v-model="draft.text"
        class="field min-h-32 py-1.5 text-t1"
        aria-label="Note"
        placeholder="What happened here, and why it matters"
        @keydown.ctrl.enter.prevent="notes.save()"
        @keydown.meta.enter.prevent="notes.save()"
      ></textarea>
      <ErrorMessage v-if="notes.error" :text="notes.error" />
      <div class="mt-1 flex justify-end gap-2">
        <button type="button" class="button" @click="notes.discard()">Cancel</button>
        <button type="submit" class="button button-primary" :aria-disabled="notes.busy">Save</button>
      </div>
    </form>
  </ModalDialog>
</template>
