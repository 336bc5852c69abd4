<script setup lang="ts">
import {
  describeStorageUsage,
  formatShortSize,
  UNATTENDED_MINUTES_MAX,
} from '../../../src-main/api/index.ts';
import CommandButton from '../../components/CommandButton.vue';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { useViewStore } from '../../stores/view.ts';
import { useStorageStore } from './storage-store.ts';

/** The rows of Settings about disk space. */
const connection = useConnectionStore();
const settings = useSettingsStore();
const storage = useStorageStore();
const view = useViewStore();
void storage.measure();
</script>

<template>
  <!-- The desktop app quits when its window is closed. -->
  <label
    v-if="connection.capabilities?.host === 'browser'"
    class="flex items-center justify-between gap-2 text-t2"
    :title="`Otherwise, a cluster is stopped and saved ${UNATTENDED_MINUTES_MAX} minutes after you close the last tab`"
  >
    Keep clusters running without a window
    <input v-model="settings.keepsRunning" type="checkbox" />
  </label>
  <div class="flex items-center justify-between gap-2 text-t2">
    <span
      data-testid="data-folder-size"
      :title="storage.usage ? describeStorageUsage(storage.usage) : undefined"
    >
      Data folder
      <span class="mono whitespace-nowrap text-t1">{{
        storage.usage ? formatShortSize(storage.usage.bytes) : '…'
      }}</span>
    </span>
    <CommandButton command="storage.free" @click="view.settingsOpen = false">Free up space…</CommandButton>
  </div>
</template>
