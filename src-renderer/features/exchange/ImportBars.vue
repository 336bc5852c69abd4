<script setup lang="ts">
import { describeImportExportProgress } from '../../wording/export-options.ts';
import { useImportExportStore } from './exchange-store.ts';

/** Shows a progress bar for each file that is being imported. */
const exchange = useImportExportStore();
</script>

<template>
  <div
    v-for="transfer in exchange.importing"
    :key="transfer.id"
    class="flex min-h-7 shrink-0 items-center gap-3 border-b border-line bg-s2 px-3 py-0.5"
    role="status"
  >
    <span class="min-w-0 flex-1 truncate">
      Importing {{ transfer.name }}: <span class="mono">{{ describeImportExportProgress(transfer) }}</span>
    </span>
    <progress class="h-1.5 w-40" :value="transfer.share" max="1" :aria-label="`Import of ${transfer.name}`" />
    <button type="button" class="button !min-h-6" @click="exchange.cancel(transfer)">Cancel</button>
  </div>
</template>
