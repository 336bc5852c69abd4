<script setup lang="ts">
import type { RoundRow, RoundsTable } from '../../../src-main/explain/elections/rounds-table.ts';
import { capitalize, formatList } from '../../../src-main/explain/wording/format.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';

/** The rows of an election's table, without the columns of the voters. A click moves the cursor to the row. */
defineProps<{ table: RoundsTable }>();
const run = useRunStore();
const cursor = useCursorStore();

function formatTitle({ term, isPreVote, candidates, folded }: RoundRow): string {
  const name = capitalize(`${isPreVote ? 'PreVote for ' : ''}${run.words.term} ${term}`);
  // Folded rounds can have different candidates.
  return folded.length > 0 ? name : `${name}, ${formatList(candidates.map(({ node }) => node))}`;
}
</script>

<template>
  <ul class="max-h-80 overflow-y-auto border-b border-line">
    <li v-for="(row, at) in table.rows" :key="at" class="border-t border-line">
      <button
        type="button"
        class="flex min-h-7 w-full cursor-pointer items-baseline justify-between gap-3 py-1 text-left hover:bg-s2 focus-visible:-outline-offset-2"
        @click="cursor.seek(row.fromNs)"
      >
        <span v-if="row.kind === 'phase'" class="text-t2">{{ row.text }}</span>
        <span v-else>
          <b class="font-semibold">{{ formatTitle(row) }}:</b> {{ row.result }}
          <span class="block text-small text-t3">{{ row.detail }}</span>
        </span>
        <span class="mono whitespace-nowrap">{{ row.time }}</span>
      </button>
    </li>
  </ul>
</template>
