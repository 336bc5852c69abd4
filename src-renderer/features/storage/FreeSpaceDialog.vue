<script setup lang="ts">
import { computed } from 'vue';
import {
  CLEANUP_KIND_NAMES,
  describeCleanupItems,
  describeKeptItem,
  describeStorageUsage,
  formatShortSize,
} from '../../../src-main/api/index.ts';
import { formatDateTime } from '../../../src-main/explain/wording/format.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useStorageStore } from './storage-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Lists what freeing space would delete, and deletes it on request. */
const storage = useStorageStore();
const plan = computed(() => (storage.isLoading || storage.planError ? null : storage.plan));
const items = computed(() => storage.result?.deleted ?? plan.value?.items ?? []);
const kept = computed(() => (storage.result ?? plan.value)?.kept ?? []);
const error = computed(() => storage.error ?? storage.planError);
const answer = computed(() => {
  if (storage.result) return `Deleted ${describeCleanupItems(items.value)}.`;
  if (storage.isDeleting) return 'Deleting…';
  if (storage.isLoading) return 'Looking for files to delete…';
  return items.value.length === 0
    ? 'Nothing will be deleted.'
    : `This will permanently delete ${describeCleanupItems(items.value)}.`;
});
</script>

<template>
  <ModalDialog
    :open="storage.isOpen"
    title="Free up space"
    class="top-[6vh] max-h-[90vh] w-[min(44rem,92vw)] overflow-y-auto"
    @close="storage.isOpen = false"
  >
    <template #description>
      Data folder: {{ storage.usage ? describeStorageUsage(storage.usage) : '…' }}
    </template>
    <p class="mb-2 font-semibold" role="status">{{ answer }}</p>
    <div
      class="h-[min(16rem,35vh)] overflow-y-auto border-y border-line"
      role="region"
      aria-label="Items"
      tabindex="0"
    >
      <p v-for="(item, at) in kept" :key="at" class="py-1 text-t2 wrap-anywhere">
        {{ describeKeptItem(item) }}
      </p>
      <table v-if="items.length > 0" class="table-plain">
        <thead>
          <tr>
            <th>Kind</th>
            <th>Name</th>
            <th>Last used</th>
            <th class="!text-right">Size</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(item, at) in items" :key="at">
            <td class="whitespace-nowrap" :class="{ 'text-fault': item.kind === 'run' }">
              {{ CLEANUP_KIND_NAMES[item.kind] }}
            </td>
            <td class="wrap-anywhere">{{ item.title }}</td>
            <td class="mono whitespace-nowrap text-t2">{{ formatDateTime(item.usedAt) }}</td>
            <td class="mono text-right whitespace-nowrap">{{ formatShortSize(item.bytes) }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="mt-2 text-small text-t2">
      A run can still be opened, checked and forked without its node disks.
    </p>
    <ErrorMessage v-if="error" class="error-text mt-2" :text="error" />
    <div class="mt-3 flex flex-wrap items-center justify-end gap-2">
      <label v-if="!storage.result" class="mr-auto flex items-center gap-2 text-t2">
        Saved runs
        <select v-model="storage.olderThanDays" class="field" :disabled="storage.isDeleting">
          <option :value="null">Keep all</option>
          <option v-for="days in [30, 7]" :key="days" :value="days">
            Delete if unused for {{ days }} days
          </option>
          <option :value="0">Delete all</option>
        </select>
      </label>
      <button type="button" class="button" @click="storage.isOpen = false">
        {{ storage.result || storage.isDeleting ? 'Close' : 'Cancel' }}
      </button>
      <button
        v-if="!storage.result"
        type="button"
        class="button button-fault"
        :disabled="items.length === 0 || storage.isDeleting"
        @click="storage.free()"
      >
        Delete permanently
      </button>
    </div>
  </ModalDialog>
</template>
