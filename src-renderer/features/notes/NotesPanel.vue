<script setup lang="ts">
import { HAS_LAB } from '../../bridge/replay.ts';
import CommandButton from '../../components/CommandButton.vue';
import InspectorSection from '../../components/InspectorSection.vue';
import NoteCard from './NoteCard.vue';
import { useNotesStore } from './notes-store.ts';

/** Lists the notes of the run, including those that an import added. */
const notes = useNotesStore();
</script>

<template>
  <InspectorSection v-if="notes.isListed" title="Notes">
    <template #aside>
      <button type="button" class="link" aria-label="Hide the notes" @click="notes.isListed = false">
        Hide
      </button>
    </template>
    <ul class="grid grid-cols-1 gap-2" aria-label="Notes">
      <li v-for="note in notes.bookmarks" :key="note.id">
        <NoteCard :note="note" @show="notes.goTo(note)" />
      </li>
    </ul>
    <div v-if="HAS_LAB" class="mt-2 flex flex-wrap gap-1.5">
      <CommandButton command="tour.bookmarks">Play as tour</CommandButton>
      <CommandButton command="tour.export">Export as tour</CommandButton>
    </div>
  </InspectorSection>
</template>
