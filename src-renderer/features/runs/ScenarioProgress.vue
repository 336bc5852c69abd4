<script setup lang="ts">
import { useBridge } from '../../stores/bridge.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunLibraryStore } from './library-store.ts';

/** Reports a scenario that is slow to start. A simulation shows its progress, and can be cancelled. */
const POLL_MS = 500;
const bridge = useBridge();
const library = useRunLibraryStore();
const { answer } = useLoader(
  () => ({}),
  () => bridge.call('scenarioProgress', {}),
  { source: () => 'scenario', pollMs: () => POLL_MS },
);
</script>

<template>
  <div data-testid="scenario-progress">
    <span role="status">Starting the scenario…</span>
    <template v-if="answer?.text">
      <span class="min-w-0 flex-1 text-t2 tabular-nums">{{ answer.text }}</span>
      <button type="button" class="button !min-h-6" @click="library.cancelScenario()">Cancel</button>
    </template>
  </div>
</template>
