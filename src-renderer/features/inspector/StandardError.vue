<script setup lang="ts">
import { computed } from 'vue';
import { replaceUnprintable, type EventDetail } from '../../../src-main/api/index.ts';
import InspectorSection from '../../components/InspectorSection.vue';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useQueryAtCursor } from '../../stores/trace-query.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { APPROXIMATE_ORDER } from '../../../src-main/explain/wording/program-text.ts';
import { dropTimeUnit } from '../../../src-main/explain/wording/time.ts';

/** The last lines of standard error before the cursor, of one node or of all nodes. */
const props = defineProps<{ node?: string | undefined; search?: string | undefined }>();

const LINES_SHOWN = 10;
/** The query counts every line in its range, so the range is limited. */
const RANGE_SECONDS = 10;
const REFRESH_MS = 1_000;
const cursor = useCursorStore();
const displayed = useThrottledClusterStateStore();
const selection = useSelectionStore();
const when = useTimestampFormatter();
const { answer, error } = useQueryAtCursor(
  'events',
  () => {
    const toNs = Math.floor(displayed.atNs) + 1;
    const { node, search } = props;
    return {
      fromNs: Math.max(0, toNs - RANGE_SECONDS * 1e9),
      toNs,
      limit: LINES_SHOWN,
      newestFirst: true,
      filter: { kinds: ['said'], ...(node && { sources: [node] }), ...(search && { text: search }) },
    };
  },
  REFRESH_MS,
);
const lines = computed(() => answer.value?.events.toReversed() ?? []);

function go({ id, event }: EventDetail): void {
  cursor.pauseAt(event.atNs);
  selection.select('event', id);
}
</script>

<template>
  <InspectorSection title="Standard error">
    <p v-if="error" class="text-fault">{{ error }}</p>
    <p v-else-if="answer && lines.length === 0" class="text-t2">
      No line{{ node ? ` of ${node}` : '' }}{{ search ? ` contains “${search}”` : '' }} in the
      {{ RANGE_SECONDS }} s before the cursor.
    </p>
    <template v-else>
      <ol data-testid="standard-error">
        <li v-for="line in lines" :key="line.id">
          <button
            type="button"
            class="mono flex min-h-6 w-full cursor-pointer items-center gap-2 text-left text-small hover:bg-s2"
            :class="selection.item?.id === line.id ? 'bg-s3' : ''"
            @click="go(line)"
          >
            <span class="shrink-0 text-t2"
              >{{ dropTimeUnit(when(line.event.atNs, 3)) }} {{ line.event.source }}</span
            >
            <span
              v-if="line.event.kind === 'said'"
              class="line-clamp-2 min-w-0 wrap-anywhere whitespace-pre-wrap"
              >{{ replaceUnprintable(String(line.event.text)) }}</span
            >
          </button>
        </li>
      </ol>
      <p class="mt-1.5 text-small text-t2">{{ APPROXIMATE_ORDER }}</p>
    </template>
  </InspectorSection>
</template>
