<script setup lang="ts">
import { replaceUnprintable } from '../../src-main/api/index.ts';
import { useActionWithError } from '../stores/attempt.ts';
import { useConnectionStore } from '../stores/bridge.ts';
import { useRunsStore } from '../stores/runs.ts';
import ErrorMessage from './ErrorMessage.vue';

/** Shows the user's own program. In the desktop app, it also lets the user choose one. */
const runs = useRunsStore();
const connection = useConnectionStore();
const { error, attempt } = useActionWithError();
</script>

<template>
  <div class="grid grid-cols-1 gap-1" data-testid="program">
    <div class="flex flex-wrap items-center gap-2">
      <span class="text-t2">Program</span>
      <span v-if="runs.program" class="mono min-w-0 wrap-anywhere text-t1">{{
        replaceUnprintable(runs.program.name)
      }}</span>
      <button
        v-if="connection.capabilities?.openDialog.available"
        type="button"
        class="button"
        @click="attempt(runs.chooseProgram)"
      >
        {{ runs.program ? 'Choose another…' : 'Choose program…' }}
      </button>
    </div>
    <p class="text-small text-t2">
      Every node runs this program, with your permissions and without a sandbox. It must speak Maelstrom’s
      protocol.
    </p>
    <ErrorMessage v-if="error" class="error-text" :text="error" />
  </div>
</template>
