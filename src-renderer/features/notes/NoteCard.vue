<script setup lang="ts">
import { computed, ref } from 'vue';
import { getNoteText, replaceUnprintable, type BookmarkRow } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useNotesStore } from './notes-store.ts';

/** The whole text of a note, with the links that edit and remove it. Clicking its time emits `show`. */
const props = defineProps<{ note: BookmarkRow }>();
defineEmits<{ show: [] }>();

const notes = useNotesStore();
const when = useTimestampFormatter();
const text = computed(() => replaceUnprintable(getNoteText(props.note)));
const isConfirming = ref(false);
const hasFailed = ref(false);

async function remove(): Promise<void> {
  hasFailed.value = !(await notes.remove(props.note));
  isConfirming.value = false;
}
</script>

<template>
  <div class="min-w-0 border-l-3 border-accent py-0.5 pl-3 select-text" data-testid="note">
    <div class="flex flex-wrap items-baseline gap-x-3 text-t2">
      <button type="button" class="cursor-pointer text-left hover:underline" @click="$emit('show')">
        {{ notes.notes.includes(note) ? 'Note' : 'Added by the lab' }} at {{ when(note.atNs) }}
      </button>
      <template v-if="HAS_LAB">
        <span v-if="isConfirming" class="text-t1">Remove this note?</span>
        <button v-else type="button" class="link" @click="notes.edit(note)">Edit</button>
        <button type="button" class="link" @click="isConfirming ? remove() : (isConfirming = true)">
          Remove
        </button>
        <button v-if="isConfirming" type="button" class="link" @click="isConfirming = false">Cancel</button>
      </template>
    </div>
    <p class="wrap-anywhere whitespace-pre-wrap" data-testid="note-text">{{ text }}</p>
    <ErrorMessage v-if="hasFailed && notes.error" :text="notes.error" />
  </div>
</template>
