<script setup lang="ts">
import { replaceUnprintable, type WhatIfChange } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { runCommand } from '../../commands/registry.ts';
import CopyButton from '../../components/CopyButton.vue';
import GalleryProgress from '../gallery/GalleryProgress.vue';
import { useGalleryRunnerStore } from '../gallery/runner-store.ts';
import { useTypicalRunsStore } from './typical-runs-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The table row below the selected change: its notes, its flags and the link to Compare. */
defineProps<{ change: WhatIfChange; columns: number }>();
const typicalRuns = useTypicalRunsStore();
const runner = useGalleryRunnerStore();
</script>

<template>
  <tr v-if="HAS_LAB || change.flags || change.notes.length > 0" class="border-t border-line">
    <td :colspan="columns">
      <div class="flex items-baseline gap-6 @max-2xl:flex-col @max-2xl:gap-1">
        <div class="grid min-w-0 flex-1 grid-cols-1 gap-1.5">
          <p v-if="change.notes.length > 0" class="text-t2">
            {{ replaceUnprintable(change.notes.join(' ')) }}
          </p>
          <div v-if="change.flags" class="flex items-center gap-3">
            <code class="mono whitespace-pre-wrap [font-variant-ligatures:none]">{{ change.flags }}</code>
            <CopyButton :text="change.flags" :what="change.flags" class="text-body">Copy</CopyButton>
          </div>
          <ErrorMessage v-if="typicalRuns.error" class="error-text" :text="typicalRuns.error" />
        </div>
        <button
          v-if="HAS_LAB"
          type="button"
          class="min-h-6 min-w-48 shrink-0 text-right @max-2xl:text-left"
          :class="typicalRuns.isBusy ? 'text-t2' : 'link'"
          :aria-disabled="typicalRuns.isBusy || undefined"
          @click="runCommand('what-if.watch')"
        >
          {{ typicalRuns.isBusy ? 'Recording both runs…' : 'Watch a typical run of each' }}
        </button>
      </div>
      <GalleryProgress v-if="runner.task" :task="runner.task" class="mt-1 justify-end" />
    </td>
  </tr>
</template>
