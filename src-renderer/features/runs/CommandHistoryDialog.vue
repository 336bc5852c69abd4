<script setup lang="ts">
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import ReuseRun from '../exchange/ReuseRun.vue';
import CommandHistory from './CommandHistory.vue';

/** Lists the commands that were applied to the run. */
const view = useViewStore();
const run = useRunStore();
</script>

<template>
  <ModalDialog
    :open="view.byHandOpen"
    title="Command history"
    class="top-[8vh] flex max-h-[84vh] w-[min(48rem,94vw)] flex-col"
    data-testid="by-hand"
    @close="view.byHandOpen = false"
  >
    <template #description>All commands applied to this run, in order. Click one to go to it.</template>
    <div class="min-h-16 flex-1 overflow-y-auto" tabindex="0" role="region" aria-label="Commands">
      <CommandHistory />
    </div>
    <ReuseRun v-if="run.runId" :run-id="run.runId" class="mt-3" @opened="view.byHandOpen = false" />
  </ModalDialog>
</template>
