<script setup lang="ts">
import { computed } from 'vue';
import { describeCommand, formatTimestamp } from '../../../src-main/api/index.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';

/** Lists the operator commands of the run in order. Rejected commands are struck through, with the reason. */
const run = useRunStore();
const cursor = useCursorStore();
const selection = useSelectionStore();
const COMMANDS_MAX = 2_000;

const { answer, error } = useTraceQuery(
  'events',
  () => ({
    fromNs: 0,
    toNs: Number.MAX_SAFE_INTEGER,
    limit: COMMANDS_MAX,
    filter: { kinds: ['operator'] },
  }),
  // In a live run, reload after each notable event, which may be a new command.
  () => run.snapshot?.notable.at(-1)?.id,
);
const rows = computed(() =>
  (answer.value?.events ?? []).flatMap(({ id, event }) =>
    event.kind === 'operator'
      ? [
          {
            id,
            atNs: event.atNs,
            words: describeCommand(event.command, run.words),
            refused: event.refused ?? null,
          },
        ]
      : [],
  ),
);

function go(row: { id: string; atNs: number }): void {
  cursor.pauseAt(row.atNs);
  selection.select('event', row.id);
}
</script>

<template>
  <p v-if="error" class="text-fault">{{ error }}</p>
  <p v-else-if="rows.length === 0" class="text-t2">
    No commands yet. Your actions on the cluster will appear here.
  </p>
  <ol v-else data-testid="done-by-hand">
    <li v-for="row in rows" :key="row.id">
      <button
        type="button"
        class="grid min-h-7 w-full cursor-pointer grid-cols-[4.5rem_1fr] items-baseline gap-2 rounded py-0.5 text-left hover:bg-s2"
        @click="go(row)"
      >
        <span class="mono text-t2">{{ formatTimestamp(row.atNs).replace(' s', '') }}</span>
        <span class="min-w-0 wrap-anywhere">
          <span :class="row.refused && 'text-t2 line-through'">{{ row.words }}</span>
          <span v-if="row.refused" class="block text-fault">{{ row.refused }}</span>
        </span>
      </button>
    </li>
  </ol>
</template>
