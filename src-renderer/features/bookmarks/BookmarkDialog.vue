<script setup lang="ts">
import { computed } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useBookmarksStore } from './bookmarks-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The dialog for entering or editing the title and note of a bookmark. */
const bookmarks = useBookmarksStore();
const when = useTimestampFormatter();
const draft = computed(() => bookmarks.draft);

const TITLE_MAX = 120;
const NOTE_MAX = 4_000;
</script>

<template>
  <ModalDialog
    :open="draft !== null"
    :title="draft?.id === null ? 'Add bookmark' : 'Edit bookmark'"
    class="top-[16vh] w-[min(30rem,92vw)]"
    @close="bookmarks.discard()"
  >
    <template #description>
      <span class="mono">{{ draft ? when(draft.atNs) : '' }}</span>
      – saved in the trace file, so anyone who opens the file sees it.
    </template>
    <form v-if="draft" class="flex flex-col gap-2" @submit.prevent="bookmarks.save()">
      <label class="flex flex-col gap-1 text-t2">
        Title
        <input
          v-model="draft.title"
          type="text"
          class="field text-t1"
          :maxlength="TITLE_MAX"
          :placeholder="`At ${when(draft.atNs)}`"
          autocomplete="off"
        />
      </label>
      <label class="flex flex-col gap-1 text-t2">
        Note
        <textarea
          v-model="draft.note"
          class="field min-h-24 py-1.5 text-t1"
          :maxlength="NOTE_MAX"
          placeholder="What happened here, and why it matters"
          @keydown.ctrl.enter.prevent="bookmarks.save()"
          @keydown.meta.enter.prevent="bookmarks.save()"
        ></textarea>
      </label>
      <ErrorMessage v-if="bookmarks.error" :text="bookmarks.error" />
      <div class="mt-1 flex justify-end gap-2">
        <button type="button" class="button" @click="bookmarks.discard()">Cancel</button>
        <button type="submit" class="button button-primary" :aria-disabled="bookmarks.busy">
          {{ draft.id === null ? 'Add bookmark' : 'Save' }}
        </button>
      </div>
    </form>
  </ModalDialog>
</template>
