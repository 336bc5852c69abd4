<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core';
import { computed } from 'vue';
import { describeStorageUsage, isDataFolderLarge } from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useStorageStore } from './storage-store.ts';

/** Mentions the data folder on Home if it is large. Measuring visits every file, so a recent result is reused. */
const AGE_MS_MAX = 10 * 60_000;
const storage = useStorageStore();
const isDiskLow = computed(() => (storage.usage?.freeBytes ?? Infinity) < (storage.usage?.bytes ?? 0));
useIntervalFn(() => document.hidden || storage.measure(AGE_MS_MAX), 60_000, { immediateCallback: true });
</script>

<template>
  <p
    v-if="storage.usage && isDataFolderLarge(storage.usage)"
    class="sticky -bottom-5 flex items-center justify-between gap-3 border-t border-line bg-page py-2"
    data-testid="large-folder"
  >
    {{ isDiskLow ? 'Little space is left for the data folder' : 'The data folder is large' }}:
    {{ describeStorageUsage(storage.usage) }}.
    <CommandButton command="storage.free">Free up space…</CommandButton>
  </p>
</template>
