<script setup lang="ts">
import { useTemplateRef, watch } from 'vue';
import { useRunLibraryStore } from './library-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Shows why the last attempt to start, open, rename or delete a run failed. */
const library = useRunLibraryStore();
const box = useTemplateRef('box');

// The button that failed may be far down a list.
watch(box, (shown) => shown?.scrollIntoView({ block: 'nearest' }));
</script>

<template>
  <div v-if="library.error" ref="box" class="flex items-start justify-between gap-3">
    <ErrorMessage class="error-text" :text="library.error.text" />
    <button type="button" class="link shrink-0" @click="library.dismiss()">Dismiss</button>
  </div>
</template>
