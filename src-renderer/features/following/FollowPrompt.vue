<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import ModalDialog from '../../components/ModalDialog.vue';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useViewStore } from '../../stores/view.ts';
import { parseEntryTarget } from '../../../src-main/explain/following/follow-target.ts';
import { useFollowedItemStore } from './following-store.ts';
import ErrorMessage from '../../components/ErrorMessage.vue';

/** The dialog that asks the user which log entry or client operation to follow through the cluster. */
const following = useFollowedItemStore();
const run = useRunStore();
const selection = useSelectionStore();
const view = useViewStore();
const text = ref('');
const error = ref<string | null>(null);
const entry = computed(() => following.asking === 'entry');
const example = computed(() => `1353 or 1353@${run.words.numberExamples[0]}`);

watch(
  () => following.asking,
  async (asking) => {
    if (asking === null) return;
    text.value = '';
    error.value = null;
    text.value = await suggestion(asking);
  },
);

/** Returns a default input based on the current selection. */
async function suggestion(asking: 'entry' | 'operation'): Promise<string> {
  const item = selection.item;
  if (item?.kind === 'operation' && asking === 'operation') return item.id;
  if (item?.kind !== 'message' && item?.kind !== 'event') return '';
  const detail = await run.query('event', { id: item.id }).catch(() => null);
  const event = detail?.event;
  if (asking === 'operation') return event !== undefined && 'operation' in event ? event.operation : '';
  if (event?.kind === 'append' || event?.kind === 'accept')
    return `${event.first}@${run.words.number(event.term)}`;
  if (event?.kind === 'commit') return String(event.to);
  if (event?.kind === 'apply') return String(event.from);
  return '';
}

async function go(): Promise<void> {
  if (entry.value) {
    const target = parseEntryTarget(text.value, run.words);
    if (target === null) {
      const { term, entry: place } = run.words;
      error.value = `Enter the ${place}’s index, optionally with its ${term}: ${example.value}.`;
      return;
    }
    await show(() => following.follow(target));
  } else if (text.value.trim() === '') {
    error.value =
      'Enter an operation id, such as c1/7 (client and number). The table in the Timeline lists them.';
  } else {
    const id = text.value.trim();
    await show(() => following.follow({ kind: 'operation', id }));
  }
}
/** Follows the item. If it is not found, the prompt stays open and shows the error. */
async function show(follow: () => Promise<void>): Promise<void> {
  await follow();
  if (following.error !== null) {
    error.value = following.error;
    following.stop();
    return;
  }
  following.asking = null;
  view.show('timeline');
}
</script>

<template>
  <ModalDialog
    :open="following.asking !== null"
    :title="
      entry
        ? run.words.entry === 'entry'
          ? 'Follow a log entry'
          : `Follow a ${run.words.entry}`
        : 'Follow a client operation'
    "
    class="top-[20vh] w-[min(26rem,92vw)]"
    @close="following.asking = null"
  >
    <template #description>
      {{ entry ? run.words.followEntryHint : 'From the client’s call to its reply.' }}
    </template>
    <form class="flex gap-2" @submit.prevent="go">
      <input
        v-model="text"
        type="text"
        class="field mono min-w-0 flex-1"
        :aria-label="entry ? `Index, or index@${run.words.term}` : 'Operation'"
        :placeholder="entry ? example : 'c1/7'"
        :aria-invalid="error !== null"
        autocomplete="off"
        spellcheck="false"
        @input="error = null"
      />
      <button type="submit" class="button button-primary">Follow</button>
    </form>
    <ErrorMessage v-if="error" class="mt-2" :text="error" />
  </ModalDialog>
</template>
