<script setup lang="ts">
import { computed } from 'vue';
import { HAS_LAB } from '../bridge/replay.ts';
import { runCommand } from '../commands/registry.ts';
import { useLocationStore } from '../features/places/location-store.ts';
import { useConnectionStore } from '../stores/bridge.ts';
import { useClusterControlStore } from '../stores/control.ts';
import { useRunStore } from '../stores/run.ts';
import ErrorMessage from '../components/ErrorMessage.vue';

/**
 * The error bars between the run bar and the view: a lost connection, a run that cannot be opened, or a
 * failed command.
 */
const connection = useConnectionStore();
const control = useClusterControlStore();
const run = useRunStore();

const place = useLocationStore();
const canChoose = computed(() => connection.capabilities?.openDialog.available === true);

const BAR = 'flex min-h-7 shrink-0 items-center gap-3 border-b border-line px-3 py-0.5';
</script>

<template>
  <div v-if="connection.state === 'lost'" :class="BAR" class="bg-s2 text-fault" role="alert">
    <strong class="font-semibold">Connection lost.</strong>
    <span class="text-t1">
      The lab is not responding, so this view may be out of date. Trying to reconnect. If this persists,
      restart the lab.
    </span>
  </div>
  <div v-if="run.error" :class="BAR" class="bg-s2">
    <ErrorMessage class="flex-1" :text="`Cannot open this run: ${run.error}`" />
    <span v-if="HAS_LAB && place.awaited && !canChoose"
      >Drop its trace file on this window to follow the link.</span
    >
    <button
      v-if="place.awaited && canChoose"
      type="button"
      class="button !min-h-6"
      @click="runCommand('run.open')"
    >
      Open its trace file…
    </button>
    <button v-if="HAS_LAB" type="button" class="button !min-h-6" @click="runCommand('run.close')">
      Back to Home
    </button>
  </div>
  <div v-if="control.error" :class="BAR" class="bg-s2">
    <ErrorMessage class="flex-1" :text="control.error" />
    <button type="button" class="button !min-h-6" @click="control.dismiss()">Dismiss</button>
  </div>
</template>
