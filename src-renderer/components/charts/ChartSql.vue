<script setup lang="ts">
import { useClipboard } from '@vueuse/core';
import ModalDialog from '../ModalDialog.vue';

/** Shows the SQL query for a chart's data, so that the user can copy it and run it in any SQLite tool. */
defineProps<{ open: boolean; title: string; sql: string; of: string }>();
const emit = defineEmits<{ close: [] }>();
const { copy, copied } = useClipboard();
</script>

<template>
  <ModalDialog
    :open="open"
    :title="`SQL: ${title}`"
    class="top-[12vh] w-[min(46rem,92vw)]"
    @close="emit('close')"
  >
    <template #description>To get the same data, run this query on {{ of }} in any SQLite tool.</template>
    <pre
      class="mono max-h-[55vh] [font-variant-ligatures:none] overflow-auto rounded border border-line bg-s0 p-3 whitespace-pre-wrap text-t1"
      tabindex="0"
      aria-label="Query"
      >{{ sql }}</pre>
    <div class="mt-3 flex justify-end gap-2">
      <button type="button" class="button" @click="emit('close')">Close</button>
      <button type="button" class="button button-primary" @click="copy(sql)">
        {{ copied ? 'Copied' : 'Copy' }}
      </button>
    </div>
  </ModalDialog>
</template>
