<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import { downloadFile } from '../../bridge/download.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import CommandHistory from './CommandHistory.vue';
import { useRunLibraryStore } from './library-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/**
 * Lists the commands that were applied to the run, and shows them as a scenario that can be saved or run
 * again.
 */
const view = useViewStore();
const run = useRunStore();
const library = useRunLibraryStore();
const bridge = useBridge();
const announcer = useAnnouncer();
const scenario = shallowRef<{ text: string; name: string } | null>(null);
const error = shallowRef<string | null>(null);

watch(
  () => view.byHandOpen,
  async (open) => {
    scenario.value = null;
    error.value = null;
    if (!open || !run.runId) return;
    try {
      scenario.value = await bridge.call('scenarioOfRun', { runId: run.runId });
    } catch (cause) {
      error.value = formatError(cause);
    }
  },
);

async function copy(): Promise<void> {
  if (!scenario.value) return;
  try {
    await navigator.clipboard.writeText(scenario.value.text);
    announcer.announce('Copied the scenario.');
  } catch {
    error.value = 'Could not copy the scenario. Select its text and copy it manually.';
  }
}
async function runAgain(): Promise<void> {
  const { value } = scenario;
  if (!value) return;
  error.value = null;
  if (await library.startOwnScenario(value.name, value.text)) view.byHandOpen = false;
  else error.value = library.error?.text ?? null;
}
function save(): void {
  const { value } = scenario;
  if (value) downloadFile(value.name, new Blob([value.text], { type: 'application/yaml' }));
}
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
    <section class="mt-3 flex min-h-0 flex-col border-t border-line pt-3" aria-label="As a scenario">
      <div class="mb-1.5 flex items-center gap-2">
        <h3 class="heading flex-1">As a scenario</h3>
        <button type="button" class="button" :disabled="!scenario || library.busy !== null" @click="runAgain">
          {{ library.busy === 'scenario' ? 'Starting…' : 'Run again' }}
        </button>
        <button type="button" class="button" :disabled="!scenario" @click="copy">Copy</button>
        <button type="button" class="button" :disabled="!scenario" @click="save">Save as scenario…</button>
      </div>
      <ErrorMessage v-if="error" :text="error" />
      <pre
        v-if="scenario"
        class="mono max-h-[34vh] overflow-auto rounded border border-line bg-s0 p-2.5"
        tabindex="0"
        data-testid="scenario-text"
        >{{ scenario.text }}</pre>
    </section>
  </ModalDialog>
</template>
