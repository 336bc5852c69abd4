<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import { formatTimestamp, NODE_DECISION_KINDS, type EventDetail } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/** Lists the decisions of the node that broke a rule. Some of them are in no finding and no list of causes. */
const props = defineProps<{ node: string; untilNs: number }>();
const run = useRunStore();
const cursor = useCursorStore();
const selection = useSelectionStore();
const events = shallowRef<readonly EventDetail[]>([]);
const EVENTS_MAX = 200;

watch(
  () => props.node,
  async (node) => {
    const filter = { sources: [node], kinds: [...NODE_DECISION_KINDS] };
    const found = await run
      .query('events', { fromNs: 0, toNs: props.untilNs, limit: EVENTS_MAX, filter })
      .catch(() => null);
    events.value = found?.events ?? [];
  },
  { immediate: true },
);

function show(change: Event): void {
  const found = events.value.find(({ id }) => id === (change.target as HTMLSelectElement).value);
  if (found === undefined) return;
  cursor.seek(found.event.atNs);
  selection.select('event', found.id);
}
</script>

<template>
  <select class="field w-full min-w-0 text-body" :aria-label="`What ${node} did`" @change="show">
    <option value="">Choose from what {{ node }} did…</option>
    <option v-for="{ id, event, text } in events" :key="id" :value="id">
      {{ formatTimestamp(event.atNs) }}: {{ text }}
    </option>
  </select>
</template>
