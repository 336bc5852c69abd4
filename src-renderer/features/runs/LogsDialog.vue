<script setup lang="ts">
import { DialogClose } from 'reka-ui';
import { computed, useTemplateRef } from 'vue';
import FileInput from '../../components/FileInput.vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useLogsDialogStore } from './logs-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Takes pasted server logs. For the open diagnosis, it also takes files. */
const store = useLogsDialogStore();
const isAdding = computed(() => store.request?.addTo !== undefined);
const pasted = computed(() => store.request?.pasted);
const field = useTemplateRef('field');
</script>

<template>
  <ModalDialog
    :open="store.request !== null"
    :title="
      pasted ? 'Add the pasted logs to this diagnosis?' : isAdding ? 'Add logs' : 'Diagnose pasted logs'
    "
    class="top-[12vh] max-h-[80vh] w-[min(40rem,92vw)] overflow-y-auto"
    @close="store.close()"
  >
    <template #description>
      <template v-if="!store.request?.isPossible">{{ store.error }}</template>
      <template v-else-if="pasted">Add them if they are from the same cluster. Your notes are kept.</template>
      <template v-else-if="isAdding"
        >Paste the log of another node, or choose or drop files. Your notes are kept.</template
      >
      <template v-else>Paste the log of one node. You can add the logs of the others afterwards.</template>
    </template>
    <div v-if="pasted" class="grid grid-cols-1 gap-3">
      <!-- The primary button comes first, so that it gets the focus. -->
      <div class="flex flex-row-reverse flex-wrap gap-2">
        <button type="button" class="button button-primary" @click="store.submit(pasted)">Add</button>
        <button type="button" class="button" @click="store.submit(pasted, { isSeparate: true })">
          Diagnose separately
        </button>
        <DialogClose class="button">Cancel</DialogClose>
        <span class="flex-1 self-center text-t2" role="status">{{ store.isBusy ? 'Reading…' : '' }}</span>
      </div>
      <ErrorMessage v-if="store.error" class="error-text" :text="store.error" />
    </div>
    <form
      v-else-if="store.request?.isPossible"
      class="grid grid-cols-1 gap-3"
      @submit.prevent="store.submit(store.text)"
    >
      <textarea
        v-model="store.text"
        class="field mono w-full !py-1 text-small"
        rows="8"
        wrap="off"
        spellcheck="false"
        aria-label="Log lines"
      />
      <ErrorMessage v-if="store.error" class="error-text" :text="store.error" />
      <div class="flex justify-end gap-2">
        <button
          v-if="isAdding"
          type="button"
          class="button mr-auto"
          :disabled="store.isBusy"
          @click="field?.click()"
        >
          Choose files…
        </button>
        <FileInput ref="field" multiple @choose="store.submit($event)" />
        <DialogClose class="button">Cancel</DialogClose>
        <button type="submit" class="button button-primary" :disabled="store.text.trim() === ''">
          {{ store.isBusy ? 'Reading…' : isAdding ? 'Add' : 'Diagnose' }}
        </button>
      </div>
    </form>
    <div v-else class="flex justify-end"><DialogClose class="button">Close</DialogClose></div>
  </ModalDialog>
</template>
