<script setup lang="ts">
import { computed } from 'vue';
import type { EventId, EvidenceEvent } from '../../../src-main/api/index.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { dropTimeUnit, getDecimalsForRows } from '../../../src-main/explain/wording/time.ts';

/**
 * Lists the events that prove a rule violation, in time order. Clicking one moves the cursor to it and
 * selects it.
 */
const props = defineProps<{ events: readonly EventId[]; evidence?: readonly EvidenceEvent[] | undefined }>();

const cursor = useCursorStore();
const when = useTimestampFormatter();
const selection = useSelectionStore();
// Findings stored in a trace have only event ids, so the event descriptions must be queried. Findings from a
// check of the whole trace already include them (`evidence`).
const asked = props.evidence ? [] : props.events.map((id) => useTraceQuery('event', () => ({ id })));
const rows = computed(() => {
  const queried = asked.flatMap(({ answer }) => {
    const detail = answer.value;
    return detail === null ? [] : [{ id: detail.id, atNs: detail.event.atNs, text: detail.text }];
  });
  return [...(props.evidence ?? queried)].sort((a, b) => a.atNs - b.atNs);
});

function go({ id, atNs }: EvidenceEvent): void {
  cursor.pauseAt(atNs);
  selection.select('event', id);
}
const decimals = computed(() => getDecimalsForRows(rows.value.map(({ atNs }) => atNs)));
</script>

<template>
  <ul v-if="rows.length > 0" class="-mx-2">
    <li v-for="row in rows" :key="row.id">
      <button
        type="button"
        class="flex min-h-7 w-full cursor-pointer items-start gap-3 rounded px-2 py-1 text-left hover:bg-s2 focus-visible:-outline-offset-2"
        :class="selection.item?.id === row.id ? 'bg-s3' : ''"
        :aria-current="selection.item?.id === row.id || undefined"
        @click="go(row)"
      >
        <span class="mono shrink-0 text-t2">{{ dropTimeUnit(when(row.atNs, decimals)) }}</span>
        <span class="min-w-0 wrap-anywhere">{{ row.text }}</span>
      </button>
    </li>
  </ul>
</template>
