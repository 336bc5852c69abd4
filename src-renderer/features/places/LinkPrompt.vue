<script setup lang="ts">
import { ref, watch } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useViewStore } from '../../stores/view.ts';
import { useLocationStore } from './location-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** A dialog for pasting a link, for systems that do not open `quorum-lab://` links automatically. */
const view = useViewStore();
const place = useLocationStore();
const text = ref('');
const error = ref<string | null>(null);

watch(
  () => view.linkOpen,
  () => {
    text.value = '';
    error.value = null;
  },
);

async function go(): Promise<void> {
  if (await place.goToLink(text.value)) view.linkOpen = false;
  else
    error.value = 'This is not a Quorum Lab link. A link looks like quorum-lab://run/<run id>/timeline?at=….';
}
</script>

<template>
  <ModalDialog
    :open="view.linkOpen"
    title="Open a link"
    class="top-[20vh] w-[min(34rem,92vw)]"
    @close="view.linkOpen = false"
  >
    <template #description> A link opens a run on this machine at a specific time and selection. </template>
    <form class="flex gap-2" @submit.prevent="go">
      <input
        v-model="text"
        type="text"
        class="field mono min-w-0 flex-1"
        aria-label="Link"
        placeholder="quorum-lab://run/…"
        :aria-invalid="error !== null"
        autocomplete="off"
        spellcheck="false"
        @input="error = null"
      />
      <button type="submit" class="button button-primary">Open</button>
    </form>
    <ErrorMessage v-if="error" class="mt-2" :text="error" />
  </ModalDialog>
</template>
