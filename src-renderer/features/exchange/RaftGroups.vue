<script setup lang="ts">
import { DialogClose } from 'reka-ui';
import { computed, ref, shallowRef, watch } from 'vue';
import type { GroupChoice } from '../../../src-main/api/index.ts';
import ModalDialog from '../../components/ModalDialog.vue';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import { useLocationStore } from '../places/location-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** Says that the logs of the open run hold several Raft groups, and offers to import another one. */
const bridge = useBridge();
const run = useRunStore();
const place = useLocationStore();
const { error, attempt } = useActionWithError();
const groups = shallowRef<GroupChoice | null>(null);
const shown = computed(() => groups.value?.listed.find(({ id }) => id === groups.value?.chosen)?.name);
const isOpen = ref(false);
const isBusy = ref(false);
const selected = ref('');
/** The id of a group that is not listed. It takes precedence over the selection. */
const typed = ref('');

watch(
  () => (run.hasServerClocks ? run.runId : null),
  async (runId) => {
    groups.value = null;
    isOpen.value = false;
    const answer = runId === null ? null : await bridge.call('listImportGroups', { runId }).catch(() => null);
    if (run.runId !== runId) return;
    groups.value = answer?.groups ?? null;
    selected.value = groups.value?.chosen ?? '';
    typed.value = '';
  },
  { immediate: true },
);

async function importGroup(): Promise<void> {
  const { runId } = run;
  if (runId === null || isBusy.value) return;
  isBusy.value = true;
  await attempt(async () => {
    const answer = await bridge.call('importGroup', { runId, group: typed.value || selected.value });
    if (!isOpen.value) return;
    isOpen.value = false;
    await place.go({ runId: answer.runId, view: null });
  });
  isBusy.value = false;
}
</script>

<template>
  <p v-if="groups" class="shrink-0 border-b border-line px-4 py-1.5 wrap-anywhere text-t2">
    These logs contain {{ formatCount(groups.count) }} Raft groups. This run shows {{ shown }}.
    <button type="button" class="link ml-1" @click="isOpen = true">Choose another…</button>
  </p>
  <ModalDialog
    :open="isOpen"
    title="Choose a Raft group"
    class="top-[8vh] max-h-[88vh] w-[min(30rem,92vw)] overflow-y-auto"
    @close="isOpen = false"
  >
    <template #description> Each group becomes a run of its own. </template>
    <form v-if="groups" class="grid gap-3" @submit.prevent="importGroup">
      <fieldset class="grid max-h-[45vh] min-w-0 gap-1 overflow-y-auto p-1" :disabled="typed !== ''">
        <legend class="sr-only">Raft group</legend>
        <label v-for="it in groups.listed" :key="it.id" class="flex cursor-pointer items-center gap-2">
          <input v-model="selected" type="radio" name="group" class="accent-(--accent)" :value="it.id" />
          <span class="min-w-0 flex-1 wrap-anywhere">{{ it.name }}</span>
          <span class="shrink-0 text-t2">
            {{ formatCount(it.elections) }} {{ it.elections === 1 ? 'election' : 'elections' }}
          </span>
        </label>
      </fieldset>
      <label v-if="groups.count > groups.listed.length" class="grid gap-1">
        <span class="text-t2"
          >Only the groups with the most elections are listed. For another, enter its id</span
        >
        <input v-model.trim="typed" class="field mono" maxlength="100" :placeholder="groups.chosen" />
      </label>
      <ErrorMessage v-if="error" class="error-text" :text="error" />
      <div class="flex justify-end gap-2">
        <DialogClose class="button">Cancel</DialogClose>
        <button type="submit" class="button button-primary">{{ isBusy ? 'Importing…' : 'Import' }}</button>
      </div>
    </form>
  </ModalDialog>
</template>
