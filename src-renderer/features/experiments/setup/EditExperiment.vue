<script setup lang="ts">
import { onUnmounted, ref, shallowRef } from 'vue';
import type { ExperimentOrigin } from '../../../../src-main/api/index.ts';
import { defineCommands } from '../../../commands/registry.ts';
import CommandButton from '../../../components/CommandButton.vue';
import ModalDialog from '../../../components/ModalDialog.vue';
import { useActionWithError } from '../../../stores/attempt.ts';
import { useBridge } from '../../../stores/bridge.ts';
import { useDocumentsStore } from '../../../stores/documents.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';

/** Opens the file of the results in the editor. If that file has changed or is gone, it offers the text that ran. */
const props = defineProps<{ id: string }>();
const bridge = useBridge();
const documents = useDocumentsStore();
const store = useExperimentResultsStore();
const { attempt } = useActionWithError();
const origin = shallowRef<ExperimentOrigin | null>(null);
const isAsking = ref(false);

function open({ name, isBuiltIn }: ExperimentOrigin): void {
  documents.open({ kind: 'experiment', name, isBuiltIn });
}

async function edit(): Promise<void> {
  origin.value = (await bridge.call('experimentOrigin', { resultsId: props.id })).origin;
  if (origin.value?.isChanged === false) open(origin.value);
  else isAsking.value = true;
}

function editCopy(): void {
  isAsking.value = false;
  void documents.create('experiment', store.outcome?.text);
}

const dispose = defineCommands([
  {
    id: 'experiments.edit',
    title: 'Experiments: edit the file of these results',
    group: 'View',
    keys: [],
    when: () => store.outcome !== null,
    run: () => attempt(edit),
  },
]);
onUnmounted(dispose);
</script>

<template>
  <CommandButton command="experiments.edit">Edit</CommandButton>
  <ModalDialog
    :open="isAsking"
    title="Edit experiment"
    class="top-[20vh] w-[min(34rem,94vw)]"
    @close="isAsking = false"
  >
    <template #description>
      {{
        origin
          ? `The file “${origin.name}” differs from the version that ran.`
          : 'The file of this experiment is not in the data folder.'
      }}
      The results contain the version that ran, which you can save as a new file.
    </template>
    <div class="flex flex-wrap justify-end gap-2">
      <button type="button" class="button" @click="isAsking = false">Cancel</button>
      <button type="button" class="button" :class="!origin && 'button-primary'" @click="editCopy">
        Edit the version that ran
      </button>
      <button v-if="origin" type="button" class="button button-primary" @click="open(origin)">
        Edit the current file
      </button>
    </div>
  </ModalDialog>
</template>
