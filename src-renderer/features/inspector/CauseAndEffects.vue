<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import type { EventDetail } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { getMessageIdOfEvent } from '../../../src-main/explain/wording/events.ts';
import { getDecimalsForRows } from '../../../src-main/explain/wording/time.ts';
import EventRow from './EventRow.vue';

/** Lists the causes and effects of an event in time order. Clicking a row moves the cursor to it. */
const props = defineProps<{
  causes: readonly EventDetail[];
  effects: readonly EventDetail[];
  currentId: string;
}>();

const cursor = useCursorStore();
const selection = useSelectionStore();

const CAUSES_SHOWN = 3;
const EFFECTS_SHOWN = 5;
const all = ref(false);
watch(
  () => props.currentId,
  () => (all.value = false),
);

const everything = computed(() => {
  const seen = new Set<string>();
  return [...props.causes, ...props.effects].filter(({ id }) => {
    if (seen.has(id)) return false;
    seen.add(id);
    return true;
  });
});
/**
 * Only the nearest causes and effects are shown by default, because a chain of timer events can be very long.
 */
const rows = computed(() => {
  if (all.value) return everything.value;
  const at = everything.value.findIndex(({ id }) => id === props.currentId);
  return everything.value.slice(Math.max(0, at - CAUSES_SHOWN), Math.max(at, 0) + EFFECTS_SHOWN);
});
const decimals = computed(() => getDecimalsForRows(rows.value.map(({ event }) => event.atNs)));
const hidden = computed(() => everything.value.length - rows.value.length);

function go(detail: EventDetail): void {
  const message = getMessageIdOfEvent(detail);
  cursor.pauseAt(detail.event.atNs);
  if (message) selection.select('message', message);
  else selection.select('event', detail.id);
}
</script>

<template>
  <InspectorSection title="Causes and effects">
    <ul class="-mx-3.5">
      <li v-for="row in rows" :key="row.id">
        <EventRow :detail="row" :decimals="decimals" :current="row.id === currentId" @go="go(row)" />
      </li>
    </ul>
    <button v-if="hidden > 0" type="button" class="link mt-1.5" @click="all = true">
      Show {{ hidden }} more
    </button>
    <p v-if="rows.length <= 1" class="text-t3">No causes or effects were recorded.</p>
  </InspectorSection>
</template>
